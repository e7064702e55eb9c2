package cfnexport

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// CloudFormation's import can change a resource. CloudFormation runs the type's update handler to set tags, and the
// handler may remove values that the template does not set. A rollback does not restore those values.

// CheckOutside adds an obstacle for each resource whose import may remove a value that was set outside Reclaim. If the
// value is not at risk, or the user has approved its loss, CheckOutside only mentions it in Notes.
//
// Call Identify first. p is the stack's plan, which has no changes. allowed holds the logical IDs passed to
// OverwriteFlag.
func (r *Route) CheckOutside(p *plan.Plan, ignored decide.Ignored, allowed []string) {
	var unblocked []string
	for _, res := range r.WithMethod(cfn.Imported) {
		it := p.Item(res.ID, 0)
		if it == nil || res.read == nil {
			continue
		}
		paths := r.setOutside(res, it.Fields, ignored)
		atRisk := lists.Filter(paths, func(path string) bool { return !res.Importing.LeavesOutside && !isOfTags(value.Path(path).Top()) })
		if len(atRisk) > 0 && !slices.Contains(allowed, res.ID) {
			r.Block(res.ID, words.CFNExportOverwrite.With(strings.Join(atRisk, ", ")), OverwriteFlag, r.names.Typed(res.ID))
			continue
		}
		unblocked = append(unblocked, lists.Map(paths, func(path string) string { return res.Name + "." + path })...)
	}
	if len(unblocked) > 0 {
		r.Notes = append(r.Notes, words.CFNExportSetOutside.With(strings.Join(unblocked, ", ")).String())
	}
}

// setOutside returns the paths of the values that were set outside Reclaim. It includes accepted, kept and ignored values,
// because those are protected only from Reclaim's deploys, not from CloudFormation.
func (r *Route) setOutside(res *Resource, fields []diff.Field, ignored decide.Ignored) (paths []string) {
	declared := r.graph.Resource(res.ID)
	ignoredPaths := ignored(res.ID, declared.Construct(), declared.Schema)
	for _, f := range fields {
		isIgnored := f.ManagedBy != "" && resource.Manages(ignoredPaths, f.Path)
		differs := f.Observed.IsSet() && !value.Equal(f.Observed, f.Desired)
		isDrift := f.Outside || f.Accepted || f.IsKept()
		if isDrift || (isIgnored && differs) {
			paths = append(paths, string(f.Path))
		}
	}
	// A plan treats the values that an object had when Reclaim took it over as service defaults, not as outside
	// changes. So check the properties that the import is known to remove directly.
	written := declared.WrittenProperties(r.known.Attribute)
	for _, name := range res.Importing.Removes {
		_, isWritten := written[name]
		if !isWritten && res.read.Params[name].IsSet() {
			paths = append(paths, name)
		}
	}
	return lists.Unique(paths)
}

func isOfTags(param string) bool { return strings.HasSuffix(param, "Tags") }

// CompareReads reads the imported resources again, and reports the properties that have changed since Identify read
// them. The messages omit the values, because any value may be a secret.
func (r *Route) CompareReads(ctx context.Context, env decide.Env) words.Messages {
	imported := r.WithMethod(cfn.Imported)
	found := make(words.Messages, len(imported))
	schedule.Each(ctx, len(imported), cmp.Or(env.Parallel, plan.DefaultParallel), func(i int) {
		res := imported[i]
		p, _ := env.Cloud.Provider(res.Type) // Identify has checked that the type is supported.
		look := decide.At(ctx, env.Cloud, p, r.graph.Scope, res.read.Key)
		if look.Obs == nil {
			found[i] = words.CFNExportNotReread.With(res.Name, cmp.Or[error](look.Err, words.CFNExportGone.With()))
			return
		}
		if changed := changedParams(p.Schema(), res.read.Params, look.Obs.Params, env.Sealer); len(changed) > 0 {
			found[i] = words.CFNExportChanged.With(res.Name, strings.Join(changed, ", "))
		}
	})
	return slices.DeleteFunc(found, words.Message.IsZero)
}

// changedParams returns the names of the params that differ between two reads. It ignores tags, which the export itself
// changes, and new items in a list that other resources may add to.
func changedParams(schema *resource.Schema, before, after value.Map, sealer value.Sealer) (names []string) {
	for i := range schema.Params {
		f := &schema.Params[i]
		was, now := before[f.Name], after[f.Name]
		isLost := func(item value.Value) bool { return !slices.ContainsFunc(now.Items(), item.Equal) }
		onlyGrew := f.Shared && f.Type == resource.TList && !slices.ContainsFunc(was.Items(), isLost)
		isSame := value.Equal(was, now) || (diff.Equal(f, was, now, sealer) && diff.Equal(f, now, was, sealer))
		if !isSame && !onlyGrew && !isOfTags(f.Name) {
			names = append(names, f.Name)
		}
	}
	return names
}
