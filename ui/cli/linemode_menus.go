package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"reclaim/engine/app/repair"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/input/project"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

func (s *session) stacksMenu(ctx context.Context) (entries []entry, _ error) {
	stacks, err := s.app.StackInfo.Stacks(ctx)
	if err != nil && !errors.Is(err, record.ErrNoStore) {
		return nil, err
	}
	s.printf("Reclaim. %s.", words.Count(len(stacks), "stack"))
	for _, stack := range stacks {
		entries = append(entries, entry{stackLabel(&stack), s.stackMenu(stack.ID)})
	}
	if len(stacks) == 0 {
		entries, err = s.templatesMenu(ctx)
		if err != nil {
			return nil, err
		}
	}
	entries = append(entries, entry{"resource types", s.submenu(s.typesMenu)}, entry{"refresh", func(context.Context) error { return nil }})
	if len(stacks) > 0 {
		entries = append(entries, entry{"plan a template", s.submenu(s.templatesMenu)})
	}
	return entries, nil
}

func stackLabel(stack *stackinfo.Status) string {
	label := "stack " + stack.ID.String()
	if n := len(stack.Uncertain); n > 0 {
		label += fmt.Sprintf(", %d uncertain", n)
	}
	if n := len(stack.Unreadable); n > 0 {
		label += fmt.Sprintf(", %d unreadable", n)
	}
	if stack.Lock != nil {
		label += ", " + describe.Lock(&stack.Lock.Lock, stack.Lock.Alive).Row
	} else if stack.Unfinished != nil {
		label += ", " + describe.Unfinished(stack.Unfinished, stack.Resources())
	}
	return label
}

func (s *session) templatesMenu(ctx context.Context) (entries []entry, _ error) {
	templates, err := s.app.Selector.Templates(ctx)
	if len(templates) == 0 {
		s.printf("This folder has no template. To see an example, run: %s", s.app.Line("demo", "--plain"))
	}
	for _, whole := range project.Apps(templates) {
		entries = append(entries, entry{"plan all stacks of " + whole.Path, s.openNamed(s.app.Planner.PlanOfFound(whole.Path, ""))})
	}
	for _, t := range lists.Filter(templates, func(t project.Template) bool { return !t.IsApp() }) {
		label := fmt.Sprintf("plan %s, %s", cmp.Or(t.Stack, t.Path), words.Count(t.Resources, "resource"))
		entries = append(entries, entry{label, s.openNamed(s.app.Planner.PlanOfFound(t.Path, t.Stack))})
	}
	return entries, err
}

func (s *session) stackMenu(id record.StackID) step {
	name := id.String()
	return listing(s, s.call(statusCommand, options{}, name), func(status []stackJSON) []entry {
		entries := []entry{
			{"plan and deploy", s.openLastDeploy(id)},
			s.entry("recover uncertain resources", recoverCommand, name),
			{"orphans", s.orphansMenu(name)},
			{"history", s.historyMenu(name)},
			{"resources", s.resourcesMenu(name)},
			s.entry("outputs", outputCommand, name),
			s.entry("check for drift", driftCommand, name),
			{"destroy: shows the plan and asks", s.backAfter(s.call(spec{run: destroyRecorded}, options{}, name))},
		}
		if len(status) > 0 && status[0].Lock != nil {
			entries = append(entries, entry{"watch the current run", s.call(statusCommand, options{follow: true}, name)})
		}
		return entries
	})
}

func destroyRecorded(s *session, ctx context.Context) error { return s.change(ctx, command.Destroy) }

func (s *session) orphansMenu(stack string) step {
	check := false // for the next listing only
	list := func(ctx context.Context) error {
		flags := options{check: check}
		flags.Stack = stack
		return s.call(orphansCommand, flags)(ctx)
	}
	checkNext := func(context.Context) error {
		check = true
		return nil
	}
	return listing(s, list, func(j orphansJSON) []entry {
		check = false
		if len(j.Orphans) == 0 {
			return nil
		}
		return append(lists.Map(j.Orphans, s.orphanEntry), entry{"check each one in AWS", checkNext})
	})
}

func (s *session) orphanEntry(o orphanJSON) entry {
	answers := lists.Map(resolutions, func(to string) entry {
		resolve := s.call(resolveCommand, options{gen: o.Gen}, o.Stack, o.ID, to)
		return entry{describe.Resolution(action.Kind(to)).Row, s.backAfter(resolve)}
	})
	return entry{fmt.Sprintf("resolve %s, generation %d", o.Label(), o.Gen), s.submenu(func(context.Context) ([]entry, error) {
		s.rep.text = s.page().Orphans([]repair.Orphan{{Orphan: o.Orphan, Seen: o.Seen, Next: o.Next}}, 0, nil)
		return answers, nil
	})}
}

func (s *session) historyMenu(stack string) step {
	return listing(s, s.call(historyCommand, options{}, stack), func(runs []historyEntryJSON) (entries []entry) {
		for _, run := range runs {
			entries = append(entries, s.entry("steps of "+run.Verb+" "+run.ID, historyCommand, stack, run.ID))
			if run.Verb == string(plan.VerbDeploy) {
				entries = append(entries, s.entry("roll back "+run.ID+": shows the plan and asks", spec{run: (*session).rollBackChosen}, run.ID))
			}
		}
		return entries
	})
}

func (s *session) resourcesMenu(stack string) step {
	return listing(s, s.call(resourcesCommand, options{}, stack), func(j deployedJSON) []entry {
		resources := slices.CompactFunc(j.Resources, func(a, b linkedResourceJSON) bool { return a.ID == b.ID }) // one entry shows all versions
		return lists.Map(resources, func(r linkedResourceJSON) entry { return s.entry(r.Name+", "+r.Type, resourcesCommand, stack, r.ID) })
	})
}

func (s *session) typesMenu(ctx context.Context) ([]entry, error) {
	entries := lists.Map(s.Types.Native(), func(name string) entry { return s.entry(name, typesCommand, name) })
	search := func(ctx context.Context) error {
		query, err := s.ask(ctx, "Type: ")
		if err != nil {
			return err
		}
		return s.call(typesCommand, options{}, query)(ctx)
	}
	return append(entries, entry{"search for another type", search}), s.call(typesCommand, options{})(ctx)
}
