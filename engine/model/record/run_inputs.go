package record

import (
	"maps"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Basis has a run's inputs other than its template. It is stored with the lock, so that other stacks can see which
// exported outputs the run imports before any resource uses them.
type Basis struct {
	StackID string              `json:"stackId,omitempty"` // AWS::StackId, for the life of the stack
	Answers []resource.Answered `json:"answers,omitempty"` // the results of the template's lookups; sealed
	// MissingImports has the imports without a value beside which version 0.10 has deployed with --only. It is no longer set.
	MissingImports []resource.Lookup `json:"missingImports,omitempty"`
	// Parameters has the sealed parameter values that were set explicitly. It is nil if the template has no parameters,
	// or the run predates this field.
	Parameters value.Map `json:"parameters,omitzero"`
	// Encrypted has the Parameters that are secret but not NoEcho, because the next deploy reuses their values.
	Encrypted map[string][]byte `json:"encrypted,omitempty"`
	// Overridden has a keyed hash of each value in samconfig.toml instead of which the run has deployed another. It is
	// nil unless the run has used that file for a template with parameters.
	Overridden map[string]string `json:"overridden,omitzero"`
	// Template is the template's path, relative to the parent of the store's folder. Earlier releases stored none.
	Template string `json:"template,omitempty"`
	// Repository is where the template is kept. A plan's fingerprint does not cover it.
	Repository Repository `json:"repository,omitzero"`
	CDK        CDK        `json:"cdk,omitzero"`
	// AppStacks names all stacks that the CDK app had. A plan's fingerprint does not cover it.
	AppStacks []string `json:"appStacks,omitempty"`
	// Source is the digest of the run's Source. It is empty if the store has no key, or the run predates this field.
	Source string `json:"source,omitempty"`
	// AsOf is the earlier run whose source this one uses instead of files. For a rollback, that is the deploy that it returns to.
	AsOf string `json:"asOf,omitempty"`
	// Overlays has what a run with AsOf takes from other templates than Source. It maps a logical ID, or OutputPrefix and an
	// output's name, to the run that has stored the template, or to "" if the stack lacked that resource or output.
	Overlays map[string]string `json:"layers,omitempty"`
	// FromStore is set by "deploy --finish" to the run whose command it finishes. The other fields describe that
	// command's files, and not those of the machine that finished it.
	FromStore string `json:"fromStore,omitempty"`
	// LacksTarget is set on a rollback that has no stored template to return to, as after a stack's first deploy.
	LacksTarget bool `json:"lacksTarget,omitempty"`
	// Git is the deployed commit. Plans omit it, because a fingerprint must not depend on the commit.
	Git Git `json:"git,omitzero"`
	// Checkout is where the run's files came from. A plan's fingerprint does not cover it.
	Checkout Checkout `json:"checkout,omitzero"`
	// Throwaway is set on every deploy of a stack whose first deploy marked it as throwaway (S25).
	Throwaway bool `json:"throwaway,omitempty"`
	// Tags are the stack tags from --tags and samconfig.toml. Later deploys reuse them unless they pass other tags.
	Tags map[string]string `json:"tags,omitempty"`
	// Imported is set by an import, and by a rebuild that finds its objects in CloudFormation's stack.
	Imported []ImportedStack `json:"imported,omitempty"`
	// ImportedObjects lists the objects that an import has recorded. Earlier releases stored none.
	ImportedObjects []ImportedObject `json:"importedObjects,omitempty"`
	// QuestionMarks counts the question marks in each imported value that cannot be read, by ID or ID.PROPERTY.
	// CloudFormation may have returned each of them in place of another character.
	QuestionMarks map[string]int `json:"questionMarks,omitempty"`
	// ImportedWith names the other stacks of the scope that the same command was to import.
	ImportedWith []string `json:"importedWith,omitempty"`
	// ImportFlags are the flags that a resumed import needs for the stacks that it has not recorded yet. They contain no
	// secret parameter values.
	ImportFlags []string `json:"importFlags,omitempty"`
	// CFNExport is set by an export, and by the run that cancels one.
	CFNExport *CFNExport `json:"leave,omitempty"`
	// Guards apply to the stack as soon as the run has the lock. Lifts are the stored guards that the run removes if it
	// succeeds, and obeys until then; see StoredGuards.
	Guards Guards `json:"guards,omitempty"`
	Lifts  Guards `json:"lifts,omitempty"`
	// NeedsWatch is set if the deploy has alarms or a test, and may have changed something. Plans omit it; see Unwatched.
	NeedsWatch bool `json:"needsWatch,omitempty"`
	// NeedsTest is set if the deploy's verification includes the test. Plans omit it; see OwesTest.
	NeedsTest bool `json:"needsTest,omitempty"`
	// ListsAssets is set if the run may write the stack's asset list (S99). Plans omit it.
	ListsAssets bool `json:"listsAssets,omitempty"`
	// StartsHold is set on a rollback that somebody has requested. Plans omit it, as did versions up to 0.8.
	StartsHold bool `json:"startsHold,omitempty"`
	// HoldNote goes with StartsHold. Versions up to 0.9 stored none.
	HoldNote HoldNote `json:"holdNote,omitzero"`
	// EndsHolds names the rolled-back releases whose holds this deploy ends, by a revert or by --end-hold. Plans omit it.
	EndsHolds []string `json:"endsHolds,omitempty"`
	// HasFixes names the rolled-back releases whose holds an earlier deploy has ended, if this checkout has that deploy.
	HasFixes []string `json:"hasFixes,omitempty"`
}

// UndoesUpdates reports whether the command that repeats a rollback undoes updates. It does unless the user chose to only
// delete.
func (b *Basis) UndoesUpdates() bool { return b.AsOf != "" || b.LacksTarget }

func (b Basis) clone() Basis {
	b.Answers = slices.Clone(b.Answers)
	b.MissingImports = slices.Clone(b.MissingImports)
	b.Parameters = maps.Clone(b.Parameters)
	b.Encrypted = maps.Clone(b.Encrypted)
	b.Overridden = maps.Clone(b.Overridden)
	b.Overlays = maps.Clone(b.Overlays)
	b.AppStacks = slices.Clone(b.AppStacks)
	b.Checkout.Files = maps.Clone(b.Checkout.Files)
	b.Checkout.Inputs = slices.Clone(b.Checkout.Inputs)
	b.Checkout.Ancestors = slices.Clone(b.Checkout.Ancestors)
	b.Checkout.Typed = slices.Clone(b.Checkout.Typed)
	b.Tags = maps.Clone(b.Tags)
	b.Imported = slices.Clone(b.Imported)
	b.ImportedObjects = slices.Clone(b.ImportedObjects)
	b.QuestionMarks = maps.Clone(b.QuestionMarks)
	b.ImportedWith = slices.Clone(b.ImportedWith)
	b.ImportFlags = slices.Clone(b.ImportFlags)
	b.Guards = slices.Clone(b.Guards)
	b.Lifts = slices.Clone(b.Lifts)
	b.HoldNote.Subjects = slices.Clone(b.HoldNote.Subjects)
	b.HoldNote.Hotfixes = slices.Clone(b.HoldNote.Hotfixes)
	b.EndsHolds = slices.Clone(b.EndsHolds)
	b.HasFixes = slices.Clone(b.HasFixes)
	if b.CFNExport != nil {
		b.CFNExport = new(*b.CFNExport)
	}
	return b
}

// Repository identifies a template independently of where its project is checked out. Earlier releases stored none.
type Repository struct {
	Name string `json:"name,omitempty"` // the last part of a git remote's address; "" if it is not known
	Path string `json:"path"`           // the template's path, relative to the root of the checkout
}

// Git is the state of a git work tree.
type Git struct {
	Commit string `json:"commit"`
	Dirty  bool   `json:"dirty,omitempty"` // the work tree had uncommitted changes
	// Subject, Author and Branch are for display, and are cut to GitTextLimit. Anybody who can commit has chosen these
	// strings, so they never appear in a command, and in public text only as a part of a hold. Branch is "" for a detached HEAD.
	Subject string `json:"subject,omitempty"`
	Author  string `json:"author,omitempty"`
	Branch  string `json:"branch,omitempty"`
}

// GitTextLimit is how many characters of a commit's subject, author and branch are stored.
const GitTextLimit = 120

// Is reports whether two work trees had the same commit, and either both or neither had changes.
func (g Git) Is(other Git) bool { return g.WithoutTexts() == other.WithoutTexts() }

// WithoutTexts returns g without its subject, author and branch.
func (g Git) WithoutTexts() Git { return Git{Commit: g.Commit, Dirty: g.Dirty} }

// Short returns the abbreviated commit, followed by * if the work tree had changes. It is "" outside a repository.
func (g Git) Short() string {
	short := g.Commit[:min(len(g.Commit), 8)]
	if g.Dirty {
		return short + "*"
	}
	return short
}

// CDK has the facts about a CDK stack's deploy that later commands need.
type CDK struct {
	Stack     string `json:"stack,omitempty"`     // the stack's name in the app
	Rerun     bool   `json:"rerun,omitempty"`     // Reclaim ran the app, with no context from the command line
	Protected bool   `json:"protected,omitempty"` // termination protection, as earlier releases stored it; see Basis.Wanted
	HadAssets bool   `json:"hasAssets,omitempty"` // nothing sets it, but the fingerprints of plans up to version 0.9 cover it
}

// LastDeploy returns the newest deploy, even if it failed, or the complete import or rollback that came after it. Only a
// complete rollback undoes a deploy here: after one that exits 4, LastDeploy returns the rolled-back deploy. It
// returns nil if the stack was destroyed or exported since.
func LastDeploy(runs []Run) *Run { return lastInEffect(runs, (*Run).deploys) }

// LastWholeDeploy is LastDeploy without the deploys that were refused, or limited to some resources.
func LastWholeDeploy(runs []Run) *Run {
	return lastInEffect(runs, func(run *Run) bool { return run.deploys() && !run.Refused && len(run.Only) == 0 })
}

// LastWithParameters returns the run whose parameters the stack has. Unlike LastDeploy, it counts a rebuild and an
// unfinished rollback, but no refused deploy.
func LastWithParameters(runs []Run) *Run {
	return lastInEffect(runs, func(run *Run) bool {
		if run.Verb == VerbRebuild {
			return run.Exit == 0 && run.Basis.Parameters != nil
		}
		return (run.deploys() && !run.Refused) || run.IsRollbackInEffect()
	})
}

// deploys reports whether a run is a deploy, however it ended, or a complete run that has the same effect.
func (run *Run) deploys() bool { return run.Verb == VerbDeploy || run.Complete() }

// lastInEffect returns the newest matching run that no destroy, export or rollback has undone, or nil.
func lastInEffect(runs []Run, fits func(*Run) bool) *Run {
	undone := map[string]bool{}
	for i, run := range slices.Backward(runs) {
		switch {
		case run.EndsStack():
			return nil
		case run.completed(VerbRollback) && !run.wentBack():
			undone[run.Of] = true
		case fits(&runs[i]) && (run.Verb != VerbDeploy || !undone[run.ID]): // such a rollback undoes only creates
			return &runs[i]
		}
	}
	return nil
}

// StackIDOf returns a stack's AWS::StackId, or "" if the stack was destroyed or never had one. It skips refused runs,
// whose plans may be of a stack that has been destroyed and created again.
func StackIDOf(runs []Run) string {
	for _, run := range slices.Backward(runs) {
		hasID := run.Basis.StackID != "" && !run.Refused
		if run.EndsStack() || hasID {
			return run.Basis.StackID
		}
	}
	return ""
}

// Used returns the lookup answers that a stack may still depend on, the newest first.
func Used(runs []Run) []resource.Answered {
	needed, inLeftovers := UsedApart(runs)
	return slices.Concat(needed, inLeftovers)
}

// UsedApart splits the result of Used. needed has the lookups of the last complete deploy, and of later runs that were
// not refused. inLeftovers has older lookups whose values a resource may still contain, because that deploy left deletes
// undone or was a rollback, which changes only some resources.
func UsedApart(runs []Run) (needed, inLeftovers []resource.Answered) {
	return UsedApartAmong(runs, AnyRun)
}

// AnyRun is the filter that accepts every run.
func AnyRun(*Run) bool { return true }

// UsedApartAmong is UsedApart for only those runs that count.
func UsedApartAmong(runs []Run, counts func(*Run) bool) (needed, inLeftovers []resource.Answered) {
	into := &needed
	for i := len(runs) - 1; i >= 0; i-- {
		run := &runs[i]
		if !counts(run) {
			continue
		}
		if run.EndsStack() {
			break
		}
		if !run.Refused {
			*into = append(*into, run.Basis.Answers...)
		}
		if !run.completed(VerbDeploy) && !run.wentBack() {
			continue
		}
		if !run.CleanUpLeft && !run.wentBack() {
			break
		}
		into = &inLeftovers
	}
	return needed, inLeftovers
}
