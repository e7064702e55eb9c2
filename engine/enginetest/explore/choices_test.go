//go:build long

package explore_test

import (
	"fmt"
	"slices"
	"strings"
)

// choices records every decision of a schedule. The same choices always give the same run.
type choices struct {
	prefix []int // to be taken first
	beyond func(n int) int
	budget int // faults that may still happen
	taken  []choice
	lost   string // where a replay diverged
	quiet  bool   // no faults for now
	// given are parts of the names of faults that belong to the scenario. Each happens once, in this order, where it is first possible.
	given []string
}

// choice is one decision: option which of n.
type choice struct {
	where    string
	n, which int
	what     string
}

// free makes a choice that does not count as a fault. 0 is the default.
func (c *choices) free(where string, n int) int {
	if c.quiet || n < 2 {
		return 0
	}
	return c.take(where, n, nil)
}

// fault returns the fault that happens here, or "".
func (c *choices) fault(where string, options ...string) string {
	if len(c.given) > 0 {
		at := slices.IndexFunc(options, func(option string) bool { return strings.Contains(option, c.given[0]) })
		if at < 0 {
			return "" // the schedule's own faults come after these
		}
		c.given = c.given[1:]
		return options[at]
	}
	if c.quiet || c.budget == 0 || len(options) == 0 {
		return ""
	}
	which := c.take(where, len(options)+1, options)
	if which == 0 {
		return ""
	}
	c.budget--
	return options[which-1]
}

func (c *choices) take(where string, n int, options []string) int {
	which := 0
	switch i := len(c.taken); {
	case i < len(c.prefix):
		which = c.prefix[i]
	case c.beyond != nil:
		which = c.beyond(n)
	}
	if which >= n {
		c.lost, which = where, 0
	}
	what := fmt.Sprint(which)
	if options != nil && which > 0 {
		what = options[which-1]
	}
	c.taken = append(c.taken, choice{where, n, which, what})
	return which
}

// fresh reports whether the schedule is past its replayed prefix.
func (c *choices) fresh() bool { return len(c.taken) >= len(c.prefix) }

// variation is a schedule that follows an earlier one and then takes another option. Sharing the start keeps a million of them small.
type variation struct {
	start  []int
	option int
}

func (v variation) choices() []int {
	if v.option == 0 {
		return v.start
	}
	return append(slices.Clone(v.start), v.option)
}

// variations returns the schedules that leave this one at some choice after its prefix.
func (c *choices) variations() (out []variation) {
	path := make([]int, len(c.taken))
	for i, t := range c.taken {
		path[i] = t.which
		for option := 1; option < t.n && i >= len(c.prefix); option++ {
			out = append(out, variation{path[:i], option})
		}
	}
	return out
}

// String lists the choices that are not the default.
func (c *choices) String() string {
	var out []string
	for i, t := range c.taken {
		if t.which > 0 {
			out = append(out, fmt.Sprintf("%d: %s: %s", i, t.where, t.what))
		}
	}
	if len(out) == 0 {
		return "nothing happens"
	}
	return strings.Join(out, "\n")
}
