//go:build long

package operator

import (
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/support/lists"
)

// An edit makes a commit. It chooses among what the source has by then, so that any part of a story is a story too.
type edit struct {
	kind   editKind
	target int // chooses the resource, or the commit
	choice int // chooses the traits of a new resource, or the stack to move to

	// Of a rename or a move.
	alsoChanges bool // so that the resource no longer looks like the old one
	listed      bool // it gets an entry under moved:
}

type editKind int

const (
	change editKind = iota
	toggleBackups
	replace
	rename
	moveAway
	startOver
	addTable
	addTopic
	remove
	revert
	changeCode // of the service's function
	changeMode // of the service's SSM parameter
)

// A repository is the history of the app's source.
type repository struct {
	commits []commit
	serial  int // the last number, name, setting or key that was given out
	// abandoned has a move for each table that was meant to start empty, which the operator may come to regret.
	abandoned []move
}

// newRepository returns the first version of the app. The bits of traits choose among its variants.
func newRepository(traits int) *repository {
	first := commit{resources: []resource{
		newTable(1, "data", traits),
		{kind: topic, number: 2, stack: stacks[traits>>4&1], uses: 1, weak: bit(traits, 5)},
		newTable(3, "api", traits>>6),
		{kind: topic, number: 4, stack: "api", uses: 3},
		{kind: layer, number: 5, stack: "jobs", retained: bit(traits, 10)},
		{kind: topic, number: 6, stack: "jobs", uses: 5},
		{kind: secret, number: 7, stack: "data"},
	}}
	return &repository{commits: []commit{first}, serial: len(first.resources)}
}

func newTable(number int, stack string, traits int) resource {
	r := resource{kind: table, number: number, stack: stack, retained: bit(traits, 0), backups: bit(traits, 1), named: traits>>2&3 == 0}
	r.export = choose([]naming{byPurpose, byUser, byID}, traits>>12)
	return r
}

func bit(bits, n int) bool { return bits>>n&1 == 1 }

func (repo *repository) head() commit { return repo.commits[len(repo.commits)-1] }

func (repo *repository) next() int {
	repo.serial++
	return repo.serial
}

// edited returns the head with an edit, and what was done. It says nothing, and returns the head, if the edit does not fit.
func (repo *repository) edited(e edit) (_ commit, done string) {
	c := repo.head().clone()
	switch e.kind {
	case revert:
		n := e.target % max(len(repo.commits)-1, 1)
		return repo.commits[n], fmt.Sprint("revert to commit ", n)
	case changeCode:
		c.code = repo.next()
		done = "edit the function's code"
	case changeMode:
		c.mode = repo.next()
		done = "edit the SSM parameter"
	case addTable, addTopic:
		done = repo.add(&c, e)
	default:
		candidates := c.candidates(e.kind)
		if len(candidates) > 0 {
			done = repo.alter(&c, c.find(choose(candidates, e.target).number), e)
		}
	}
	if done == "" || !c.valid() {
		return repo.head(), ""
	}
	return c, done
}

func choose[T any](choices []T, n int) T { return choices[n%len(choices)] }

// candidates returns the resources that a kind of edit can be about. Tables matter most, so they are there twice.
func (c commit) candidates(k editKind) []resource {
	tables := lists.Filter(c.resources, func(r resource) bool { return r.kind == table })
	switch k {
	case toggleBackups, replace, startOver:
		return tables
	case moveAway:
		return lists.Filter(slices.Concat(tables, c.resources), func(r resource) bool { return r.kind != layer && r.uses == 0 })
	default:
		return slices.Concat(tables, c.resources)
	}
}

func (repo *repository) add(c *commit, e edit) (done string) {
	at := e.target % len(stacks)
	added := []resource{{kind: topic, number: repo.next(), stack: stacks[at]}}
	if e.kind == addTable {
		used := newTable(repo.next(), stacks[at], e.choice)
		added[0].stack = choose(stacks[at:], e.choice>>6)
		added[0].uses = used.number
		added[0].weak = bit(e.choice, 4)
		added = append(added, used)
	}
	c.resources = append(c.resources, added...)
	return "add " + strings.Join(lists.Map(added, resource.String), ", and ")
}

func (repo *repository) alter(c *commit, r *resource, e edit) (done string) {
	was := r.address()
	switch e.kind {
	case change:
		r.setting = repo.next()
		return fmt.Sprint("edit ", was)
	case toggleBackups:
		r.backups = !r.backups
		return fmt.Sprintf("set the backups of %s to %t", was, r.backups)
	case replace:
		r.key = repo.next()
		return fmt.Sprint("change the key of ", was)
	case startOver:
		number := repo.next()
		for _, user := range c.usersOf(r.number) {
			c.find(user.number).uses = number
		}
		r.number = number
		repo.abandoned = append(repo.abandoned, move{was, r.address()})
		return fmt.Sprintf("give up %s, and start empty with %s", was, r.address())
	case remove:
		return c.remove(*r)
	default:
		return repo.relocate(c, r, e)
	}
}

// remove takes a resource and its users away. No table stays without a user.
func (c *commit) remove(r resource) (done string) {
	if r.uses != 0 {
		r = *c.find(r.uses)
	}
	c.resources = slices.DeleteFunc(c.resources, func(other resource) bool { return other.number == r.number || other.uses == r.number })
	return fmt.Sprintf("remove %s and its users", r.address())
}

// relocate renames a resource, or moves it to another stack. Users that cannot stay behind come along.
func (repo *repository) relocate(c *commit, r *resource, e edit) (done string) {
	before := c.clone()
	if e.kind == rename {
		r.name = repo.next()
	} else {
		r.stack = choose(lists.Filter(stacks, func(stack string) bool { return stack != r.stack }), e.choice)
		for _, user := range c.usersOf(r.number) {
			if slices.Index(stacks, user.stack) < slices.Index(stacks, r.stack) || user.weak {
				c.find(user.number).stack = r.stack
			}
		}
	}
	var moves []move
	for i, now := range c.resources {
		m := move{before.resources[i].address(), now.address()}
		if m.from != m.to {
			moves = append(moves, m)
		}
	}
	done = fmt.Sprint("move ", moves)
	if e.alsoChanges {
		r.setting = repo.next()
		done += ", edit " + r.id()
	}
	if e.listed {
		for _, m := range moves {
			c.moved = slices.DeleteFunc(c.moved, func(earlier move) bool { return earlier.from == m.to || earlier.from == m.from })
			c.moved = append(c.moved, m)
		}
		done += ", list that under moved:"
	}
	return done
}
