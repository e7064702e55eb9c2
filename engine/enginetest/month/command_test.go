//go:build long

package month

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/record"
	"reclaim/providers/awssim"
	"reclaim/ui/cli"
)

// A mishap strikes one command. Each member counts occasions, from 1, and is 0 for never.
type mishap struct{ killAt, denyAt int64 }

// A reply is what a command prints with --json, for an app or for one of its stacks.
type reply struct {
	Exit     int
	Stack    string
	Result   json.RawMessage
	Problems []struct{ Message string }

	isKilled bool
	outcomes []outcome // of the command and of its stacks
}

// An outcome has the members of the results of runs, plans and status that the team reads.
type outcome struct {
	RunID    string `json:"execution"`
	Exit     int
	Next     []string
	Loses    map[string]string
	Caveats  []caveat
	Rollback *outcome
	Stacks   []reply
	Holds    []struct{ Release string }

	stack string
}

type caveat struct{ Message string }

func (r reply) succeeded() bool { return !r.isKilled && r.Exit == 0 }

// of returns the outcome of one stack of an app.
func (r reply) of(stack string) outcome {
	for _, o := range r.outcomes {
		if strings.HasPrefix(o.stack, stack+"@") {
			return o
		}
	}
	return outcome{}
}

// suggestion returns the first suggested command that loses no table, or nil.
func (r reply) suggestion() []string {
	for _, o := range r.outcomes {
		if o.Rollback != nil {
			o = *o.Rollback
		}
		for _, text := range o.Next {
			losesTable := strings.Contains(o.Loses[text], "Orders") || strings.Contains(o.Loses[text], "Coupons")
			if !losesTable {
				return argumentsOf(text)
			}
		}
	}
	return nil
}

// suggestionWith returns the first command that has a word, among the suggestions and in the errors, or nil.
func (r reply) suggestionWith(word string) []string {
	var lines []string
	for _, o := range r.outcomes {
		lines = append(lines, o.Next...)
	}
	for _, problem := range r.Problems {
		lines = append(lines, commandInText.FindAllString(problem.Message, -1)...)
	}
	for _, line := range lines {
		if args := argumentsOf(line); slices.Contains(args, word) {
			return args
		}
	}
	return nil
}

var commandInText = regexp.MustCompile(`reclaim [a-z]+ .*`)

func argumentsOf(suggestion string) []string {
	line, _, _ := strings.Cut(suggestion, " #")
	return strings.Fields(strings.ReplaceAll(line, "'", ""))[1:]
}

// A machine runs commands in a folder. Number 0 has a local store, and each other one a copy of the team's store.
type machine struct {
	number int
	folder string
}

// runOn runs a command as a process of its own would, approves it with --yes, and lets the cloud come to rest.
func (tm *team) runOn(at machine, hit mishap, args ...string) reply {
	tm.Helper()
	isChanging := !slices.Contains([]string{"plan", "status", "show"}, args[0])
	if isChanging && !slices.Contains(args, "--yes") {
		args = append(slices.Clip(args), "--yes")
	}
	if isChanging && !slices.Contains(args, "--scope") {
		args = append(slices.Clip(args), "--scope", "123456789012/eu-west-1")
	}
	r := reply{isKilled: true}
	tm.output = tm.print(at, hit, append(slices.Clip(args), "--json"))
	if tm.output != "" {
		r.isKilled = false
		tm.must(json.Unmarshal([]byte(tm.output), &r))
		r.outcomes = tm.outcomesOf(r)
	}
	tm.Logf("$ reclaim %s: exit %d, killed %t %v", strings.ReplaceAll(strings.Join(args, " "), tm.dir+"/", ""), r.Exit, r.isKilled, r.Problems)
	time.Sleep(time.Hour)
	return r
}

func (tm *team) outcomesOf(r reply) (all []outcome) {
	if strings.HasPrefix(string(r.Result), "[") { // That is the result of status.
		tm.must(json.Unmarshal(r.Result, &all))
		return all
	}
	if r.Result == nil { // The command was refused.
		return nil
	}
	own := outcome{stack: r.Stack}
	tm.must(json.Unmarshal(r.Result, &own))
	all = append(all, own)
	for _, stack := range own.Stacks {
		all = append(all, tm.outcomesOf(stack)...)
	}
	return all
}

// print returns a command's stdout, or "" if it is killed.
func (tm *team) print(at machine, hit mishap, args []string) string {
	var occasions atomic.Int64
	life, ctx := rig.NewLife(func() bool { return occasions.Add(1) == hit.killAt })
	defer life.End()
	defer tm.cloud.ClearFaults()
	a := rig.NewApp(at.folder, &connection{cloud: tm.cloud, life: life, denyAt: hit.denyAt})
	variables := map[string]string{"RECLAIM_STORE": a.StorePath, "AWS_REGION": "eu-west-1"}
	if at.number > 0 {
		rig.JoinTeam(a, tm.dir, at.number)
		variables["RECLAIM_STORE"] = a.StorePath
		a.MachineID = func() string { return fmt.Sprintf("%016x", at.number) }
		a.Owner = func() record.Owner { return record.Owner{User: "ann", Host: fmt.Sprint("host", at.number), PID: 4821} }
	}
	life.Bind(&a.Env)
	a.Getenv = func(name string) string { return variables[name] }
	var out strings.Builder
	program := cli.App{Env: a.Env, Stdin: strings.NewReader(""), Stdout: &out, Stderr: io.Discard,
		Signals: func() (<-chan os.Signal, func()) { return nil, func() {} }}
	program.Run(ctx, args)
	if ctx.Err() != nil {
		return ""
	}
	return out.String()
}

// A connection passes one command's requests to the cloud, and lets its mishap happen.
type connection struct {
	cloud   *awssim.Server
	life    *rig.Life
	denyAt  int64
	changes atomic.Int64
}

func (c *connection) RoundTrip(r *http.Request) (*http.Response, error) {
	if !rig.Changes(r) {
		return c.cloud.RoundTrip(r)
	}
	if c.changes.Add(1) == c.denyAt {
		c.cloud.AddFault(awssim.Fault{Operation: "*", Kind: awssim.Denied})
	}
	return c.life.Change(r, c.cloud.RoundTrip)
}
