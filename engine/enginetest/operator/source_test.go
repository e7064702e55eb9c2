//go:build long

package operator

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"

	"reclaim/engine/support/lists"
)

// stacks are the app's. A resource may use one of its own stack, or of an earlier one.
var stacks = []string{"data", "api", "jobs"}

type kind string

const (
	table  kind = "Table"
	topic  kind = "Topic" // It has no data. It may use a table or a layer, as a function would.
	layer  kind = "Layer" // Each edit makes a new revision.
	secret kind = "Secret"
)

// A resource is one thing that the operator has in mind. It keeps its number through every rename and move.
type resource struct {
	kind   kind
	number int
	name   int // changes with each rename
	stack  string

	setting  int // changes with each edit
	retained bool

	// Of a table.
	key     int  // changes with each replacement
	backups bool // turning them off loses data
	named   bool // the template gives it a name
	export  naming

	// Of a topic.
	uses int  // the number of a resource, or 0
	weak bool // across stacks it reads an output, and not an export
}

// A naming says what the name of a table's export is made of, and so which edits rename it and which change its value.
type naming int

const (
	byPurpose naming = iota // a replacement gives it another name and another value
	byUser                  // only its value ever changes
	byID                    // as in the CDK: a rename gives it another name, and a replacement another value
)

func (r resource) id() string { return fmt.Sprintf("%s%dn%d", r.kind, r.number, r.name) }

func (r resource) address() address { return address{r.stack, r.id()} }

var numbered = regexp.MustCompile(`(?:Table|Topic|Layer|Secret)(\d+)`)

// numberIn returns the number of the resource that a logical or a physical ID is made from, or 0.
func numberIn(id string) int {
	match := numbered.FindStringSubmatch(id)
	if match == nil {
		return 0
	}
	return must(strconv.Atoi(match[1]))
}

type address struct{ stack, id string }

func (a address) String() string { return a.stack + ":" + a.id }

type move struct{ from, to address }

func (m move) crossesStacks() bool { return m.from.stack != m.to.stack }

func (m move) String() string { return m.from.String() + "=" + m.to.String() }

// A commit is one version of the app's source.
type commit struct {
	resources []resource
	moved     []move // the entries of reclaim.yaml
	hasQueue  bool   // see addQueue
	service
}

func (c commit) clone() commit {
	return commit{slices.Clone(c.resources), slices.Clone(c.moved), c.hasQueue, c.service}
}

// find returns the resource with a number, or nil.
func (c commit) find(number int) *resource {
	i := slices.IndexFunc(c.resources, func(r resource) bool { return r.number == number })
	if i < 0 {
		return nil
	}
	return &c.resources[i]
}

func (c commit) in(stack string) []resource {
	return lists.Filter(c.resources, func(r resource) bool { return r.stack == stack })
}

func (c commit) usersOf(number int) []resource {
	return lists.Filter(c.resources, func(r resource) bool { return r.uses == number })
}

// lists reports whether the entries under moved: ask for a move, alone or as a chain.
func (c commit) lists(m move) bool {
	at := m.from
	for _, entry := range c.moved {
		if entry.from == at {
			at = entry.to
		}
	}
	return at == m.to
}

// valid reports whether each stack has a resource, and needs only earlier stacks.
func (c commit) valid() bool {
	isEmpty := func(stack string) bool { return len(c.in(stack)) == 0 }
	comesTooEarly := func(user resource) bool {
		used := c.find(user.uses)
		return used != nil && slices.Index(stacks, user.stack) < slices.Index(stacks, used.stack)
	}
	return !slices.ContainsFunc(stacks, isEmpty) && !slices.ContainsFunc(c.resources, comesTooEarly)
}

func (r resource) String() string {
	text := r.address().String()
	for _, trait := range []struct {
		has  bool
		text string
	}{
		{r.retained, "retained"},
		{r.named, "with a fixed name"},
		{r.backups, "with backups"},
		{r.export == byUser, "exported under a fixed name"},
		{r.export == byID, "exported under its ID"},
		{r.uses != 0, fmt.Sprint("uses no. ", r.uses)},
		{r.uses != 0 && r.weak, "weakly"},
	} {
		if trait.has {
			text += " " + trait.text
		}
	}
	return text
}
