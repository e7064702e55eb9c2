package decide

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file keeps an upgrade of Reclaim from changing stacks that an earlier release of Reclaim has deployed. Its parts
// are independent:
//   - KeepDeployed. A DB subnet group is named OrdersNet, which AWS stores as ordersnet. Ref used to give OrdersNet,
//     and now gives ordersnet. A task definition whose Family is that Ref would be replaced although nobody has edited
//     it, so it keeps OrdersNet.
//   - splitListsHashedWhole. A role's ManagedPolicyArns come from a NoEcho parameter, and the record has one hash of
//     the whole list. To detach one policy, a run must first work out which of the attached policies that hash stands
//     for.
//   - Three small checks at the end, for generated names, empty names and tags.

// KeepDeployed keeps the deployed value of a param that differs only because Ref or GetAtt was corrected, if the
// difference could force a replacement.
//
// An earlier release may have returned another part of an object's key for Ref, or the template's spelling of a name.
// If that explains a deployed value, nobody has edited the value, and it stays as long as its object exists. Everywhere
// else the corrected value is sent.
func (sh *Shared) KeepDeployed(r *template.Resource, resolved Resolved, attributes template.AttributeFunc) Resolved {
	rec := sh.records.Peek(r.ID)
	if rec == nil || rec.Type != r.Type {
		return resolved
	}
	if len(rec.DependsOn) == 0 || resource.IsCustom(r.Type) {
		return resolved
	}
	deployed := rec.Params
	if len(deployed) == 0 {
		deployed = state.SentParams(rec)
	}
	if value.Equal(value.OfMap(sh.env.Sealer.SealMap(resolved.Desired)), value.OfMap(deployed)) {
		return resolved
	}
	params := &resource.Field{Type: resource.TObject, Fields: r.Schema.Params}
	kept := value.OfMap(resolved.Desired)
	// Resolve the template as each earlier release might have, and keep the values that this explains.
	for _, answers := range sh.formerAnswers(r, rec, attributes) {
		former := r.Sketch(func(id, attr string) (value.Value, bool) {
			if v, ok := answers[template.Use{ID: id, Attr: attr}]; ok {
				return v, true
			}
			return attributes(id, attr)
		})
		kept = sh.keepExplained(params, kept, value.OfMap(former), value.OfMap(deployed))
	}
	for _, name := range resolved.Desired.Keys() {
		if v := kept.Get(name); !v.HasUnknown() && !value.Equal(v, resolved.Desired[name]) {
			resolved.corrected = resolved.corrected.With(name, resolved.Desired[name])
			resolved.Desired = resolved.Desired.With(name, v)
		}
	}
	return resolved
}

// keepExplained returns want, except for the parts that might force a replacement and were deployed with their former value.
// Those keep that value.
func (sh *Shared) keepExplained(f *resource.Field, want, former, deployed value.Value) value.Value {
	switch {
	case f == nil || !former.IsSet():
		return want
	case f.Mode == resource.Immutable || f.Mode == resource.KeyParam || f.Mode == resource.MaybeMutable:
		if value.Equal(sh.env.Sealer.Seal(former), deployed) {
			return former
		}
		return want
	case want.Sensitive():
		return want
	case want.Kind() == value.Object:
		members := value.Map{}
		for name, v := range want.Fields() {
			members[name] = sh.keepExplained(f.Lookup(name), v, former.Get(name), deployed.Get(name))
		}
		return value.OfMap(members)
	case want.Kind() == value.List && len(want.Items()) == len(former.Items()) && len(want.Items()) == len(deployed.Items()):
		items := make([]value.Value, len(want.Items()))
		for i, v := range want.Items() {
			items[i] = sh.keepExplained(f.Elem, v, former.Items()[i], deployed.Items()[i])
		}
		return value.ListOf(items...)
	default:
		return want
	}
}

// maxCombinations bounds the search of formerAnswers. Most references have no other answer at all.
const maxCombinations = 256

// formerAnswers returns the combinations of values that an earlier release may have resolved a resource's references
// to. Each combination has only the values that differ from today's. A reference to an object that has since been
// replaced is an edit, and has no alternative value.
func (sh *Shared) formerAnswers(r *template.Resource, rec *record.Record, attributes template.AttributeFunc) []map[template.Use]value.Value {
	combinations := []map[template.Use]value.Value{{}}
	for _, use := range r.Uses() {
		target := sh.records.Current(use.ID)
		now, known := attributes(use.ID, use.Attr)
		if !known || target == nil || !slices.Contains(rec.DependsOn, target.Ref()) {
			continue
		}
		before := combinations
		for _, spelling := range otherSpellings(target, sh.graph.Resource(use.ID).Schema, use.Attr, now) {
			for _, answers := range before[:min(len(before), maxCombinations)] {
				answers = maps.Clone(answers)
				answers[use] = spelling
				combinations = append(combinations, answers)
			}
		}
	}
	return combinations[1:]
}

// otherSpellings returns the other values that an earlier release may have resolved a reference to, or nil if the value
// has really changed. An attribute may have come from the template. Ref may have been any part of the key, or the whole
// key.
func otherSpellings(target *record.Record, schema *resource.Schema, attr string, now value.Value) []value.Value {
	params := plan.Readable(target.Params)
	recorded := plan.NewKnown()
	recorded.Set(target.ID, schema, params, plan.Readable(target.Output))
	if was, ok := recorded.Attribute(target.ID, attr); ok && !value.Equal(was, now) {
		return nil // The value has really changed since.
	}
	candidates := []value.Value{params[attr]}
	if attr == "" {
		candidates = []value.Value{params[schema.Ref], value.Of(target.Physical)}
		for _, part := range schema.Key {
			candidates = append(candidates, params[part], value.Of(target.Key[part]))
		}
	}
	var spellings []value.Value
	for _, v := range candidates {
		usable := v.IsSet() && !v.HasHash() && !v.Equal(value.Of(""))
		if usable && !value.Equal(v, now) && !slices.ContainsFunc(spellings, v.Equal) {
			spellings = append(spellings, v)
		}
	}
	return spellings
}

// correctForNewObject restores the corrected values that KeepDeployed left out, if a new object is created anyway.
func (s *Subject) correctForNewObject() {
	if len(s.corrected) == 0 || s.Finding != nil {
		return
	}
	if s.Look.Obs != nil && !s.mustReplace() {
		return
	}
	for name, v := range s.corrected {
		s.Desired = s.Desired.With(name, v)
	}
	s.corrected = nil
}

// noteKept adds a message that lists the params for which KeepDeployed kept the deployed value.
func (s *Subject) noteKept(it *plan.Item) {
	if len(s.corrected) > 0 && it.Action != action.Blocked {
		it.Also(words.KeptAsDeployed.With(strings.Join(s.corrected.Keys(), ", ")))
	}
}

// maxArrangements bounds the search of membersBehind to a fraction of a second. It covers every order of every part of eight members.
const maxArrangements = 120_000

// splitListsHashedWhole gives the record a hash of each member of a secret list, where an earlier release recorded one
// hash of the whole list (see secretByMember). The old hash proves which members are ours, so no other member is ever
// removed (S26).
func (s *Subject) splitListsHashedWhole() {
	if s.Record == nil || !s.Sealer.HasKey() {
		return
	}
	for name, recorded := range s.Record.Params {
		if !s.isListHashedWhole(name) {
			continue
		}
		var read value.Value
		if obs := s.Look.Obs; obs != nil {
			read = obs.Params[name]
		}
		if members, found := s.membersBehind(recorded, s.Desired[name], read); found {
			s.Record = s.Record.Clone() // A plan shares its records.
			s.Record.Params = s.Record.Params.With(name, s.Sealer.Seal(value.ListOf(members.AsSensitive().Items()...)))
		}
	}
}

func (s *Subject) isListHashedWhole(param string) bool {
	if s.Record.Params[param].Kind() != value.Hash {
		return false
	}
	f := s.recordedSchema().Param(param)
	return f != nil && f.Shared && f.Type == resource.TList
}

// membersBehind searches for the list that has the given hash, among the members that the template wants and those that
// the object has. The hash depends on their order, which a read does not keep. So the search starts from the template's
// order, which reaches long lists that are unedited or have lost a few members.
func (s *Subject) membersBehind(hash, desired, read value.Value) (list value.Value, found bool) {
	among := func(members []value.Value) func(value.Value) bool {
		return func(v value.Value) bool {
			return slices.ContainsFunc(members, func(member value.Value) bool { return member.Reveal() == v.Reveal() })
		}
	}
	present := read.Items()
	wanted := slices.DeleteFunc(slices.Clone(desired.Items()), value.Value.HasUnknown)
	isPresent := among(present)
	kept := slices.DeleteFunc(slices.Clone(wanted), func(v value.Value) bool { return !isPresent(v) })
	unwanted := slices.DeleteFunc(slices.Clone(present), among(wanted))

	search := func(fixed, optional []value.Value) bool {
		tries := 0
		arrange(fixed, optional, func(members []value.Value) (more bool) {
			list = value.ListOf(members...)
			found, _ = s.Sealer.Matches(hash, list)
			tries++
			return !found && tries < maxArrangements
		})
		return found
	}
	found = search(wanted, nil) || search(kept, unwanted) || (len(kept) > 0 && search(nil, present))
	return list, found
}

// arrange yields each list that has the fixed members in their order, and any of the optional members in any position.
// It stops when yield returns false.
func arrange(fixed, optional []value.Value, yield func([]value.Value) (more bool)) (more bool) {
	if len(optional) == 0 {
		return yield(fixed)
	}
	more = arrange(fixed, optional[1:], yield)
	for at := len(fixed); more && at >= 0; at-- {
		more = arrange(slices.Insert(slices.Clone(fixed), at, optional[0]), optional[1:], yield)
	}
	return more
}

// noteListsHashedWhole warns of an edited secret list whose members splitListsHashedWhole did not find. A run cannot
// tell the members that the template dropped from those that others added, so all of them stay (S26).
func (s *Subject) noteListsHashedWhole(it *plan.Item) {
	objectStays := it.Action == action.Update || it.Action == action.Noop
	if !s.Wanted || s.Record == nil || !objectStays {
		return
	}
	for _, name := range s.Record.Params.Keys() {
		if !s.isListHashedWhole(name) {
			continue
		}
		if unedited, _ := s.Sealer.Matches(s.Record.Params[name], s.Desired[name]); !unedited {
			it.Also(words.SecretListHashedWhole.With(name))
		}
	}
}

// keepsGeneratedName reports whether an object has a name that was generated although a nested property may name it, as earlier releases
// did. Taking the nested name now would replace the object. pinned is the name in its record.
func keepsGeneratedName(r *template.Resource, params value.Map, stack, pinned string) bool {
	rule := r.Schema.Name
	if rule == nil || !rule.Nested || params[rule.Param].IsSet() {
		return false
	}
	head, end := NameParts(stack, r.ID, rule)
	return strings.HasPrefix(pinned, head) && len(pinned) == len(head)+NameDigits+len(end)
}

// isEmptyName reports whether a record has "" in a param that cannot change. Earlier releases recorded a template's
// empty name, which now counts as not set. The object is the same either way, so the record needs no update. f may be nil.
func isEmptyName(f *resource.Field, recorded value.Value) bool {
	isFixed := f != nil && (f.Mode == resource.Immutable || f.Mode == resource.KeyParam)
	return isFixed && value.Equal(recorded, value.Of(""))
}

// failedOnlyToTagMove reports whether the record's failed update wrote nothing but the address after a move. Early builds
// of version 0.1 sent such updates, and a service that rejects them then blocked every deploy of the stack.
func (s *Subject) failedOnlyToTagMove() bool {
	sentNoParam := s.Record.Incomplete == "" && len(s.failedValues().Params()) == 0
	return sentNoParam && s.tagsOutdated(s.Look.Obs)
}

// withResponsesAsRoutes marks the gateway responses in contents that version 0.6 has stored, which did not count them as routes.
func (sh *Shared) withResponsesAsRoutes(copied record.Contents, schema *resource.Schema) *record.Contents {
	copied.Parts = slices.Clone(copied.Parts)
	for i, p := range copied.Parts {
		if r := sh.atStart.Peek(p.ID); r != nil && !isElsewhere(p) && r.Type == schema.Copies.Response {
			copied.Parts[i].IsRoute = true
		}
	}
	return &copied
}

// isLeftUnpublished reports whether an unfinished release has edited a part after its publication was created, and the
// publication's record has no contents to show that, as with the versions that 0.6 published. The deploy that finishes the
// release must then treat the edit as new.
func (sh *Shared) isLeftUnpublished(part, publication *record.Record) bool {
	sent := publication.FirstSend()
	if publication.Contents != nil || sent == nil || !part.EditedAt().After(sent.SentAt) {
		return false
	}
	runs, err := sh.atStart.Runs()
	last := record.LastComplete(runs)
	return err == nil && last >= 0 && part.EditedAt().After(runs[last].Ended)
}
