package decide

import (
	"context"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// A new publication copies a resource as it is in AWS, with its kept drift (S66). For example, somebody raises a function's
// MemorySize in the console, and the next release publishes a version with that value. The version's record notes that,
// so that a later --undo-drift publishes again, although no recorded param changes.

// keptDriftOf returns the kept values that a new publication of the template copies. planned may return nil.
func (sh *Shared) keptDriftOf(id string, planned func(id string) *plan.Item) (drift []record.CopiedDrift) {
	for _, part := range sh.PartsOf(id) {
		it := planned(part)
		if it == nil {
			continue
		}
		for _, f := range it.KeptDrift() {
			if sh.graph.Resource(id).Schema.Copies.Includes(f.Path) {
				drift = append(drift, sh.asCopied(part, f))
			}
		}
	}
	return drift
}

func (sh *Shared) asCopied(id string, kept diff.Field) record.CopiedDrift {
	return record.CopiedDrift{ID: id, Path: kept.Path, Digest: shortDigest(sh.env.Sealer.Seal(kept.Observed.AsSensitive()))}
}

// undonePaths returns the paths at which an item undoes drift.
func undonePaths(it *plan.Item) []value.Path {
	return lists.Map(lists.Filter(it.Fields, it.Undoes), func(f diff.Field) value.Path { return f.Path })
}

// withUndoneDrift returns contents in which a part matches nothing if it loses the drift that the publication has copied.
func withUndoneDrift(copied record.Contents, undone func(id string) []value.Path) *record.Contents {
	copied.Parts = slices.Clone(copied.Parts)
	for _, p := range lists.Where(copied.Parts, func(p *record.Part) bool { return !isElsewhere(*p) }) {
		isUndone := func(d record.CopiedDrift) bool {
			return d.ID == p.ID && slices.ContainsFunc(undone(p.ID), d.Path.Overlaps)
		}
		if slices.ContainsFunc(copied.Drift, isUndone) {
			p.Digest = ""
		}
	}
	return &copied
}

// UnpublishedDrift returns the paths of a part's kept code and opened access that a new publication would copy, and that
// callers do not get yet. served has the reads of the publications that the plan replaces or removes.
func (sh *Shared) UnpublishedDrift(publication string, part *plan.Item, served []*resource.Observation) (paths []value.Path) {
	copies := sh.graph.Resource(publication).Schema.Copies
	witness := sh.graph.Resource(part.ID).Schema.Witness
	for _, f := range part.KeptDrift() {
		isCode := !copies.IsOfAPI() && witness.Covers(f.Path)
		runsIt := func(o *resource.Observation) bool {
			return isCode && f.Observed.IsSet() && value.Equal(witness.In(o), f.Observed)
		}
		hasCopiedIt := func(r *record.Record) bool {
			return r.Current() && r.Contents != nil && slices.Contains(r.Contents.Drift, sh.asCopied(part.ID, f))
		}
		isRisky := copies.Includes(f.Path) && (isCode || f.OpensAccess)
		if isRisky && !slices.ContainsFunc(served, runsIt) && !sh.atStart.Any(hasCopiedIt) {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

// CannotCopyHotfix reports whether a version that nothing points to declares the hash of its code, while its function keeps
// other code. Lambda would refuse to publish it. The Serverless Framework gives each function such a version, and
// "serverless deploy function" ships such code. planned may return nil.
func (sh *Shared) CannotCopyHotfix(id string, planned func(id string) *plan.Item) bool {
	return sh.declaresCode(sh.graph.Resource(id)) && slices.ContainsFunc(sh.PartsOf(id), func(part string) bool {
		it := planned(part)
		return it != nil && slices.ContainsFunc(it.KeptPaths(), sh.graph.Resource(part).Schema.Witness.Covers)
	})
}

// declaresCode reports whether a publication that nothing points to sets the witness of what it copies, such as CodeSha256.
func (sh *Shared) declaresCode(publication *template.Resource) bool {
	if !publication.Schema.OnePerEdit {
		return false
	}
	params := publication.Sketch(logicalName)
	setsWitness := func(part string) bool { return params[sh.graph.Resource(part).Schema.Witness.Name].IsSet() }
	return slices.ContainsFunc(sh.PartsOf(publication.ID), setsWitness) && len(sh.pointersTo(publication)) == 0
}

// WasRepointed reports whether somebody has pointed an alias or stage of a publication to one that the stack has not published.
func (sh *Shared) WasRepointed(ctx context.Context, id string, planned func(id string) *plan.Item) bool {
	publication := sh.graph.Resource(id)
	return slices.ContainsFunc(sh.pointersTo(publication), func(p pointer) bool {
		if p.user == publication {
			return !sh.mayServeOurs(ctx, publication.Schema, ownStageKey(publication.Schema, publication.Sketch(sh.deployedAttribute)))
		}
		user := planned(p.user.ID)
		return slices.ContainsFunc(user.Fields, func(f diff.Field) bool {
			return f.Path.Top() == p.property && (f.MayBeKept() || user.Undoes(f))
		})
	})
}
