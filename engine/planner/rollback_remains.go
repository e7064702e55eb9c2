package planner

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// A function's code is at the S3 key app.zip. A build overwrites that key, and the next release deploys app-2.zip. Its
// rollback points the function to app.zip again, every call succeeds, and the bad code is still live.
//
// Only the release's stored plan shows what AWS had before, here the hash of the good code. This file takes from that plan
// what a rollback's run must check, and finds what is already known to stay (S24). Start at findRemains.

// findRemains sets the StaysLive and the plan.Remains of a resource that the undone runs have changed.
func (m *maker) findRemains(it *plan.Item, s *decide.Subject) {
	if !m.restoration.writes.Touched(it.ID) || it.Action == action.Blocked || s.Look.Obs == nil {
		return
	}
	it.StaysLive = m.wayBack().WrittenAmong(s.Record, s.ValuesThatStay(it))
	it.Marks.Remains.KeepsUnit = s.KeepsUnit()
	m.findLeftSecrets(it, s)
	if it.Action != action.Replace && it.Action != action.Create {
		m.findReleasedValues(it, s)
		m.expectEarlierCode(it, s)
	}
}

// findLeftSecrets lists the secrets that stay, except where the release has changed nothing. No hash tells that of a
// value which only contains a secret, such as a URL.
func (m *maker) findLeftSecrets(it *plan.Item, s *decide.Subject) {
	var paths []value.Path
	var parameters []string
	for _, secret := range s.LeftSecrets() {
		if m.hasChangedSecret(s, secret) {
			paths = append(paths, secret.Path)
			parameters = append(parameters, secret.Parameters...)
		}
	}
	slices.Sort(paths)
	slices.Sort(parameters)
	it.Marks.Remains.Secrets = slices.Compact(paths)
	it.Marks.Remains.Parameters = slices.Compact(parameters)
}

// hasChangedSecret reports whether the undone runs may have written the value that stays in place of an earlier secret.
func (m *maker) hasChangedSecret(s *decide.Subject, secret decide.LeftSecret) bool {
	wasReplaced := m.Decisions.MadeByUndone(s.Record) // The plan of that has no update.
	return wasReplaced || len(m.wayBack().WrittenAmong(s.Record, []value.Path{secret.Path})) > 0
}

// findReleasedValues stores the release's scalars for the comparison after the write. It compares the params that the item
// does not write at once.
func (m *maker) findReleasedValues(it *plan.Item, s *decide.Subject) {
	released := m.wayBack().Released(s.Record, s.Provider.Schema())
	released.Remove("", value.OfMap(s.Desired))
	for _, path := range s.ManagedSizes() {
		released.RemoveAt(path)
	}
	for _, f := range lists.Filter(it.Fields, diff.Field.IsKept) { // Somebody has set that value since.
		released.RemoveAt(f.Path)
	}
	it.Marks.Remains.Released = released.ByPath()
	for _, path := range diff.StillShown(it.Marks.Remains.Released, s.Look.Obs.Params, s.Desired) {
		isWritten := slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return f.Changes() && f.Path.Top() == path.Top() })
		if !isWritten && !diff.IsAmong(path, it.StaysLive) {
			it.StaysLive = append(it.StaysLive, path)
		}
	}
}

// expectEarlierCode sets the CodeHash of a function whose code is in S3 or ECR, where a name can get other content. If an
// earlier try has already pointed the function to that name, it compares the hash at once.
func (m *maker) expectEarlierCode(it *plan.Item, s *decide.Subject) {
	schema := s.Provider.Schema()
	witness := schema.Witness
	isHashOfCode := slices.Contains(schema.Code, witness.Name) && schema.Derived[witness.Name] != nil
	if !isHashOfCode || s.Desired[witness.Name].IsSet() { // The template itself has the code.
		return
	}
	release := m.manualChangesOf(it.ID)
	editsCode := func(f diff.Field) bool { return witness.Covers(f.Path) && f.Changes() }
	showsHotfix := func(f diff.Field) bool { return (witness.Covers(f.Path) && f.IsKept()) || (editsCode(f) && !f.Edited) }
	wasHotfix := slices.ContainsFunc(release.edits, editsCode) || slices.ContainsFunc(release.read, showsHotfix)
	before := diff.ObservedAt(release.read, value.Path(witness.Name))
	switch {
	case wasHotfix || !before.IsScalar() || before.HasSecret(): // The earlier template never named that code.
	case slices.ContainsFunc(it.Fields, editsCode):
		it.Marks.Remains.CodeHash = before
	case hasSentCodeBack(it, s, release) && !value.Equal(witness.In(s.Look.Obs), before):
		it.Marks.Remains.Code = plan.CodeIsLost
	}
}

// hasSentCodeBack reports whether the release has changed a function's code, and the code is now what Reclaim has sent last.
func hasSentCodeBack(it *plan.Item, s *decide.Subject, release manualChanges) bool {
	witness := s.Provider.Schema().Witness
	wasReleased := slices.ContainsFunc(release.read, func(f diff.Field) bool { return witness.Covers(f.Path) && f.Changes() })
	isHotfix := func(f diff.Field) bool { return witness.Covers(f.Path) && f.ManagedBy != "" }
	return wasReleased && !slices.ContainsFunc(it.Fields, isHotfix)
}
