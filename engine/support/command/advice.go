package command

import (
	"slices"
	"strings"
)

// Advice is what to do next. Text, JSON, events and screens all show the same one.
type Advice struct {
	Next []string `json:"next,omitempty"` // commands, the best first
	// Loses says, by the command, which data or guards it would give up. Most commands lose none.
	Loses map[string]string `json:"loses,omitempty"`
}

// RollsBack returns the run whose rollback is among the commands, or "". A screen offers that as a key.
func (a *Advice) RollsBack() string {
	for _, line := range a.Next {
		if run := runRolledBackBy(line); run != "" {
			return run
		}
	}
	return ""
}

func runRolledBackBy(line string) string {
	if args := strings.Fields(line); len(args) > 2 && args[1] == Rollback {
		return args[2]
	}
	return ""
}

// WithRollbacksOf returns a copy that also rolls back the runs which the others do, since each failed stack has its own way back.
func (a *Advice) WithRollbacksOf(others []Advice) (all Advice) {
	all.Join(*a)
	for _, other := range others {
		for _, line := range other.Next {
			run := runRolledBackBy(line)
			isListed := slices.ContainsFunc(all.Next, func(listed string) bool { return runRolledBackBy(listed) == run })
			if run != "" && !isListed {
				all.AddLosing(line, other.Loses[line])
			}
		}
	}
	return all
}

// Add appends commands that lose no data.
func (a *Advice) Add(lines ...string) { a.Next = append(a.Next, lines...) }

// Join appends the commands of another advice.
func (a *Advice) Join(other Advice) {
	for _, line := range other.Next {
		a.AddLosing(line, other.Loses[line])
	}
}

// AddLosing appends a command, with the data that it loses. That may be "".
func (a *Advice) AddLosing(line, data string) {
	a.Add(line)
	if data == "" {
		return
	}
	if a.Loses == nil {
		a.Loses = map[string]string{}
	}
	a.Loses[line] = data
}
