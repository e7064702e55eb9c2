package decide

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// An API's routes may be in other stacks than its deployment, as with the CDK's RestApi.fromRestApiAttributes. For example,
// the stack api has the stage, and the stack orders adds AWS_IAM to POST /orders. Callers get that only once api has
// published a new deployment, although api was planned first and has no edit. So the run of orders reports what is
// unpublished (UnpublishedRoutes), and the command plans api a second time (S89).

// Unpublished names the routes of one stack that a deployment in another stack does not have as they are recorded.
type Unpublished struct {
	Stack        record.StackID // of the deployment
	ID, Physical string         // of the deployment
	Routes       []string       // logical IDs
	Follows      bool           // the next deploy of Stack publishes them
}

// Caveat returns the message that callers do not get the routes.
func (u Unpublished) Caveat() words.Message {
	advice := words.PublishedByNewID.With()
	if u.Follows {
		advice = words.PublishedByNextDeploy.With(u.Stack.Name)
	}
	return words.RoutesNotLive.With(u.ID, u.Stack.Name, words.Some(u.Routes, maxDiffering), advice)
}

// SetChangedRoutes gives a second round the routes that the command has changed in other stacks, by the physical ID of
// their deployment. They count as a new edit. Call it before the first decision.
func (sh *Shared) SetChangedRoutes(routes map[string][]string) { sh.changedRoutes = routes }

// UnpublishedRoutes returns what the deployments of other stacks miss of this stack. Only the record of a deployment that
// follows can tell that. For any other, the result has the routes that the run has changed.
func (sh *Shared) UnpublishedRoutes() (unpublished []Unpublished) {
	for i := range sh.records.Others {
		deployment := &sh.records.Others[i]
		p, isSupported := sh.env.Cloud.Provider(deployment.Type)
		if !isSupported || !p.Schema().Copies.IsOfAPI() || !sh.mayBeServed(deployment, p.Schema()) {
			continue
		}
		rivals := sh.ownDeploymentsBeside(deployment, p.Schema())
		stage := StageKey(p.Schema(), state.SentParams(deployment))
		hasTakenStage := func(r *record.Record) bool {
			return stage != nil && stage.Equal(StageKey(p.Schema(), state.SentParams(r)))
		}
		if slices.ContainsFunc(rivals, hasTakenStage) {
			continue
		}
		all, own := sh.partsByStack(sh.records, deployment, p.Schema())
		copied, wasOwn := sh.partsByStack(sh.atStart, deployment, p.Schema())
		if deployment.Follows() {
			copied = deployment.Contents.Parts
			wasOwn = lists.Filter(copied, func(part record.Part) bool { return part.Stack == sh.records.ID.Name })
		}
		missed := slices.Concat(partsNotIn(own, copied), sh.ownPartsInDoubt(deployment), partsNotIn(lists.Filter(wasOwn, isRoute), all))
		follows := deployment.Follows() && len(rivals) == 0 // This stack may be trying its routes on a stage of its own.
		if len(missed) > 0 {
			unpublished = append(unpublished, Unpublished{Stack: deployment.Stack, ID: deployment.ID, Physical: deployment.Physical,
				Routes: lists.Unique(lists.Map(missed, func(part record.Part) string { return part.ID })), Follows: follows})
		}
	}
	return unpublished
}

// ownPartsInDoubt returns the parts of this stack that had an unfinished write when another stack's deployment copied them.
func (sh *Shared) ownPartsInDoubt(deployment *record.Record) []record.Part {
	if deployment.Contents == nil {
		return nil
	}
	return lists.Filter(deployment.Contents.Parts, func(p record.Part) bool { return p.Stack == sh.records.ID.Name && p.Digest == "" })
}

// ownDeploymentsBeside returns this stack's deployments of the API that another stack's deployment is of.
func (sh *Shared) ownDeploymentsBeside(deployment *record.Record, schema *resource.Schema) []*record.Record {
	return lists.Where(sh.records.Records(), func(r *record.Record) bool {
		return r.Type == deployment.Type && hasOriginalOf(r, deployment, schema)
	})
}

// mayBeServed reports whether another stack's deployment is current, and names a stage or has a dependent.
func (sh *Shared) mayBeServed(deployment *record.Record, schema *resource.Schema) bool {
	usesIt := func(r record.Record) bool {
		return r.Stack == deployment.Stack && slices.Contains(r.DependsOn, deployment.Ref())
	}
	namesStage := state.SentParams(deployment)[schema.Copies.Stage.Name].IsSet()
	return deployment.Status == record.Created && (namesStage || slices.ContainsFunc(sh.records.Others, usesIt))
}

// partsByStack returns the recorded parts of a deployment's API in all stacks, and those of them that this stack has.
func (sh *Shared) partsByStack(records *state.Stack, deployment *record.Record, schema *resource.Schema) (all, own []record.Part) {
	api := sh.originalOf(deployment, schema, records.All)
	for _, r := range lists.Filter(api.records, func(r *record.Record) bool { return !r.Uncertain() }) {
		part := api.lastWritten(r)
		if r.Stack == records.ID {
			own = append(own, part)
		} else {
			part.Stack = r.Stack.Name
		}
		all = append(all, part)
	}
	return all, own
}

// partsElsewhere returns the parts of a deployment that other stacks have. A version has none.
func (sh *Shared) partsElsewhere(publication *record.Record, schema *resource.Schema) []record.Part {
	if !schema.Copies.IsOfAPI() {
		return nil
	}
	all, _ := sh.partsByStack(sh.records, publication, schema)
	return lists.Filter(all, isElsewhere)
}

// copiedElsewhere is partsElsewhere for a deployment that is created now. A route with an unfinished write is in doubt,
// because AWS may have either version. Its stack's next run then has the route published again, even if it is a revert.
func (sh *Shared) copiedElsewhere(publication *record.Record, schema *resource.Schema) []record.Part {
	parts := sh.partsElsewhere(publication, schema)
	for _, unfinished := range sh.unfinishedElsewhere(publication, schema) {
		for _, p := range lists.Where(parts, func(p *record.Part) bool { return isSamePlace(*p, unfinished) }) {
			p.Digest = ""
		}
	}
	return parts
}

// unfinishedElsewhere returns the parts in other stacks that have an unfinished write.
func (sh *Shared) unfinishedElsewhere(publication *record.Record, schema *resource.Schema) (parts []record.Part) {
	api := sh.originalOf(publication, schema, sh.records.All)
	for _, r := range api.records {
		if r.Stack != sh.records.ID && api.isHalfWritten(r) {
			parts = append(parts, record.Part{ID: r.ID, Stack: r.Stack.Name})
		}
	}
	return parts
}

func isSamePlace(a, b record.Part) bool { return a.ID == b.ID && a.Stack == b.Stack }

// missedElsewhere is missedParts for the parts in other stacks. The subject's record must have Contents.
func (s *Subject) missedElsewhere() []string {
	schema := s.Provider.Schema()
	if !schema.Copies.IsOfAPI() || s.createdByThisRun(s.Record) {
		return nil
	}
	all, _ := s.shared.partsByStack(s.shared.records, s.Record, schema)
	copied := s.Record.Contents.Parts
	wasRouteElsewhere := func(p record.Part) bool { return isElsewhere(p) && p.IsRoute }
	missed := slices.Concat(partsNotIn(lists.Filter(all, isElsewhere), copied), partsNotIn(lists.Filter(copied, wasRouteElsewhere), all))
	for _, unfinished := range s.shared.unfinishedElsewhere(s.Record, schema) { // A new deployment would be in doubt too.
		missed = slices.DeleteFunc(missed, func(p record.Part) bool { return isSamePlace(p, unfinished) })
	}
	return lists.Map(missed, func(p record.Part) string { return plan.Qualified(p.Stack, p.ID) })
}

func isElsewhere(p record.Part) bool { return p.Stack != "" }

func isRoute(p record.Part) bool { return p.IsRoute }
