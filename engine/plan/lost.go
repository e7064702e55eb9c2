package plan

import (
	"slices"
	"strconv"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// mayDouble reports whether a create succeeds beside an earlier object. If the template gives the key, the read before it finds that one (S5).
func (s Subject) mayDouble() bool {
	schema := s.Provider.Schema()
	return s.isCustom() || s.Generated || !schema.KeyByParams() && len(schema.Natural) == 0
}

// lostNote returns the newest note of a version whose record this store lacks, or nil. A newer record has settled the question.
func (s Subject) lostNote() *record.Tombstone {
	if s.State == nil {
		return nil
	}
	for i, t := range slices.Backward(s.State.Tombs) {
		if t.LostAs(s.ID, s.Provider.Schema().Type) && (s.Record == nil || s.Record.Gen < t.Gen) {
			return &s.State.Tombs[i]
		}
	}
	return nil
}

// blockIfLost blocks what could make a second object after a rebuild or a restore (S59).
func (s Subject) blockIfLost(it *Item) {
	creates := it.Action == action.Create || it.Action == action.Replace || slices.Contains(it.Calls, string(resource.UpdateRequest)) && s.isCustom()
	if !creates || !s.mayDouble() {
		return
	}
	note := s.lostNote()
	if note == nil {
		return
	}
	found := s.Twins
	if len(note.Key) > 0 {
		found = []string{s.Provider.Schema().Physical(note.Key)}
	}
	why := words.RebuildUnproven.With()
	switch {
	case note.Why == record.WhyAfterRestore:
		why = words.RestoreLater.With()
	case s.isCustom():
		why = words.RebuildCustom.With()
	}
	forgetNote := s.Flags.Line("state", "forget", s.Stack.String(), s.ID, "--note", "--gen", strconv.Itoa(note.Gen))
	it.block(verdict.Unsupported, why, words.LostAllowCreate.With(forgetNote))
	if s.Record != nil {
		it.also(words.LostOlderRecord.With(s.Record.Physical, s.forgetCommand()))
	} else {
		s.offerTakeOver(it, found)
	}
}

func (s Subject) offerTakeOver(it *Item, found []string) {
	it.Key, it.Physical = nil, "" // they were the new object's
	switch len(found) {
	case 0:
		it.also(words.LostTakeOver.With(approvalLine(GrantAdopt, s.ID, "ID")))
	case 1:
		it.Reason, it.Physical = verdict.Foreign, found[0]
		it.also(takeOver(s.ID, found[0]))
	default:
		it.also(words.LostSeveral.With(words.Some(found, 5)), words.LostTakeOver.With(approvalLine(GrantAdopt, s.ID, "ID")))
	}
}

// noteLost names the lost resources that a plan's deletes pass over. A custom resource may lose its handler that way (S48).
func (m *maker) noteLost(p *Plan) {
	if !slices.ContainsFunc(p.Items, func(it Item) bool { return it.Action == action.Delete }) {
		return
	}
	var custom, others []string
	for _, t := range m.state.Tombs {
		switch {
		case !t.Lost() || m.inTemplate(t.ID):
		case resource.IsCustom(t.Type):
			custom = append(custom, t.ID)
		default:
			others = append(others, t.ID)
		}
	}
	for _, id := range slices.Compact(custom) {
		p.note(words.LostNoDelete.With(id, approvalLine(GrantAdopt, id, "ID")))
	}
	if len(others) > 0 {
		p.note(words.LostNotDeleted.With(words.Join(", ", slices.Compact(others)...)))
	}
}
