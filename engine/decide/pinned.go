package decide

import (
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
)

// This file decides which publications Reclaim may replace on its own (S89). For example, a hand-written template points the
// alias prod to the version Stable, and its team edits the function for a test alias. Stable is "pinned": prod must keep
// the old code, and the queue that this code sends to. The CDK instead means its version to be the current one, which its
// generated logical ID shows. Start at standingOf.

// A standing says what an edit does to a publication.
type standing int

const (
	leftAlone standing = iota // it has no callers, or the user moves them; nothing is said
	pinned                    // it stays, with a caveat
	following                 // it is published again
)

// isGenerated matches the logical IDs that the CDK, SAM and the Serverless Framework derive from a publication's contents.
var isGenerated = lazy.Regexp(`([0-9a-f]{32}|(Version|Deployment)[0-9a-f]{10}|(LambdaVersion|WebsocketsDeployment)[A-Za-z0-9]{30,})$`)

func (sh *Shared) findStandings() map[string]standing {
	standings := map[string]standing{}
	for _, r := range lists.Filter(sh.graph.Resources, isPublication) {
		standings[r.ID] = sh.standingOf(r)
	}
	return standings
}

// standingOf applies the rules to a publication of the template. The first match decides.
func (sh *Shared) standingOf(publication *template.Resource) standing {
	pointers := sh.pointersTo(publication)
	ignored := lists.Filter(pointers, sh.isIgnored)
	recorded := sh.atStart.Peek(publication.ID)
	isOnTrial := recorded != nil && sh.atStart.CloudFormationHas(recorded)
	copies := publication.Schema.Copies
	switch {
	case len(pointers) == 0 && !sh.isInOutput(publication.ID), len(pointers) > 0 && len(ignored) == len(pointers):
		return leftAlone
	case isOnTrial, len(ignored) > 0, sh.ignoresCodeOf(publication):
		return pinned
	case isGenerated().MatchString(publication.ID), publication.Sketch(logicalName)[copies.State].IsSet():
		return following
	case copies.IsOfAPI() && sh.servesOnlyStage(publication):
		return following
	}
	return pinned
}

// IsPinned reports whether a resource of the template is a pinned publication.
func (sh *Shared) IsPinned(id string) bool { return sh.standings()[id] == pinned }

// StopsFollowing reports whether a publication's record says that it follows, although the user has pinned or ignored it since.
func (sh *Shared) StopsFollowing(id string) bool {
	recorded := sh.atStart.Peek(id)
	return recorded != nil && recorded.Follows() && sh.standings()[id] != following
}

// ignoredPaths returns the paths of a resource that are listed under ignore:.
func (sh *Shared) ignoredPaths(r *template.Resource) []value.Path {
	if sh.env.Ignored == nil {
		return nil
	}
	return lists.Map(sh.env.Ignored(r.ID, r.Construct(), r.Schema), func(m resource.Managed) value.Path { return m.Path })
}

func (sh *Shared) isIgnored(p pointer) bool {
	return slices.ContainsFunc(sh.ignoredPaths(p.user), func(path value.Path) bool { return path.Top() == p.property })
}

// ignoresCodeOf reports whether another tool deploys the code that a version copies. That tool decides when callers get it.
func (sh *Shared) ignoresCodeOf(version *template.Resource) bool {
	return !version.Schema.Copies.IsOfAPI() && slices.ContainsFunc(sh.PartsOf(version.ID), func(id string) bool {
		part := sh.graph.Resource(id)
		return slices.ContainsFunc(sh.ignoredPaths(part), part.Schema.Witness.Covers)
	})
}

// servesOnlyStage reports whether an API has one stage, without a canary, and no other deployment serves that stage. Nobody
// can then be keeping an edit from one stage while trying it on another.
func (sh *Shared) servesOnlyStage(deployment *template.Resource) bool {
	schema := deployment.Schema
	stage := schema.Copies.Stage
	hasStage := func(r *template.Resource) bool { return slices.ContainsFunc(sh.pointersTo(r), pointer.isStage) }
	mayNameStage := func(typ string) bool { return typ == stage.Type || typ == schema.Type }
	api := sh.declaredOriginal(deployment, schema)
	var names []string
	for _, r := range sh.graph.Resources {
		if !mayNameStage(r.Type) || sh.declaredOriginal(r, schema) != api {
			continue
		}
		params := r.Sketch(logicalName)
		hasCanary := params[stage.Canary].IsSet() || (r.Schema.Stage != nil && r.Schema.Stage.IsCanary(params))
		isRival := r.Type == schema.Type && r != deployment && hasStage(r)
		if hasCanary || isRival {
			return false
		}
		if r.Type == stage.Type || params[stage.Name].IsSet() {
			names = append(names, params.Text(stage.Name))
		}
	}
	for _, r := range lists.Where(sh.atStart.Others, func(r *record.Record) bool { return mayNameStage(r.Type) }) {
		params := state.SentParams(r)
		if originalKey(params[schema.RevisionOf]) == api && params[stage.Name].IsSet() {
			names = append(names, params.Text(stage.Name))
		}
	}
	return hasStage(deployment) && len(lists.Unique(names)) == 1
}

// UsesOf returns the physical IDs of the resources that a recorded publication of the template refers to. A part that is
// still as the publication copied it adds to what the record says.
func (sh *Shared) UsesOf(id string) []string {
	publication := sh.atStart.Peek(id)
	schema := sh.graph.Resource(id).Schema
	copied := sh.contentsOf(publication, schema)
	if copied == nil {
		return nil
	}
	original := sh.originalOf(publication, schema, ownRecords(sh.atStart))
	isAsCopied := func(r *record.Record) bool {
		return len(partsNotIn([]record.Part{original.lastWritten(r)}, copied.Parts)) == 0
	}
	found := sh.referredToBy(lists.Filter(original.records, isAsCopied), publication, schema)
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(copied.Uses, found))))
}

// referredToBy returns the physical IDs of the resources, in any stack, that the copied params of parts refer to. It leaves
// out what a publication has its own copy of.
func (sh *Shared) referredToBy(parts []*record.Record, publication *record.Record, schema *resource.Schema) (uses []string) {
	var texts []string
	isDependency := map[string]bool{}
	for _, part := range parts {
		params := schema.Copies.ParamsOf(part.Type, part.Params).Without(schema.Copies.Fetched...)
		if p, isSupported := sh.env.Cloud.Provider(part.Type); isSupported && p.Schema().Name != nil {
			params = params.Without(p.Schema().Name.Param) // A table may have the same name as its function.
		}
		texts = append(texts, state.Scalars(value.OfMap(params))...)
		for _, ref := range part.DependsOn {
			isDependency[ref.ID] = true
		}
	}
	text := value.Of(strings.Join(texts, "\n"))
	for r := range sh.records.All {
		isOwn := r.Stack == sh.records.ID
		isUnrelated := isOwn && !isDependency[r.ID]
		if r.Physical == "" || isPartOf(r, publication, schema) || isUnrelated {
			continue
		}
		ids := state.IdentifiersOf(r).WithoutSmallNumbers()
		if ids.In(text) || (isOwn && ids.InDependent(text)) {
			uses = append(uses, r.Physical)
		}
	}
	return uses
}
