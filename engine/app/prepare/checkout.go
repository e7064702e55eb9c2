package prepare

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/input/params"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// This file makes the record.Checkout of a plan, by which other checkouts later tell whether they have its run (S94).
// It is read together with the plan, because the user may edit on before deploying. For example, on a branch with one
// commit to app.yaml, and with a new file orders/auth.py, it has the branch's base and the hashes of those two files.
// An edited README is no input, and so is left out.
//
// Start at markOverwrites. checkout_inputs.go says which files are inputs.

// mostCheckoutFiles limits Checkout.Files, because every command decodes every run.
const mostCheckoutFiles = 200

// mostInputs limits Checkout.Inputs likewise. Beyond it, the whole repository counts.
const mostInputs = 50

// commitVariables name a job's commit in GitHub Actions, GitLab, Buildkite, CircleCI, CodeBuild, Bitbucket and Jenkins.
var commitVariables = []string{"GITHUB_SHA", "CI_COMMIT_SHA", "BUILDKITE_COMMIT", "CIRCLE_SHA1",
	"CODEBUILD_RESOLVED_SOURCE_VERSION", "BITBUCKET_COMMIT", "GIT_COMMIT"}

// comparisons lets the stacks of one command share a comparison of the same inputs. Its zero value is ready.
type comparisons struct{ byInputs sync.Map }

// start compares some inputs in the background, so that git adds no time to a plan that waits for AWS. The returned
// function waits for the result.
func (all *comparisons) start(ctx context.Context, in inputs, inPipeline bool) func() comparison {
	key := fmt.Sprintf("%q %q %q %t", in.files, in.settings, in.folder, in.isGenerated)
	stored, _ := all.byInputs.LoadOrStore(key, sync.OnceValue(func() comparison {
		found, err := in.compare(ctx, inPipeline)
		found.workTree = project.WorkTreeOf(in.folder)
		found.failure = err
		return found
	}))
	await := stored.(func() comparison)
	go await()
	return await
}

func (pl *Planner) isInPipeline() bool { return pl.Getenv("CI") != "" || pl.Owner().Job != "" }

// checkoutOf returns the checkout of a target. What git cannot tell stays empty.
func (pl *Planner) checkoutOf(w *workspace.Stack, t *Target, found comparison) record.Checkout {
	checkout := record.Checkout{WorkTree: found.workTree, Uncommitted: found.isUncommitted,
		Typed: t.typedParameters(found.tracks), InPipeline: pl.isInPipeline()}
	canHash := w.Sealer.HasKey() || len(found.changed) == 0
	switch {
	case found.failure != nil && checkout.InPipeline:
		checkout.Base = cmp.Or(lists.Map(commitVariables, pl.Getenv)...)
	case found.failure == nil && canHash && len(found.changed) <= mostCheckoutFiles:
		checkout.Base = found.base.ID
		checkout.BaseTree = found.base.Tree
		checkout.BaseTime = found.base.Time
		checkout.Files = hashBlobs(w.Sealer, found.changed)
	}
	canHashEdits := w.Sealer.HasKey() || len(found.edits) == 0
	if found.failure == nil && canHashEdits {
		checkout.Head = found.head
		checkout.Edits = stackinfo.HashEdits(w.Sealer, found.edits)
		checkout.Inputs = found.inputs
	}
	return checkout
}

func hashBlobs(sealer value.Sealer, blobs map[string]string) map[string]string {
	if len(blobs) == 0 {
		return nil
	}
	hashes := map[string]string{}
	for path, id := range blobs {
		hashes[path] = stackinfo.HashBlob(sealer, id)
	}
	return hashes
}

// A comparison says how some inputs differ from a commit.
type comparison struct {
	workTree      string
	failure       error // of git, or project.ErrNoGit
	base          project.Revision
	changed       map[string]string // the blob IDs, by path in the work tree
	isUncommitted bool
	tracked       []string // those of inputs.settings that git tracks

	head   string
	inputs []string             // see record.Checkout.Inputs
	edits  []project.BlobChange // of the tracked files among inputs
}

func (c comparison) tracks(file string) bool { return slices.Contains(c.tracked, file) }

// compare compares the inputs with the base of their checkout. In a pipeline it takes only what is committed. The rest
// is the job's own output, such as a test report, which no other checkout could ever have.
func (in inputs) compare(ctx context.Context, inPipeline bool) (found comparison, _ error) {
	ctx, cancel := context.WithTimeout(ctx, project.GitTimeout)
	defer cancel()
	clone, err := project.OpenClone(ctx, in.folder)
	if err != nil {
		return found, err
	}
	listed, err := in.list(ctx, clone)
	if err != nil {
		return found, err
	}
	found.tracked = listed.settings
	found.head = clone.Head
	if listed.folder == "" && len(listed.paths) <= mostInputs {
		found.inputs = listed.paths
	}
	var uncommitted []project.BlobChange
	if !inPipeline {
		found.edits, err = clone.Edits(ctx, found.inputs)
	}
	if !inPipeline && err == nil {
		uncommitted, err = listed.uncommitted(ctx, clone, found.edits)
	}
	base, baseErr := clone.MergeBase(ctx)
	if err := cmp.Or(err, baseErr); err != nil {
		return found, err
	}
	found.isUncommitted = len(uncommitted) > 0
	committed, err := clone.Committed(ctx, base, listed.paths)
	if err != nil {
		return found, err
	}
	found.changed = netChanges(slices.Concat(listed.among(committed), uncommitted))
	if len(found.changed) > mostCheckoutFiles { // A branch that lives so long is pulled as it is, not as a squash.
		base = clone.Head
		found.changed = netChanges(uncommitted)
	}
	found.base, err = clone.Revision(ctx, base)
	return found, err
}

// netChanges returns the last blob ID of each file that some changes leave other than they found it.
func netChanges(changes []project.BlobChange) map[string]string {
	last := map[string]string{}
	for _, ofFile := range lists.GroupBy(changes, func(c project.BlobChange) string { return c.Path }) {
		if id := ofFile[len(ofFile)-1].New; id != ofFile[0].Old {
			last[ofFile[0].Path] = id
		}
	}
	return last
}

// typedParameters returns the parameters whose values come from the command line, the environment, or a file that git
// does not track.
func (t *Target) typedParameters(isTracked func(file string) bool) (typed []string) {
	var inGit []string
	for _, arg := range t.Params.Given {
		if file, isFile := strings.CutPrefix(arg, params.FilePrefix); isFile && isTracked(fileutil.Absolute(file)) {
			inGit = slices.AppendSeq(inGit, maps.Keys(optional.Value(params.Parse([]string{arg})))) // Resolving t has reported any error.
		}
	}
	for name, origin := range t.Origins() {
		isPassed := origin == plan.FromCommandLine && !slices.Contains(inGit, name)
		isInOwnConfig := origin == plan.FromSAMConfig && t.sam != nil && !isTracked(t.sam.Path)
		if isPassed || isInOwnConfig || origin == plan.FromEnvironment {
			typed = append(typed, name)
		}
	}
	slices.Sort(typed)
	return typed
}

// markOverwrites adds the checkout to a new plan of the user's files, and marks what the plan would overwrite.
func (pl *Planner) markOverwrites(ctx context.Context, c *Change, found comparison) error {
	p := c.Plan
	p.Basis.Checkout = pl.checkoutOf(c.Stack, c.Target, found)
	runs, err := pl.Runs(ctx, p.Stack) // A run may have ended since the template was bound.
	if err != nil {
		return err
	}
	p.Basis.Checkout.Since, err = pl.lastMatch(ctx, c, runs)
	if err != nil {
		return err
	}
	pl.markVariations(c, runs)
	notes, err := pl.stackInfo.MarkOverwrites(ctx, p, runs, c.Stack.Sealer)
	if found.failure != nil && !errors.Is(found.failure, project.ErrNoGit) {
		notes = words.Messages{words.GitFailed.With(found.failure)}
	}
	if err != nil || len(notes) == 0 {
		return err
	}
	p.Note(notes...)
	p.Fingerprint, err = plan.Fingerprint(p)
	return err
}

// lastMatch returns Checkout.Since for a plan that has the rest of its checkout.
func (pl *Planner) lastMatch(ctx context.Context, c *Change, runs []record.Execution) (string, error) {
	mine := c.Plan.Basis.Checkout
	if mine.Head == "" || len(runs) == 0 {
		return "", nil
	}
	last, err := workspace.Read(ctx, pl.Workspace, func(v record.View) (*plan.Plan, error) { return plan.LastUsable(v, c.Plan.Stack) })
	return pl.stackInfo.LineageOf(c.Stack.Sealer, func() record.Checkout { return mine }).LastMatch(ctx, last, runs), err
}

// markVariations makes c.PlanWith mark its plans too, so that a suggested --move says whose deploy it would overwrite.
func (pl *Planner) markVariations(c *Change, runs []record.Execution) {
	planWith := c.PlanWith
	checkout := c.Plan.Basis.Checkout
	c.PlanWith = func(ctx context.Context, v Variation) (*plan.Plan, error) {
		p, err := planWith(ctx, v)
		if err != nil {
			return nil, err
		}
		p.Basis.Checkout = checkout
		notes, err := pl.stackInfo.MarkOverwrites(ctx, p, runs, c.Stack.Sealer)
		p.Note(notes...)
		return p, err
	}
}
