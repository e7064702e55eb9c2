package models

import (
	_ "embed"
	"fmt"
	"iter"
	"strconv"
	"strings"
	"sync"
)

// habitsText describes service behaviour that the registry omits. Its header explains the format and names the sources.
//
//go:embed habits.txt
var habitsText string

// Habits are what a service does with the objects of one type.
type Habits struct {
	Made     []Pair      // read-only property → its form, in the order in which they are created
	Renewed  []string    // those of Made that each update makes anew
	OnlyIf   []Pair      // one of Made → the property that must be true for the service to make it
	Splits   [][]string  // a property, followed by the properties that it joins with "|"
	Filled   []Pair      // property → the value that it gets when none is given
	Kept     []Pair      // property → the form in which the service keeps it
	Dropped  []Pair      // property → a value that the service does not keep
	Blanks   []Pair      // property → an empty value that reads add, and updates refuse
	Rivals   [][]string  // sets of properties of which an update may have only one
	Rejects  []Rejection // properties that an update must not contain under some conditions
	HeldBy   []Link      // an object that such a property names cannot be deleted
	Owns     []Link      // an object that names this one is deleted with it
	Gather   []Sibling   // lists that show the objects of another type
	Unique   [][]string  // sets of properties that no two objects have in common
	Fixed    []Fixed     // the changes of conditionally create-only properties that the handler refuses
	Lower    []string    // kept in lower case
	Ordered  []string    // lists whose order the service keeps, although the registry calls them unordered
	Roles    []string    // roles that the service must be able to assume
	Sticky   []string    // removing it is answered with success, and changes nothing
	Rises    []string    // sizes and versions that an update cannot lower
	Once     []string    // write-only values that an update keeps if it lacks them, and refuses if it repeats them
	Constant []string    // properties that an update must leave exactly as they were read
	Loses    []Pair      // property → another one, whose removal clears it too
	Merges   [][]string  // a list whose items keep the members that an update omits, followed by the members that identify an item
	Slow     int         // how many times as long as usual it takes

	ShowsStackTags bool // reads have the aws: tags of the CloudFormation stack that made the object
}

// Sibling is a type whose objects also appear in a list of this type.
type Sibling struct{ List, Type, Key string }

// Link is a property by which the objects of a type name another object.
type Link struct{ Type, Property string }

// Pair is a name and its value.
type Pair struct{ Name, Value string }

var habits = sync.OnceValue(func() map[string]*Habits {
	out := map[string]*Habits{}
	for typeName, line := range linesByType(habitsText) {
		if out[typeName] == nil {
			out[typeName] = &Habits{Slow: 1}
		}
		if err := out[typeName].add(line); err != nil {
			panic(fmt.Sprintf("models: habits.txt: %s: %v", line, err)) // a test reads it whole
		}
	}
	return out
})

// linesByType yields each line of a table with the type that stands above it, without comments and empty lines.
func linesByType(table string) iter.Seq2[string, string] {
	return func(yield func(typeName, line string) bool) {
		var typeName string
		for line := range strings.Lines(table) {
			line = strings.TrimSpace(line)
			switch {
			case line == "" || strings.HasPrefix(line, "#"):
			case strings.HasPrefix(line, "AWS::"):
				typeName = line
			case !yield(typeName, line):
				return
			}
		}
	}
}

// add reads one line of habits.txt.
func (h *Habits) add(line string) (err error) {
	first, rest, _ := strings.Cut(line, " ")
	second, value, _ := strings.Cut(rest, " ")
	switch {
	case second == "=":
		h.Made = append(h.Made, Pair{first, value})
	case second == "?":
		h.Filled = append(h.Filled, Pair{first, value})
	case second == ":":
		h.Kept = append(h.Kept, Pair{first, value})
	case first == "renews":
		h.Renewed = strings.Fields(rest)
	case first == "only":
		h.OnlyIf = append(h.OnlyIf, Pair{second, value})
	case first == "splits":
		h.Splits = append(h.Splits, strings.Fields(rest))
	case first == "drops":
		h.Dropped = append(h.Dropped, Pair{second, value})
	case first == "blank":
		h.Blanks = append(h.Blanks, Pair{second, value})
	case first == "rivals":
		h.Rivals = append(h.Rivals, strings.Fields(rest))
	case first == "rejects":
		var rejection Rejection
		rejection, err = parseRejection(second, strings.Fields(value))
		h.Rejects = append(h.Rejects, rejection)
	case first == "stack-tags":
		h.ShowsStackTags = true
	case first == "gathers":
		typeName, key, _ := strings.Cut(value, " ")
		h.Gather = append(h.Gather, Sibling{second, typeName, key})
	case first == "held":
		h.HeldBy = append(h.HeldBy, Link{second, value})
	case first == "owns":
		h.Owns = append(h.Owns, Link{second, value})
	case first == "unique":
		h.Unique = append(h.Unique, strings.Fields(rest))
	case first == "fixed":
		var fixed Fixed
		fixed, err = parseFixed(second, strings.Fields(value))
		h.Fixed = append(h.Fixed, fixed)
	case first == "lower":
		h.Lower = strings.Fields(rest)
	case first == "assumes":
		h.Roles = strings.Fields(rest)
	case first == "ordered":
		h.Ordered = strings.Fields(rest)
	case first == "sticky":
		h.Sticky = strings.Fields(rest)
	case first == "merges":
		h.Merges = append(h.Merges, strings.Fields(rest))
	case first == "rises":
		h.Rises = strings.Fields(rest)
	case first == "once":
		h.Once = strings.Fields(rest)
	case first == "constant":
		h.Constant = strings.Fields(rest)
	case first == "loses":
		h.Loses = append(h.Loses, Pair{second, value})
	case first == "slow":
		h.Slow, err = strconv.Atoi(rest)
	default:
		err = fmt.Errorf("%q is no habit", first)
	}
	return err
}

// Of returns the habits of a type; those of an unknown one are empty.
func Of(typeName string) *Habits {
	if h := habits()[typeName]; h != nil {
		return h
	}
	return &Habits{Slow: 1}
}
