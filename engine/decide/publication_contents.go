package decide

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// An API deployment copies its API's routes once, and its stage serves that copy. For example, a release removes
// POST /orders with its function, and the old deployment First is not deleted. A revert creates the function again under
// a new name, and points the stage back to First, which still calls the deleted function. No property of First shows
// that, and GetDeployment omits integrations.
//
// So a publication's record stores what the publication has copied (ContentsNow), and each plan and run compares that with the
// template. A publication that differs is published again (publication.go), or else is a caveat (S89).

// Differences returns the logical IDs of the parts that a template's publication lacks or has with other values, and of the
// routes that it has although the API is to lose them. A plan compares with the params that it will write, and a run
// with the records. Other stacks' routes count only in a second round.
func (sh *Shared) Differences(id string) []string {
	publication := sh.afterPlan(id)
	if publication == nil {
		return nil
	}
	own := sh.compareContents(publication, sh.contentsOf(publication, sh.graph.Resource(id).Schema), sh.afterPlan)
	return slices.Concat(own, sh.changedRoutes[publication.Physical])
}

// compareContents implements Differences. copied may be nil. recordOf returns the record that a part is going to have, or nil.
func (sh *Shared) compareContents(publication *record.Record, copied *record.Contents, recordOf func(id string) *record.Record) []string {
	if copied == nil {
		return nil
	}
	copied = withUndoneDrift(*copied, func(id string) []value.Path { return sh.expectationOf(id).undone })
	schema := sh.graph.Resource(publication.ID).Schema
	original := sh.originalOf(publication, schema, ownRecords(sh.records))
	var wanted []record.Part
	for _, id := range sh.PartsOf(publication.ID) {
		if r := recordOf(id); r != nil && r.Type != schema.Copies.Path.Type && !r.Refused() {
			wanted = append(wanted, original.part(r))
		}
	}
	isUnwanted := func(p record.Part) bool { return p.IsRoute && !isElsewhere(p) && !sh.isLeftInAPI(sh.presentID(p)) }
	unwanted := lists.Filter(partsNotIn(copied.Parts, wanted), isUnwanted)
	if len(unwanted) > 0 { // A route may have moved to another stack.
		unwanted = partsNotIn(unwanted, sh.partsElsewhere(publication, schema))
	}
	differing := slices.Concat(partsNotIn(wanted, copied.Parts), unwanted)
	return lists.Unique(lists.Map(differing, sh.presentID))
}

// missedParts returns those Differences of one generation of the subject that a new publication would not have.
func (s *Subject) missedParts(publication *record.Record) []string {
	return s.missedOf(publication, s.shared.contentsOf(publication, s.Provider.Schema()))
}

// missedEdits returns the subject's missedParts that this deploy edits, or whose drift it undoes.
func (s *Subject) missedEdits() []string {
	missed := s.missedParts(s.Record)
	before := s.shared.assumedContents(s.Record, s.Provider.Schema())
	if len(missed) == 0 || before == nil || s.shared.isRollback() {
		return nil
	}
	if s.Record.Contents != nil {
		before.Drift = s.Record.Contents.Drift
	}
	edited := s.missedOf(s.Record, before)
	return lists.Filter(missed, func(id string) bool { return slices.Contains(edited, id) })
}

func (s *Subject) missedOf(publication *record.Record, copied *record.Contents) []string {
	sh := s.shared
	if sent := publication.FirstSend(); s.run != nil && sent != nil && sent.RunID == s.run.RunID {
		return nil // Another publication would copy the same.
	}
	recordOf := func(id string) *record.Record {
		if sh.isLate(s.ID, id) { // It may not be planned yet.
			return sh.records.Peek(id)
		}
		return sh.afterPlan(id)
	}
	return slices.DeleteFunc(sh.compareContents(publication, copied, recordOf), s.outlastsCreate)
}

// outlastsCreate reports whether a route that the template lacks is still in the API when a new deployment is created.
func (s *Subject) outlastsCreate(id string) bool {
	sh := s.shared
	route := sh.records.Peek(id)
	switch {
	case route == nil || sh.inTemplate(id):
		return false
	case s.run != nil:
		return !slices.Contains(s.run.DeletesFirst, route.Ref())
	}
	return sh.isRollback() && !sh.MadeByUndone(route)
}

// presentID returns the logical ID that a part has now, after any moves within the stack.
func (sh *Shared) presentID(p record.Part) string {
	if sh.inTemplate(p.ID) {
		return p.ID
	}
	isFormerAddress := func(d record.Departure) bool { return d.From == record.Address{Stack: sh.records.ID.Name, ID: p.ID} }
	moved := lists.Where(sh.records.Records(), func(r *record.Record) bool { return slices.ContainsFunc(r.MovedFrom, isFormerAddress) })
	if len(moved) == 0 {
		return p.ID
	}
	return moved[0].ID
}

// partsNotIn returns the parts that match none of others. It compares only digests, so that a move changes nothing.
func partsNotIn(parts, others []record.Part) []record.Part {
	has := map[string]bool{}
	for _, p := range others {
		has[p.Digest] = true
	}
	return lists.Filter(parts, func(p record.Part) bool { return p.Digest == "" || !has[p.Digest] })
}

// isLeftInAPI reports whether a route leaves the stack but not the API, because it is retained or let go.
func (sh *Shared) isLeftInAPI(id string) bool {
	if r := sh.records.Peek(id); r != nil {
		return !sh.inTemplate(id) && state.Keeps(r.DeletionPolicy)
	}
	return slices.ContainsFunc(sh.records.Tombstones(), func(t record.Tombstone) bool { return t.ID == id && !t.Deleted() })
}

// An expectation says what a plan does to a publication or to a part of one.
type expectation struct {
	isPlanned bool
	record    *record.Record // nil for a publication that the plan creates
	undone    []value.Path   // the drift that the plan undoes
}

// Expect tells the later decisions of a plan what an item does to a publication or to a part of one.
func (sh *Shared) Expect(it *plan.Item, s *Subject) {
	isCompared := s.Provider.Schema().Captures || sh.parts().isPart[it.ID]
	if !isCompared || it.Action == action.Noop {
		return
	}
	var next *record.Record
	switch {
	case sh.parts().isPart[it.ID]:
		next = &record.Record{ID: it.ID, Type: it.Type, Status: record.Created, Params: s.Sealer.SealMap(s.Desired)}
		if it.Action == action.Update && s.Record != nil {
			next.Params = s.Deployed(it.Fields, s.Look.Obs)
		}
	case s.earlier != nil: // The plan returns to a replaced or retained publication.
		next = s.earlier.Record
	case !it.MayCreate() || it.Action == action.Wait:
		next = s.Record
	}
	sh.expected.Store(it.ID, expectation{isPlanned: true, record: next, undone: undonePaths(it)})
}

func (sh *Shared) expectationOf(id string) expectation {
	stored, _ := sh.expected.Load(id)
	expected, _ := stored.(expectation)
	return expected
}

// afterPlan returns the record that a publication or a part is going to have. That is nil for a publication that the plan
// creates. In a run, it returns the current record.
func (sh *Shared) afterPlan(id string) *record.Record {
	if expected := sh.expectationOf(id); expected.isPlanned {
		return expected.record
	}
	return sh.records.Peek(id)
}

// droppedBeside returns the other publications of a publication's original that the template no longer has.
func (sh *Shared) droppedBeside(publication *record.Record, schema *resource.Schema) []*record.Record {
	return lists.Where(sh.atStart.Records(), func(r *record.Record) bool {
		return r.Type == publication.Type && !sh.inTemplate(r.ID) && hasOriginalOf(r, publication, schema)
	})
}
