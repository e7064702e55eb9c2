package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/ui/app"
	"reclaim/ui/text"
	"reclaim/ui/text/describe"
)

func (s *session) stacksMenu(ctx context.Context) (entries []entry, _ error) {
	stacks, err := s.app.Stacks(ctx)
	if err != nil && !errors.Is(err, record.ErrNoStore) {
		return nil, err
	}
	s.printf("Reclaim. %s.", text.Plural(len(stacks), "stack", "stacks"))
	for _, stack := range stacks {
		entries = append(entries, entry{stackLabel(&stack), s.submenu(s.stackMenu(stack.ID))})
	}
	if len(stacks) == 0 {
		if entries, err = s.templatesMenu(ctx); err != nil {
			return nil, err
		}
	}
	entries = append(entries, entry{"resource types", s.submenu(s.typesMenu)}, entry{"refresh", func(context.Context) error { return nil }})
	if len(stacks) > 0 {
		entries = append(entries, entry{"plan a template", s.submenu(s.templatesMenu)})
	}
	return entries, nil
}

func stackLabel(stack *text.Stack) string {
	label := "stack " + stack.ID.String()
	if n := len(stack.Uncertain); n > 0 {
		label += fmt.Sprintf(", %d uncertain", n)
	}
	if n := len(stack.Bad); n > 0 {
		label += fmt.Sprintf(", %d unreadable", n)
	}
	if stack.Hold != nil {
		label += ", " + describe.Lock(&stack.Hold.Hold, stack.Hold.Alive).Row
	}
	return label
}

func (s *session) templatesMenu(ctx context.Context) (entries []entry, _ error) {
	templates, err := s.app.Templates(ctx)
	if len(templates) == 0 {
		s.printf("This folder has no template. To see an example, run: %s", s.app.Line("demo", "--plain"))
	}
	for _, t := range templates {
		label := fmt.Sprintf("plan %s, %s", cmp.Or(t.Stack, t.Path), text.Plural(t.Resources, "resource", "resources"))
		entries = append(entries, entry{label, s.openTemplate(app.PlanRequest{Target: t.Path, Stack: t.Stack})})
	}
	return entries, err
}

func (s *session) stackMenu(id record.StackID) menu {
	name := id.String()
	return func(ctx context.Context) ([]entry, error) {
		entries := []entry{
			{"plan and deploy", s.openLastPlan(id)},
			{"recover uncertain resources", func(ctx context.Context) error { return s.recover(ctx, &recoverOptions{}, name) }},
			{"orphans", s.submenu(s.orphansMenu(name))},
			{"history", s.submenu(s.historyMenu(id))},
			{"resources", s.submenu(s.resourcesMenu(id))},
		}
		lock, err := s.app.Lock(ctx, id)
		if lock != nil {
			entries = append(entries, entry{"watch the current run", func(ctx context.Context) error { return s.follow(ctx, name) }})
		}
		return entries, cmp.Or(err, s.stackStatus(ctx, name))
	}
}

func (s *session) orphansMenu(stack string) menu {
	check := false
	return func(ctx context.Context) (entries []entry, _ error) {
		orphans, err := s.orphans(ctx, app.OrphanQuery{Stack: stack}, check)
		check = false
		for _, o := range orphans {
			entries = append(entries, entry{fmt.Sprintf("resolve %s, version %d", o.ID, o.Gen), s.submenu(s.orphanMenu(o))})
		}
		if len(entries) > 0 {
			entries = append(entries, entry{"check each one in AWS", func(context.Context) error { check = true; return nil }})
		}
		return entries, err
	}
}

func (s *session) orphanMenu(o text.Orphan) menu {
	resolved := false
	answer := func(to recovery.Resolution) entry {
		return entry{describe.Resolution(to).Row, func(ctx context.Context) error {
			err := s.resolveOrphan(ctx, &resolveOptions{gen: o.Gen}, o.Stack.String(), o.ID, to)
			resolved = err == nil
			return err
		}}
	}
	return func(context.Context) ([]entry, error) {
		if resolved {
			return nil, nil
		}
		s.rep.text = s.page().Orphans([]text.Orphan{o}, 0, nil)
		return []entry{answer(recovery.ToReclaim), answer(recovery.ToDelete), answer(recovery.ToForget)}, nil
	}
}

func (s *session) historyMenu(id record.StackID) menu {
	return func(ctx context.Context) (entries []entry, _ error) {
		h, err := s.app.History(ctx, id)
		if err != nil {
			return nil, err
		}
		s.rep.text = s.page().History(id, h.Runs, h.Lock)
		for _, run := range h.Runs {
			show := func(ctx context.Context) error { return s.history(ctx, id.String(), run.ID, false) }
			entries = append(entries, entry{"steps of " + run.Verb + " " + run.ID, show})
		}
		return entries, nil
	}
}

func (s *session) resourcesMenu(id record.StackID) menu {
	return func(ctx context.Context) (entries []entry, _ error) {
		state, err := s.app.State(ctx, id)
		if err != nil {
			return nil, err
		}
		s.rep.text = s.page().Records(state.Records, state.Unreadable)
		for i, r := range state.Records {
			if i == 0 || state.Records[i-1].ID != r.ID { // one entry shows all versions
				entries = append(entries, entry{r.ID + ", " + r.Type, func(ctx context.Context) error { return s.stateShow(ctx, id.String(), r.ID) }})
			}
		}
		return entries, nil
	}
}

func (s *session) typesMenu(ctx context.Context) (entries []entry, _ error) {
	for _, name := range s.Types.Native() {
		entries = append(entries, entry{name, func(ctx context.Context) error { return s.types(ctx, []string{name}) }})
	}
	search := func(ctx context.Context) error {
		query, err := s.ask(ctx, "Type: ")
		if err != nil {
			return err
		}
		return s.types(ctx, []string{query})
	}
	return append(entries, entry{"search for another type", search}), s.types(ctx, nil)
}
