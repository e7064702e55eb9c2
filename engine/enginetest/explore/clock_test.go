//go:build long

package explore_test

import (
	"slices"
	"time"
)

// clock is virtual time. Only one process runs at a time, so it needs no lock.
type clock struct {
	now time.Time
	due []due
}

// due is a scheduled event, such as a late request.
type due struct {
	at   time.Time
	what func()
}

// tick is the time that one call takes.
const tick = 10 * time.Millisecond

func (c *clock) at(t time.Time, what func()) { c.due = append(c.due, due{t, what}) }

func (c *clock) pass(d time.Duration) {
	for end := c.now.Add(d); ; {
		next := -1
		for i, e := range c.due {
			if !e.at.After(end) && (next < 0 || e.at.Before(c.due[next].at)) {
				next = i
			}
		}
		if next < 0 {
			c.now = end
			return
		}
		e := c.due[next]
		c.due = slices.Delete(c.due, next, next+1)
		if e.at.After(c.now) {
			c.now = e.at
		}
		e.what()
	}
}
