package explore_test

import (
	"fmt"
	"slices"
	"strings"
)

// choices are the decisions of one schedule: what the cloud, the machine, a stranger or the operator does where it could do
// something else. A schedule is its choices: run again with the same, it goes the same way.
type choices struct {
	prefix []int // to be taken first
	beyond func(n int) int
	budget int    // faults that may still happen
	only   string // kinds of faults that may happen; "": all
	taken  []choice
	lost   string // where a run was not the same again
	quiet  bool   // nothing is chosen for now: the first, undisturbed course is taken
}

// choice is one decision that was taken: the which-th of n.
type choice struct {
	where    string
	n, which int
	what     string
}

// free decides what costs no fault. It is 0 where nothing happens.
func (c *choices) free(where string, n int) int {
	if c.quiet || n < 2 {
		return 0
	}
	return c.take(where, n, nil)
}

// fault decides whether one of the options happens here, which costs a fault; "" for none.
func (c *choices) fault(where string, options ...string) string {
	if c.only != "" {
		options = slices.DeleteFunc(slices.Clone(options), func(o string) bool { return !strings.Contains(o, c.only) })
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

// fresh reports whether the schedule has left the ground that an earlier one went over.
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

// String names the choices that were no plain course.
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
