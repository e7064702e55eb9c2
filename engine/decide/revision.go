package decide

import (
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
)

// A revision is an immutable release of something else, such as a Lambda version or an API's deployment. Deleting a
// version destroys its code, which would need --allow-data-loss. But the CDK drops Version1 and adds Version2 with
// every release. This file recognizes that Version2 supersedes Version1, so that such a delete needs no approval of a
// data loss.

// Superseded reports whether the record's object is a revision, and the template has one of the same thing in its place.
// Deleting it then loses no data, because every release does so (S25).
func (s *Subject) Superseded() bool { return s.SupersededBy() != "" }

// SupersededBy returns the logical ID of the revision in the template that supersedes the record's object, or "".
func (s *Subject) SupersededBy() string {
	schema := s.recordedSchema()
	graph := s.shared.graph
	if !schema.Revision || s.Record == nil || graph == nil {
		return ""
	}
	if r := graph.Resource(s.ID); r != nil {
		if r.Type != schema.Type {
			return ""
		}
		return s.ID
	}
	if heir := s.stageHeir(); heir != "" { // It takes over the stage, even if it is the older one.
		return heir
	}
	// The CDK and SAM give each revision a logical ID of its own.
	for _, r := range graph.Resources {
		if r.Type == schema.Type && s.isSupersededBy(r, schema) {
			return r.ID
		}
	}
	return ""
}

// isSupersededBy reports whether the record's object and r are revisions of the same thing, and r may take the object's place.
// A newer revision always may. An older one may if a rollback returns to it, or if the object's release was never finished.
func (s *Subject) isSupersededBy(r *template.Resource, schema *resource.Schema) bool {
	other := s.shared.atStart.Current(r.ID)
	isNewest := other != nil && !other.AckedAt.IsZero() && other.AckedAt.Before(s.Record.AckedAt)
	//seed:revert
	isDiscarded := s.shared.isDiscarded(s.Record)
	if isNewest && !isDiscarded {
		return false
	}
	of := state.SentParams(s.Record)[schema.RevisionOf]
	return of.IsSet() && value.Equal(of, s.Sealer.Seal(r.Sketch(s.shared.deployedAttribute)[schema.RevisionOf]))
}

// deployedAttribute is a template.AttributeFunc with the values of the last deploy, which a plan and its run agree on.
func (sh *Shared) deployedAttribute(id, attribute string) (value.Value, bool) {
	return RecordedAttribute(sh.env.Cloud, sh.atStart.Current(id), attribute)
}

// RecordedAttribute returns the value of Ref or GetAtt for a record. r may be nil.
func RecordedAttribute(cloud resource.Cloud, r *record.Record, attribute string) (value.Value, bool) {
	if r == nil {
		return value.Value{}, false
	}
	p, ok := cloud.Provider(r.Type)
	if !ok {
		return value.Value{}, false
	}
	return plan.AttributeOf(p.Schema(), r.Params, plan.Readable(r.Output), attribute)
}
