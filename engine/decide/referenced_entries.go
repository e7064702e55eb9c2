package decide

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// A shared list is one to which others may add entries, such as a role's ManagedPolicyArns, so a run removes only the
// entries that it has recorded (S26). If a policy's ARN comes from {{resolve:secretsmanager:…}}, the record has that
// reference, and AWS has the ARN. The run resolves the reference to find the entry, and this file judges what it finds.

// A ReferencedEntry is a recorded entry of a shared list that a dynamic reference to a secret identifies.
type ReferencedEntry struct {
	List      *resource.Field
	Recorded  value.Value
	IsDropped bool // the template no longer has it
}

// ReferencedEntries returns the referenced entries that Reclaim may have sent, unless another resource takes them over.
func (s *Subject) ReferencedEntries() (entries []ReferencedEntry) {
	sent := state.SentParams(s.Record)
	if !value.OfMap(sent).HasReference() {
		return nil
	}
	sent = s.withoutSharedMembers(sent)
	params := s.Provider.Schema().Params
	for _, list := range lists.Where(params, func(f *resource.Field) bool { return f.Shared }) {
		for _, entry := range sent[list.Name].Items() {
			id := memberID(list, entry)
			isSame := func(other value.Value) bool { return value.Equal(memberID(list, other), id) }
			if id.HasReference() {
				entries = append(entries, ReferencedEntry{list, entry, !slices.ContainsFunc(s.Desired[list.Name].Items(), isSame)})
			}
		}
	}
	return entries
}

// HasEntry reports whether the live list has an entry, whose references must be resolved.
func (s *Subject) HasEntry(list *resource.Field, entry value.Value) bool {
	return diff.HasMember(list, s.Look.Obs.Params[list.Name].Items(), entry, s.Sealer)
}

// IsEntryOfOthers reports whether a separate resource declares an entry, or is about to. The entry's references must be
// resolved.
func (s *Subject) IsEntryOfOthers(list *resource.Field, entry value.Value) bool {
	plain := value.Map{list.Name: value.ListOf(value.Of(entry.Plain()))} // It is only compared.
	return len(s.withoutSharedMembers(plain)[list.Name].Items()) == 0
}

// HasStrayEntry reports whether the live list has an entry that may be e with an earlier value of its secret, and that
// nothing else explains. desired has the template's params with their secrets.
func (s *Subject) HasStrayEntry(e ReferencedEntry, desired value.Map) bool {
	name := e.List.Name
	recorded := diff.RecognizeMembers(state.SentParams(s.Record), s.Look.Obs.Params, s.Sealer)
	declared := lists.Filter(slices.Concat(desired[name].Items(), recorded[name].Items()), func(v value.Value) bool { return !v.HasReference() })
	return slices.ContainsFunc(s.Look.Obs.Params[name].Items(), func(live value.Value) bool {
		isIt := func(member value.Value) bool { return diff.HasMember(e.List, []value.Value{live}, member, s.Sealer) }
		adds := func(by *record.Record) bool { return state.AddsMember(by, s.Record, memberID(e.List, live)) }
		return isIt(e.Recorded) && !slices.ContainsFunc(declared, isIt) && len(s.findInAnyStack(adds)) == 0
	})
}

// IsKeptByFlag reports whether the user has passed --keep-drift for the resource.
func (s *Subject) IsKeptByFlag() bool { return resource.DriftKeptBy(s.managed) == keptByFlag }

// memberID returns the value that identifies a member of a shared list.
func memberID(list *resource.Field, member value.Value) value.Value {
	if list.ItemKey == "" || member.Sensitive() {
		return member
	}
	return member.Get(list.ItemKey)
}

// RotatedEntries returns the live entries of a list that Reclaim has sent with a secret's earlier value, and that no
// template declares any more. desired has the template's params with their secrets.
func (s *Subject) RotatedEntries(list *resource.Field, desired value.Map) []value.Value {
	sent := diff.RecognizeMembers(s.Record.SentEntries, s.Look.Obs.Params, s.Sealer)
	return lists.Filter(sent[list.Name].Items(), func(entry value.Value) bool {
		isLive := !entry.HasHash() && s.HasEntry(list, entry)
		return isLive && !diff.HasMember(list, desired[list.Name].Items(), entry, s.Sealer) && !s.IsEntryOfOthers(list, entry)
	})
}
