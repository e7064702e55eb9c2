package stackinfo

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// A Baseline is a state of a checkout that a stack is known to match.
type Baseline struct {
	Commit string
	Inputs []string // see record.Checkout

	edits      string // see record.Checkout, or unknownEdits
	repository string // its name, or ""
	// IsPlan is set if a plan has found no changes, after whatever the last run has left out.
	IsPlan bool
}

// unknownEdits matches no hash. Earlier releases stored only that there were edits.
const unknownEdits = "?"

func baselineOf(basis record.Basis) Baseline {
	checkout := basis.Checkout
	b := Baseline{Commit: checkout.Head, Inputs: checkout.Inputs, edits: checkout.Edits, repository: basis.Repository.Name}
	if b.Commit == "" {
		b.Commit = basis.Git.Commit
		if basis.Git.Dirty {
			b.edits = unknownEdits
		}
	}
	return b
}

// isInput also holds for the folder of a submodule that has an input, because git lists only that folder.
func (b Baseline) isInput(path string) bool {
	return b.Inputs == nil || slices.ContainsFunc(b.Inputs, func(input string) bool {
		return project.IsAtOrBelow(input, path) || project.IsAtOrBelow(path, input)
	})
}

// among returns the changes of the baseline's inputs.
func (b Baseline) among(changes []project.BlobChange) []project.BlobChange {
	return lists.Filter(changes, func(c project.BlobChange) bool { return b.isInput(c.Path) })
}

// Baseline returns the files of the deploy that the stack runs. Its Commit is "" if that is not known.
//
// A deploy that found the stack unchanged has stored the checkout of another stack. That serves only if it covers the
// whole repository. An earlier release has not recorded whether the stack's changes were unticked instead.
func (s *Status) Baseline() Baseline {
	r := s.Running
	if r.Deploy == nil {
		return Baseline{}
	}
	seen := r.Deploy.Basis.Checkout
	coversStack := seen.Head != "" && seen.Inputs == nil && r.Own.Basis.Checkout.Inputs == nil
	if coversStack {
		return baselineOf(r.Deploy.Basis)
	}
	return baselineOf(r.Own.Basis)
}

// deployedBaselines returns the stack's Baseline. If a later deploy of a clean commit has found the stack unchanged, it
// adds that commit, in which any file may be an input. The result is nil if the stack's commit is not known.
func (s *Status) deployedBaselines() []Baseline {
	own := s.Baseline()
	if own.Commit == "" {
		return nil
	}
	seen := s.Running.Deploy.Basis
	isCleanCommit := seen.Checkout.Head == seen.Git.Commit && !seen.Git.Dirty && seen.Checkout.Edits == ""
	if seen.Checkout.Head == "" || seen.Checkout.Head == own.Commit || !isCleanCommit {
		return []Baseline{own}
	}
	return []Baseline{own, {Commit: seen.Checkout.Head, repository: seen.Repository.Name}}
}

// Baselines returns the stack's deployed baselines, after that of its last plan if that plan is newer and has no changes.
// A deploy of such a plan stores no run. The result is nil if the stack's commit is not known.
func (si *Reader) Baselines(ctx context.Context, s *Status) ([]Baseline, error) {
	deployed := s.deployedBaselines()
	if deployed == nil {
		return nil, nil
	}
	return si.Read(ctx, func(v record.View) ([]Baseline, error) {
		p, planErr := plan.LastUsable(v, s.ID)
		runs, runErr := v.Runs(s.ID)
		isNewer := p != nil && s.Lock == nil && p.MadeAt.After(cmp.Or(s.Last.Ended, s.Last.Began))
		if !isNewer || !showsCheckoutDeployed(p, runs) {
			return deployed, cmp.Or(planErr, runErr)
		}
		planned := baselineOf(p.Basis)
		planned.IsPlan = true
		if s.Running.LeftOut { // The stack does not match its deploy.
			return []Baseline{planned}, nil
		}
		return append([]Baseline{planned}, deployed...), nil
	})
}

// showsCheckoutDeployed reports whether a plan has compared all files of a known commit, and has found no changes. An
// assembly that Reclaim did not synthesize may be of any commit.
func showsCheckoutDeployed(p *plan.Plan, runs []record.Run) bool {
	isFresh := p.Template.App == nil || assembly.IsApp(p.Template.App.Dir)
	isOfCheckout := p.DeploysFiles() && p.Basis.Checkout.Head != "" && isFresh
	comparedAllFiles := isOfCheckout && len(p.Selected) == 0
	return comparedAllFiles && p.Unchanged() && !p.OnlyOutputsChange(runs)
}
