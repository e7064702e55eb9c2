package decide

import (
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// A SAM app has the stage Live, whose DeploymentId is First. It also has the deployment Again with StageName: !Ref Live,
// which a usage plan depends on. The create of Again points Live to Again. So:
//   - Live's DeploymentId differs from the template, and that is no drift (pointedByRevision, S66).
//   - Again goes before Live, and AWS refuses to delete it while Live serves it. Its delete therefore first points Live
//     back to First (revisionOfOwnStage, S92). Whether Live then stays is up to Live's own policy and approval.

// ownStage returns this stack's record of the stage that the subject's record names, or nil.
func (s *Subject) ownStage() *record.Record {
	key := s.recordedStage()
	if key == nil {
		return nil
	}
	typ := s.recordedSchema().Stage.Type
	stages := s.shared.records.Find(func(r *record.Record) bool { return r.Type == typ && r.Key.Equal(key) })
	if len(stages) == 0 {
		return nil
	}
	return &stages[0]
}

// revisionOfOwnStage returns the revision that ownStage declares, or nil.
func (s *Subject) revisionOfOwnStage() *resource.Successor {
	stage := s.ownStage()
	if stage == nil {
		return nil
	}
	schema := s.recordedSchema()
	key := resource.Key{
		schema.RevisionOf:   stage.Key[schema.RevisionOf],
		schema.Stage.Serves: state.SentParams(stage).Text(schema.Stage.Serves),
	}
	return &resource.Successor{Key: key, HasOwnStage: true}
}

// pointedByRevision returns the param with which a stage selects its revision, if one of the store's revisions has
// pointed the stage to itself. A deployment that somebody has made in the console remains drift.
func (s *Subject) pointedByRevision() []resource.Managed {
	stage := s.Look.Obs
	typ := s.Provider.Schema().StageOf
	if typ == "" || stage == nil {
		return nil
	}
	p, _ := s.shared.env.Cloud.Provider(typ) // Both types come from one registry.
	schema := p.Schema()
	serves := schema.Stage.Serves
	managedBy := func(id string) []resource.Managed {
		return []resource.Managed{{Path: value.Path(serves), By: words.ManagedByRevision.With(id).String()}}
	}
	served := s.findInAnyStack(func(r *record.Record) bool {
		if r.Type != schema.Type || !stage.Key.Equal(StageKey(schema, state.SentParams(r))) {
			return false
		}
		return r.Key[serves] == stage.Params.Text(serves) || r.Uncertain()
	})
	if len(served) > 0 {
		return managedBy(served[0].ID)
	}
	if s.Record != nil || s.shared.graph == nil {
		return nil
	}
	// An import has no records yet, so nothing tells which deployment is the template's.
	resources := s.shared.graph.Resources
	namesStage := func(r *template.Resource) bool {
		return r.Type == schema.Type && r.Sketch(s.presentAttributes).Text(schema.Stage.Param) == stage.Key[schema.Stage.Param]
	}
	if i := slices.IndexFunc(resources, namesStage); i >= 0 {
		return managedBy(resources[i].ID)
	}
	return nil
}
