package decide

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A publication that differs from the template matters only while callers can reach it. For example, a team declares the
// deployment Initial with StageName: prod, and publishes each release with "aws apigateway create-deployment". Initial
// differs for good, but prod has long left it, so a caveat would be false (S89).

// A pointer is a property that sends callers to a publication, such as an alias's FunctionVersion or a deployment's own StageName.
type pointer struct {
	user     *template.Resource
	property string
	ofStage  bool
}

func (p pointer) isStage() bool { return p.ofStage }

// pointersTo returns the pointers of the template that lead to a publication.
func (sh *Shared) pointersTo(publication *template.Resource) (pointers []pointer) {
	stage := publication.Schema.Copies.Stage
	for _, r := range sh.graph.Resources {
		if !slices.Contains(r.DependsOn, publication.ID) || sh.isAutomatic(r, publication) {
			continue
		}
		for _, property := range slices.Sorted(slices.Values(PropertiesUsing(r, publication.ID))) {
			pointers = append(pointers, pointer{user: r, property: property, ofStage: r.Type == stage.Type})
		}
	}
	if isDeployment(publication) && sh.hasOwnStage(publication) {
		pointers = append(pointers, pointer{user: publication, property: stage.Name, ofStage: true})
	}
	return pointers
}

// DivertedTo returns the revision to which the subject sends all callers although the template does not ask for that, as
// an alias does with a weight of 1. It is the zero Value if there is none.
func (s *Subject) DivertedTo() value.Value {
	schema := s.Provider.Schema()
	if schema.Diverting == "" || s.Look.Obs == nil || s.Desired[schema.Diverting].IsSet() {
		return value.Value{}
	}
	return schema.DivertsTo(s.Look.Obs.Params[schema.Diverting])
}

// noteEndedDiversion says that an update which moves a pointer also ends its diversion; see DivertedTo.
func (s *Subject) noteEndedDiversion(it *plan.Item) {
	schema := s.Provider.Schema()
	movesPointer := slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return f.Changes() && f.Path.Top() == schema.Released })
	if diverted := s.DivertedTo(); movesPointer && diverted.IsSet() {
		it.Also(words.EndsDiversion.With(diverted.Reveal()))
		noteOutsideLeftOut(it, []value.Path{value.Path(schema.Diverting)})
	}
}

// isInOutput reports whether an output has a resource's value, perhaps for an alias or stage in another stack.
func (sh *Shared) isInOutput(id string) (found bool) {
	sh.graph.VisitOutputSources(func(source, _ string) (value.Value, bool) {
		found = found || source == id
		return value.Value{}, false
	})
	return found
}

// MayHaveCallers reports whether the template sends callers to a publication, and the user leaves that to Reclaim.
func (sh *Shared) MayHaveCallers(id string) bool { return sh.standings()[id] != leftAlone }

// HasCallers is like MayHaveCallers, but reads the stages of a deployment. differing has the publication's Differences, and
// changes reports whether the plan or run changes a resource.
func (sh *Shared) HasCallers(ctx context.Context, id string, differing []string, changes func(id string) bool) bool {
	if !sh.MayHaveCallers(id) {
		return false
	}
	publication := sh.graph.Resource(id)
	stages := lists.Filter(sh.pointersTo(publication), pointer.isStage)
	recorded := sh.afterPlan(id)
	// Nobody can have published an edit that is only made now, and a changed stage points to the template's deployment.
	isChanged := func(p pointer) bool { return p.user != publication && changes(p.user.ID) }
	if len(stages) == 0 || recorded == nil || slices.ContainsFunc(differing, changes) || slices.ContainsFunc(stages, isChanged) {
		return true
	}
	return slices.ContainsFunc(stages, func(p pointer) bool {
		if p.user == publication {
			return sh.mayServeOurs(ctx, publication.Schema, ownStageKey(publication.Schema, state.SentParams(recorded)))
		}
		stage := sh.records.Peek(p.user.ID)
		return stage != nil && sh.mayServeOurs(ctx, publication.Schema, stage.Key)
	})
}

// ownStageKey returns the key of the stage that a deployment with these params names.
func ownStageKey(deployment *resource.Schema, params value.Map) resource.Key {
	api, name := deployment.RevisionOf, deployment.Copies.Stage.Name
	return resource.Key{api: params.Text(api), name: params.Text(name)}
}

// NotLiveMessage returns the caveat for a publication that has callers, and differs in the resources with these IDs.
func (sh *Shared) NotLiveMessage(id string, differing []string) words.Message {
	publication := sh.graph.Resource(id)
	notLive := words.VersionNotLive
	if isDeployment(publication) {
		notLive = words.StageNotLive
	}
	return notLive.With(id, words.Some(differing, maxDiffering), sh.howToPublish(publication))
}

// maxDiffering is how many resources a caveat names before it counts the rest.
const maxDiffering = 10

func (sh *Shared) howToPublish(publication *template.Resource) words.Message {
	pointers := lists.Map(sh.pointersTo(publication), func(p pointer) string { return p.user.ID + "'s " + p.property })
	switch recorded := sh.afterPlan(publication.ID); {
	case sh.IsPinned(publication.ID) && len(pointers) == 0:
		return words.PublicationExported.With(publication.ID)
	case sh.IsPinned(publication.ID):
		return words.PublicationPinned.With(publication.ID, words.Some(pointers, maxDiffering))
	case sh.declaresCode(publication):
		return words.PublishedWithOwnCode.With()
	case recorded == nil || recorded.Follows():
		return words.PublishedByNextDeploy.With(sh.records.ID.Name)
	}
	return words.PublishedWithNextEdit.With()
}

// extraStageOfSAM is the stage that SAM gives each deployment besides the one that the user has asked for.
const extraStageOfSAM = "Stage"

// HasOwnStage reports whether a resource of the template is a deployment that names a stage, and keeps it.
func (sh *Shared) HasOwnStage(id string) bool {
	r := sh.graph.Resource(id)
	return isDeployment(r) && sh.hasOwnStage(r)
}

// hasOwnStage reports whether a deployment names a stage, and keeps it. The stage leaves the deployment if it deploys
// automatically, or if a newer deployment of the template names it too.
func (sh *Shared) hasOwnStage(deployment *template.Resource) bool {
	nameIn := func(r *template.Resource) value.Value {
		return r.Sketch(logicalName)[deployment.Schema.Copies.Stage.Name]
	}
	name := nameIn(deployment)
	isExtra := value.Equal(name, value.Of(extraStageOfSAM)) && isGenerated().MatchString(deployment.ID)
	if name.IsNil() || isExtra {
		return false
	}
	rivals := lists.Filter(sh.graph.Resources, func(r *template.Resource) bool {
		return sh.isAutomatic(r, deployment) || sh.takesStageFrom(r, deployment)
	})
	return !slices.ContainsFunc(rivals, func(r *template.Resource) bool {
		return value.Equal(nameIn(r), name) && sh.sharesAPI(deployment, r)
	})
}

// takesStageFrom reports whether r is a newer deployment than another one, and no canary.
func (sh *Shared) takesStageFrom(r, deployment *template.Resource) bool {
	older := sh.atStart.Peek(deployment.ID)
	if r == deployment || r.Type != deployment.Type || older == nil {
		return false
	}
	isCanary := r.Schema.Stage != nil && r.Schema.Stage.IsCanary(r.Sketch(logicalName))
	newer := sh.atStart.Peek(r.ID)
	isNewer := newer == nil || cmp.Or(newer.AckedAt, newer.TouchedAt).After(cmp.Or(older.AckedAt, older.TouchedAt))
	return isNewer && !isCanary
}

// mayServeOurs reads a stage, and reports whether it serves one of the stack's deployments. It returns true if the read fails.
func (sh *Shared) mayServeOurs(ctx context.Context, deployment *resource.Schema, key resource.Key) bool {
	stage := deployment.Copies.Stage
	p, isSupported := sh.env.Cloud.Provider(stage.Type)
	if !isSupported || key[deployment.RevisionOf] == "" || key[stage.Name] == "" { // A record has only the hash of a secret.
		return true
	}
	look := At(ctx, sh.env.Cloud, p, sh.records.ID.Scope, key)
	if look.Obs == nil {
		return look.Err != nil
	}
	isServed := func(r *record.Record) bool {
		return r.Type == deployment.Type && r.Key[stage.Serves] == look.Obs.Params.Text(stage.Serves)
	}
	return sh.records.Any(isServed) || sh.atStart.Any(isServed) // A read may still show a deployment that the run has removed.
}

// Unserved returns the logical IDs of those parts of a template's publication that its callers lack, because they still
// get a predecessor. It does not matter which run has written the parts. hasPredecessor is false in a first deploy.
func (sh *Shared) Unserved(id string) (parts []string, hasPredecessor bool) {
	publication := sh.graph.Resource(id)
	served := sh.servedInsteadOf(publication)
	switch {
	case len(served) == 0:
		return nil, false
	case !isDeployment(publication): // Another version can differ only in its one part.
		return sh.PartsOf(id), true
	}
	for _, old := range served {
		inItsPlace := *old
		inItsPlace.ID = id
		parts = append(parts, sh.compareContents(&inItsPlace, sh.contentsOf(old, publication.Schema), sh.afterPlan)...)
	}
	return parts, true
}

// servedInsteadOf returns the other publications of the same original that a publication's pointers were deployed with.
// If there are none, as for a deployment that names its own stage, it returns the newest other one.
func (sh *Shared) servedInsteadOf(publication *template.Resource) []*record.Record {
	parts := sh.PartsOf(publication.ID)
	wanted := sh.afterPlan(publication.ID)
	isOfOriginal := func(other *record.Record) bool {
		return slices.ContainsFunc(parts, func(id string) bool {
			part := sh.atStart.Peek(id)
			return part != nil && isPartOf(part, other, publication.Schema)
		})
	}
	others := lists.Where(sh.atStart.Records(), func(r *record.Record) bool {
		isWanted := wanted != nil && r.Ref() == wanted.Ref()
		return r.Type == publication.Type && !isWanted && !r.Uncertain() && isOfOriginal(r)
	})
	if len(others) == 0 {
		return nil
	}
	pointers := sh.pointersTo(publication)
	served := lists.Filter(others, func(other *record.Record) bool {
		return slices.ContainsFunc(pointers, func(p pointer) bool {
			user := sh.atStart.Peek(p.user.ID)
			return user != nil && slices.Contains(user.DependsOn, other.Ref())
		})
	})
	newest := slices.MaxFunc(others, func(a, b *record.Record) int { return a.AckedAt.Compare(b.AckedAt) })
	return lists.Or(served, []*record.Record{newest})
}
