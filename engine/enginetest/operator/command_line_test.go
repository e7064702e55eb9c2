//go:build long

package operator

import (
	"slices"
	"strings"

	"reclaim/engine/support/lists"
)

// A line is the words of a command, without the program's name.
type line []string

// parseLine reads a suggested command. No word of a story has a space or a quote in it.
func parseLine(text string) line {
	text, _, _ = strings.Cut(text, " #")
	words := lists.Map(strings.Fields(text), func(word string) string { return strings.ReplaceAll(word, "'", "") })
	if len(words) < 2 || words[0] != "reclaim" {
		fail("a suggested command is malformed", "%s", text)
	}
	return words[1:]
}

func (l line) String() string { return strings.Join(l, " ") }

func (l line) verb() string { return l[0] }

func (l line) with(words ...string) line { return slices.Concat(l, words) }

func (l line) has(flag string) bool { return slices.Contains(l, flag) }

// values returns all that a flag is given, also as a list with commas.
func (l line) values(flag string) (values []string) {
	for i := 1; i < len(l); i++ {
		if l[i-1] == flag {
			values = append(values, strings.Split(l[i], ",")...)
		}
	}
	return values
}

// names reports whether a flag names an item.
func (l line) names(flag string, it item) bool {
	return slices.ContainsFunc(l.values(flag), func(value string) bool {
		name, _, _ := strings.Cut(value, "=")
		return name == it.ID || pathOf(name) == it.address().String()
	})
}

// moves returns the moves that a command names. A value without a stack is about the only stack that the command has.
func (l line) moves(stack string) (moves []move) {
	for _, value := range l.values("--move") {
		from, to, isPair := strings.Cut(value, "=")
		if isPair {
			old := parseAddress(from, stack)
			moves = append(moves, move{old, parseAddress(to, old.stack)})
		}
	}
	return moves
}

func parseAddress(text, stack string) address {
	named, id, hasStack := strings.Cut(text, ":")
	if hasStack {
		return address{pathOf(named), id}
	}
	return address{stack, text}
}

// runOnly has the flags of a deploy that a plan does not take, with the number of their values.
var runOnly = map[string]int{
	"--allow-delete": 1, "--allow-replace": 1, "--allow-data-loss": 1, "--allow-revisions": 0, "--allow-overwrite": 1,
	"--allow-probably-yours": 1, "--allow-unguarded": 1, "--decide": 1,
	"--allow-delete=": 0, "--allow-replace=": 0, "--allow-data-loss=": 0,
}

// preview returns the command that prints the plan of a deploy or a rollback.
func (l line) preview() line {
	switch {
	case l.verb() == "rollback": // Without --yes, it changes nothing.
		return l
	case l.has("--plan"):
		return line{"show", l.values("--plan")[0]}
	case l.isSaved():
		return line{"show", l[1]}
	}
	planning := line{"plan"}
	for i := 1; i < len(l); i++ {
		values, isLeftOut := runOnly[l[i]]
		i += values
		if !isLeftOut {
			planning = append(planning, l[i])
		}
	}
	return planning
}

// isSaved reports whether a command deploys a plan that was made before.
func (l line) isSaved() bool {
	return l.has("--plan") || (len(l) > 1 && strings.HasSuffix(l[1], ".plan"))
}
