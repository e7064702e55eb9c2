package plan

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/action"
	"reclaim/engine/diff"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/verdict"
	"reclaim/engine/words"
)

func (s Subject) compare(obs *resource.Observation) diff.Result {
	in := diff.Input{Schema: s.Provider.Schema(), Desired: s.Desired, Observed: obs, Sealer: s.Sealer}
	if r := s.Record; r != nil {
		in.Recorded, in.Sending, in.Filled = r.Params, r.Pending, r.Filled
	}
	if in.Observed == nil {
		in.Observed = &resource.Observation{}
	}
	return diff.Compare(in)
}

// planSync compares the template with obs and chooses update, replace or noop. A reclaim or adopt keeps its action and gains the calls.
func (s Subject) planSync(it *Item, obs *resource.Observation) {
	if s.Record != nil && s.Record.Type != it.Type { // it cannot be compared with params of another type
		s.planReplace(it, []value.Path{"Type"})
		return
	}
	res := s.compare(obs)
	it.Fields = res.Fields
	if res.Invalid {
		it.block(verdict.InvalidRead, words.ImpossibleValue.With())
		return
	}
	write, cause, maybe := Sort(res.Fields)
	cause = append(cause, s.Fixed...)
	if replaces := s.Provider.Schema().Replaces; replaces != nil {
		cause = append(cause, replaces(obs.Params, s.Desired)...)
	}
	it.MaybeReplace = append(maybe, perhaps(s.Provider.Schema(), res.Fields)...)
	if len(cause) > 0 || s.Remake {
		s.planReplace(it, cause)
		return
	}
	calls, held, err := SyncCalls(s.Provider, s.Change(obs, write), res.Fields)
	if err != nil {
		it.block(verdict.Unsupported, words.CannotDo.With(err))
		return
	}
	if len(held) > 0 && len(calls) == 0 && it.Action == "" {
		it.block(verdict.Denied, words.PartUnreadable.With(strings.Join(held, ", ")))
		return
	}
	it.Calls = append(it.Calls, callNames(calls)...)
	s.chooseAction(it, calls)
	s.guardUpdate(it, obs, write)
}

func (s Subject) chooseAction(it *Item, calls []resource.Call) {
	n, unknown := count(it.Fields, diff.Differs)+count(it.Fields, diff.Changed)+count(it.Fields, diff.Removed), count(it.Fields, diff.Unknown)
	var changes words.Facts
	if n > 0 || unknown == 0 {
		changes = append(changes, words.ChangesSettings.With(words.Plural(n, "setting", "settings")))
	}
	if unknown > 0 {
		changes = append(changes, words.KnownLater.With(words.Plural(unknown, "setting", "settings")))
	}
	recordOnly := s.recordOnly(it)
	switch {
	case it.Action == action.Reclaim || it.Action == action.Adopt:
		if len(calls) > 0 || unknown > 0 {
			it.also(changes...)
		}
	case len(calls) > 0 || unknown > 0:
		it.act(action.Update, GrantChange, changes...)
		if moved := s.changedByOthers(); len(moved) > 0 {
			it.Needs = append(it.Needs, GrantPresumed)
			it.also(words.ProbablyYoursChanged.With(paths(moved)))
		}
	case s.Void != nil:
		it.act(action.Update, GrantChange, words.AsTemplateSays.With())
	case s.Record.Running != "":
		it.act(action.Update, GrantChange, words.AwaitsEarlier.With())
	case s.Record.Status != record.Created:
		it.act(action.Update, GrantChange, words.FinishesOnly.With())
	case recordOnly != "":
		it.act(action.Update, GrantChange, words.NotedOnly.With(recordOnly))
	default:
		it.Action = action.Noop
		it.explain(words.AsTemplateSays.With())
		if b := count(it.Fields, diff.Blocked); b > 0 {
			it.also(words.SettingsBlocked.With(words.Plural(b, "setting", "settings")))
		}
	}
}

// changedByOthers lists outside changes to a presumed object. Equal settings were the only evidence, so it may be somebody else's (S19).
func (s Subject) changedByOthers() []value.Path {
	r, obs := s.Record, s.Look.Obs
	if r.Origin != record.Presumed || obs == nil {
		return nil
	}
	if r.Pending == nil {
		return s.differingFrom(r.Params, obs)
	}
	moved := s.differingFrom(r.Pending, obs)
	if len(r.Params) == 0 {
		return moved
	}
	before := s.differingFrom(r.Params, obs) // an interrupted update may be partly applied
	return slices.DeleteFunc(moved, func(p value.Path) bool { return !slices.Contains(before, p) })
}

// recordOnly names a change that needs no call. It must still be recorded, because destroy works from records alone (S6).
func (s Subject) recordOnly(it *Item) string {
	r := s.Record
	switch {
	case r == nil:
		return ""
	case r.DeletionPolicy != s.Policies[0]:
		return "DeletionPolicy"
	case r.UpdateReplacePolicy != s.Policies[1]:
		return "UpdateReplacePolicy"
	case !slices.Equal(r.DependsOn, s.Refs):
		return "DependsOn"
	case s.Look.Obs != nil && s.outputsDiffer():
		return "outputs"
	}
	return cmp.Or(s.joined(it.Fields), s.declared())
}

// outputsDiffer compares the recorded outputs with those read. Without the hash key, sensitive ones cannot be compared (S32).
func (s Subject) outputsDiffer() bool {
	return !maps.EqualFunc(s.Record.Output, s.Sealer.SealMap(s.Look.Obs.Output), func(recorded, read value.Value) bool {
		return value.Equal(recorded, read) || !s.Sealer.HasKey() && recorded.HasHash() && read.HasHash()
	})
}

// joined names a readable collection in which the template now lists members that already exist. The resource owns them from now on (S26).
func (s Subject) joined(fields []diff.Field) string {
	for _, f := range s.Provider.Schema().Params {
		if !f.Shared || slices.ContainsFunc(fields, func(d diff.Field) bool { return d.Path.Top() == f.Name && d.Verdict == diff.Blocked }) {
			continue
		}
		name := func(member value.Value) value.Value {
			if f.ItemKey != "" {
				return member.Get(f.ItemKey)
			}
			return member
		}
		want, have := s.Sealer.Seal(s.Desired[f.Name]), s.Record.Params[f.Name]
		for _, member := range want.Items() {
			if !slices.ContainsFunc(have.Items(), func(h value.Value) bool { return name(h).Equal(name(member)) }) {
				return f.Name
			}
		}
		for key := range want.Fields() {
			if _, ok := have.Fields()[key]; !ok {
				return f.Name
			}
		}
	}
	return ""
}

// differingFrom lists the fields of obs that differ from params.
func (s Subject) differingFrom(params value.Map, obs *resource.Observation) []value.Path {
	_, because := diff.EqualParams(s.Provider.Schema(), params, obs.Params, obs.Gaps, s.Sealer)
	return because
}

// Change builds the request for Provider.Sync.
func (s Subject) Change(obs *resource.Observation, write []string) resource.Change {
	c := resource.Change{Key: obs.Key, Desired: s.Desired, Observed: obs, Write: write, Own: s.marks(obs)}
	if r := s.Record; r != nil {
		c.Recorded = r.Params
		if r.Pending != nil {
			c.Recorded = JoinMembers(r.Params, r.Pending)
		}
	}
	return c
}
