package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/clean"
)

var stateCommand = spec{
	use:   "state",
	short: "Inspect, check, back up and repair the store",
	subcommands: []spec{stateListCommand, stateShowCommand, stateCheckCommand, stateBackupCommand, stateExportCommand, stateImportCommand,
		stateRebuildCommand, stateEvidenceCommand, stateForgetCommand, stateEncryptCommand, stateDecryptCommand},
}

var stateListCommand = spec{use: "list [STACK]", short: "List the recorded resources", run: (*session).stateList}

type recordsJSON struct {
	Records    []record.Record    `json:"records"`
	Unreadable []record.BadRecord `json:"unusable"`
}

// records reads the records of one stack, or of all for "". It also passes those of each stack to visit.
func (s *session) records(ctx context.Context, stack string, visit func(record.StackID, workspace.State)) (recordsJSON, error) {
	all := recordsJSON{[]record.Record{}, []record.BadRecord{}}
	ids, err := s.stackOrAll(ctx, stack)
	if err != nil {
		return all, err
	}
	for _, id := range ids {
		state, err := s.app.Records(ctx, id)
		if err != nil {
			return all, err
		}
		all.Records = append(all.Records, state.Records...)
		all.Unreadable = append(all.Unreadable, state.Unreadable...)
		visit(id, state)
	}
	return all, nil
}

func (s *session) stateList(ctx context.Context) error {
	all, err := s.records(ctx, s.arg(0), func(id record.StackID, state workspace.State) {
		s.printf("%s", id)
		s.rep.text += s.page().Records(state.Records, state.Unreadable)
	})
	if err == nil {
		s.rep.result = all
		s.rep.text = cmp.Or(s.rep.text, "No stacks yet. Next: "+s.app.Line("plan", "FILE")+"\n")
	}
	return err
}

var stateShowCommand = spec{
	use:       "show [STACK] ID",
	short:     "Show everything recorded about one resource",
	flags:     "stack",
	flagHelp:  flagHelp{"stack": "the resource's `STACK`"},
	completes: "ID|STACK ID",
	run:       (*session).stateShow,
}

func (s *session) stateShow(ctx context.Context) error {
	stack := s.opt.Stack
	name := s.arg(0)
	if len(s.args) == 2 {
		stack = s.arg(0)
		name = s.arg(1)
	}
	tables := map[record.StackID]*names.Table{}
	meant := map[record.StackID][]string{}
	found, err := s.records(ctx, stack, func(id record.StackID, state workspace.State) {
		tables[id] = state.Names()
		meant[id] = tables[id].Lookup(name)
	})
	found.Records = slices.DeleteFunc(found.Records, func(r record.Record) bool { return !slices.Contains(meant[r.Stack], r.ID) })
	stacks := slices.Compact(lists.Map(found.Records, func(r record.Record) string { return r.Stack.String() }))
	switch {
	case err != nil:
		return err
	case len(stacks) == 0:
		return s.noRecord(ctx, name, found.Unreadable)
	case len(stacks) > 1:
		return fmt.Errorf("%s is in several stacks. Name one with --stack: %s", name, strings.Join(stacks, ", "))
	}
	s.rep.stack = stacks[0]
	s.rep.result = found
	for _, r := range found.Records {
		s.app.MaskStacks(ctx, r.Stack)
		s.rep.text += s.page().Record(&r, tables[r.Stack])
	}
	return nil
}

func (s *session) noRecord(ctx context.Context, name string, bad []record.BadRecord) error {
	if _, err := s.app.FindStack(ctx, name); err == nil {
		return fmt.Errorf("%s is a stack: name one of its resources. Next: %s", name, s.app.Line("resources", name))
	}
	if len(bad) > 0 {
		return fmt.Errorf("no readable record %s; %d cannot be read, such as %s: %s. Next: %s",
			name, len(bad), bad[0].Key, bad[0].Reason, s.app.Line("state", "list"))
	}
	return fmt.Errorf("no record %s. Next: %s", name, s.app.Line("state", "list"))
}

var stateCheckCommand = spec{
	use:   "check",
	short: "Find damage and inconsistencies in the store",
	long: `Reads the whole store and explains each problem and how to fix it. It changes
nothing. Exits 1 if it finds a problem.`,
	run: (*session).stateCheck,
}

type checkJSON struct {
	Store    string        `json:"store"`
	Findings []record.Flaw `json:"findings"`
}

func (s *session) stateCheck(ctx context.Context) error {
	c, err := s.app.Repair.CheckStore(ctx)
	if err != nil {
		return err
	}
	for _, f := range c.Flaws {
		s.rep.shown(deploy.ExitError, f.ID, string(f.Kind)+": "+f.Text)
	}
	checked := fmt.Sprintf("%s, %s, with their journal, locks, plans and decisions", words.Count(c.Stacks, "stack"), words.Count(c.Records, "record"))
	location, _, err := s.app.StoreLocation()
	s.rep.result = checkJSON{location, orEmpty(c.Flaws)}
	s.rep.text = "store " + clean.Clean(location) + "\n" + s.page().Flaws(c.Flaws, checked)
	return err
}
