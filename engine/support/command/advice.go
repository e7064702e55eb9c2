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

// Merge makes one advice from those of an app's runs, in the order in which they ended. The latest knows most about what is left, so it
// comes first. The others add only commands for another task, such as their own stack's rollback or recovery.
func Merge(ofRuns []Advice) (all Advice) {
	for _, advice := range slices.Backward(ofRuns) {
		later := all.Next
		for _, line := range advice.Next {
			hasSameTask := func(other string) bool { return taskOf(other) == taskOf(line) }
			if !slices.ContainsFunc(later, hasSameTask) {
				all.AddLosing(line, advice.Loses[line])
			}
		}
	}
	return all
}

// taskOf returns what a command does and to what, without the flags that change as the work goes on.
func taskOf(line string) string {
	line, _, _ = strings.Cut(line, "  #")
	flagNamesTarget := strings.Contains(line, " --as-of ") || strings.Contains(line, " --stack ")
	if flagNamesTarget {
		return line
	}
	task, _, _ := strings.Cut(line, " --")
	return task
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
