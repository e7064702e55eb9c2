package models

import (
	_ "embed"
	"strconv"
	"strings"
	"sync"
)

// habitsText describes service behaviour that the registry omits. Its header explains the format.
//
//go:embed habits.txt
var habitsText string

// Habits are what a service does with the objects of one type.
type Habits struct {
	Made   []Pair // read-only property → its form, in the order in which they are created
	Filled []Pair // property → the value that it gets when none is given
	Kept   []Pair // property → the form in which the service keeps it
	Blanks []Pair // property → an empty value that reads add, and updates refuse
	HeldBy []Pair // type → its property; an object that such a property names cannot be deleted
	Gather []Sibling
	Unique []string // properties that must be unique together
	Lower  []string // shown in lower case
	Roles  []string // roles that the service must be able to assume
	Sticky []string // removing it is answered with success, and changes nothing
	Slow   int      // how many times as long as usual it takes
}

// Sibling is a type whose objects also appear in a list of this type.
type Sibling struct{ List, Type, Key string }

// Pair is a name and its value.
type Pair struct{ Name, Value string }

var habits = sync.OnceValue(func() map[string]*Habits {
	out := map[string]*Habits{}
	var h *Habits
	for line := range strings.Lines(habitsText) {
		line = strings.TrimSpace(line)
		first, rest, _ := strings.Cut(line, " ")
		word, value, _ := strings.Cut(rest, " ")
		switch {
		case line == "" || first == "#":
		case strings.HasPrefix(first, "AWS::") && rest == "":
			h = &Habits{Slow: 1}
			out[first] = h
		case word == "=":
			h.Made = append(h.Made, Pair{first, value})
		case word == "?":
			h.Filled = append(h.Filled, Pair{first, value})
		case word == ":":
			h.Kept = append(h.Kept, Pair{first, value})
		case first == "blank":
			h.Blanks = append(h.Blanks, Pair{word, value})
		case first == "gathers":
			typeName, key, _ := strings.Cut(value, " ")
			h.Gather = append(h.Gather, Sibling{word, typeName, key})
		case first == "held":
			h.HeldBy = append(h.HeldBy, Pair{word, value})
		case first == "unique":
			h.Unique = strings.Fields(rest)
		case first == "lower":
			h.Lower = strings.Fields(rest)
		case first == "assumes":
			h.Roles = strings.Fields(rest)
		case first == "sticky":
			h.Sticky = strings.Fields(rest)
		case first == "slow":
			h.Slow, _ = strconv.Atoi(rest)
		default:
			panic("models: habits.txt: " + line) // a test reads it whole
		}
	}
	return out
})

// Of returns the habits of a type; those of an unknown one are empty.
func Of(typeName string) *Habits {
	if h := habits()[typeName]; h != nil {
		return h
	}
	return &Habits{Slow: 1}
}
