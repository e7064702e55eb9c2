package logtail

import (
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// selected returns the records whose logs the request asks for. They may include handlers.
func (t *Tail) selected() (all []*record.Record) {
	if len(t.request.Names) > 0 {
		for _, name := range t.request.Names {
			all = append(all, t.withTargets(t.named(name))...)
		}
		return all
	}
	var auditGroups []string
	for _, r := range t.records() {
		auditGroups = append(auditGroups, auditGroupsOf(r)...)
		if slices.Contains(t.request.Stacks, r.Stack) {
			all = append(all, r)
		}
	}
	return slices.DeleteFunc(t.withTargets(all), func(r *record.Record) bool {
		return r.Type == groupType && slices.Contains(auditGroups, r.Physical)
	})
}

// named returns the records that a name means: a resource, or everything in a construct. STACK:NAME is in one stack.
func (t *Tail) named(typed string) (all []*record.Record) {
	for _, id := range t.request.Stacks {
		stack := t.stacks[id]
		name := strings.TrimPrefix(typed, id.Name+":")
		ids := slices.Concat(stack.names.Lookup(name), stack.names.Under(name))
		all = append(all, lists.Where(stack.records, func(r *record.Record) bool { return slices.Contains(ids, r.ID) })...)
	}
	return all
}

// withTargets adds the functions and task definitions that some records stand for.
func (t *Tail) withTargets(records []*record.Record) []*record.Record {
	proxies := lists.Filter(records, func(r *record.Record) bool { return RunsCode(r.Type) && destinations[r.Type] == nil })
	targets := lists.Filter(t.records(), func(target *record.Record) bool {
		return slices.ContainsFunc(proxies, func(r *record.Record) bool { return standsFor(r, target) })
	})
	return slices.Concat(records, targets)
}

// checkSelection returns an error if a name or the whole request has no logs to show.
func (t *Tail) checkSelection() error {
	stacks := strings.Join(lists.Map(t.request.Stacks, func(id record.StackID) string { return id.Name }), ", ")
	handlers := t.findHandlers()
	isShown := func(g *foundGroup) bool { return !handlers.groups[g.groupID] }
	for _, name := range t.request.Names {
		records := t.named(name)
		groups := t.findGroups(t.withTargets(records))
		switch {
		case len(records) == 0:
			var known []string
			for _, id := range t.request.Stacks {
				known = append(known, t.stacks[id].names.All()...)
			}
			return words.LogsNoResource.With(stacks, command.Quote(name), template.DidYouMean(name, known))
		case len(groups) == 0:
			return words.LogsNotOfType.With(name)
		case !slices.ContainsFunc(groups, isShown):
			return refusalOfHandler(name, groups[0].groupID)
		}
	}
	// A handler is left out silently, but not an ordinary function that only shares the handler's group.
	for _, r := range t.selected() {
		for _, d := range destinationsOf(r) {
			id := groupID{r.Stack.Scope, d.group}
			if r.Type != groupType && handlers.groups[id] && !handlers.has(r) {
				t.notes = append(t.notes, refusalOfHandler(t.nameOf(r), id))
			}
		}
	}
	isDeploying := slices.ContainsFunc(t.request.Stacks, func(id record.StackID) bool { return t.stacks[id].isLocked })
	switch {
	case len(t.groups) > 0, t.request.Follow && isDeploying:
		return nil
	case len(t.notes) > 0:
		return t.notes[0]
	}
	return words.LogsNone.With(stacks)
}

func refusalOfHandler(name string, group groupID) words.Message {
	return words.LogsOfHandler.With(name, command.Shell("aws", "logs", "tail", group.name, "--region", group.scope.Region))
}
