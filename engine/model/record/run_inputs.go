package record

import (
	"maps"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Basis is a run's input other than its template. It is written with the lock, so imports are known before anything uses them.
type Basis struct {
	StackID string              `json:"stackId,omitempty"` // AWS::StackId, for the life of the stack
	Answers []resource.Answered `json:"answers,omitempty"` // sealed
	// Parameters are those that were set rather than left to their defaults, sealed. Nil where an older version wrote it, or the template has none.
	Parameters value.Map `json:"parameters,omitzero"`
	// Encrypted has the values of those Parameters that are secret without NoEcho, since they keep their values like all others.
	Encrypted map[string][]byte `json:"encrypted,omitempty"`
	// Template is the template's path from the folder that holds the store's folder. Empty where an older version wrote it.
	Template string `json:"template,omitempty"`
	// Repository is where the template is kept. A plan's fingerprint does not cover it.
	Repository Repository `json:"repository,omitzero"`
	CDK        CDK        `json:"cdk,omitzero"`
	// AppStacks names all stacks that the CDK app had. A plan's fingerprint does not cover it.
	AppStacks []string `json:"appStacks,omitempty"`
	// Source is the digest of the run's Source. It is empty where an older version wrote it, or the store has no key.
	Source string `json:"source,omitempty"`
	// AsOf is the earlier run whose source this one uses instead of files. For a rollback, that is the deploy that it returns to.
	AsOf string `json:"asOf,omitempty"`
	// Git is the commit that the template was deployed from. It is no part of a plan, whose fingerprint must not depend on it.
	Git Git `json:"git,omitzero"`
	// Throwaway is set on the deploys of a stack that its first one has declared throwaway (S25).
	Throwaway bool `json:"throwaway,omitempty"`
	// Tags are the stack's tags that a deploy keeps unless it is given others: those of --tags and of samconfig.toml.
	Tags map[string]string `json:"tags,omitempty"`
	// Imported is set by an import, and by a rebuild that finds its objects in CloudFormation's stack.
	Imported []ImportedStack `json:"imported,omitempty"`
	// ImportedObjects are those that an import has recorded. Imports of earlier releases lack them.
	ImportedObjects []ImportedObject `json:"importedObjects,omitempty"`
	// QuestionMarks counts the ? in each imported value that no read shows, by ID or ID.PROPERTY. Each may stand for another character.
	QuestionMarks map[string]int `json:"questionMarks,omitempty"`
	// ImportedWith names the other stacks of the scope that the same command was to import.
	ImportedWith []string `json:"importedWith,omitempty"`
	// ImportFlags are the arguments that the stacks need which were not recorded when this import began. They have no secret parameter's value.
	ImportFlags []string `json:"importFlags,omitempty"`
	// CFNExport is set by an export, and by the run that cancels one.
	CFNExport *CFNExport `json:"leave,omitempty"`
	// Guards are those that the stack has from the lock on. Lifts are stored ones that the run still obeys; see StoredGuards.
	Guards Guards `json:"guards,omitempty"`
	Lifts  Guards `json:"lifts,omitempty"`
	// NeedsWatch is set on a deploy that has alarms, and may have changed something. It is no part of a plan; see Unwatched.
	NeedsWatch bool `json:"needsWatch,omitempty"`
}

func (b Basis) clone() Basis {
	b.Answers = slices.Clone(b.Answers)
	b.Parameters = maps.Clone(b.Parameters)
	b.Encrypted = maps.Clone(b.Encrypted)
	b.AppStacks = slices.Clone(b.AppStacks)
	b.Tags = maps.Clone(b.Tags)
	b.Imported = slices.Clone(b.Imported)
	b.ImportedObjects = slices.Clone(b.ImportedObjects)
	b.QuestionMarks = maps.Clone(b.QuestionMarks)
	b.ImportedWith = slices.Clone(b.ImportedWith)
	b.ImportFlags = slices.Clone(b.ImportFlags)
	b.Guards = slices.Clone(b.Guards)
	b.Lifts = slices.Clone(b.Lifts)
	if b.CFNExport != nil {
		b.CFNExport = new(*b.CFNExport)
	}
	return b
}

// Repository says which project a template is of, in a way that all its checkouts share. It is zero where an older version wrote it.
type Repository struct {
	Name string `json:"name,omitempty"` // the last part of a git remote's address; "" if it is not known
	Path string `json:"path"`           // of the template, from the top of the checkout
}

// Git is the state of a git work tree.
type Git struct {
	Commit string `json:"commit"`
	Dirty  bool   `json:"dirty,omitempty"` // it had changes that were not committed
}

// CDK is what a deploy of a CDK app's stack leaves for later commands.
type CDK struct {
	Stack     string `json:"stack,omitempty"`     // the name that the app gave it
	Rerun     bool   `json:"rerun,omitempty"`     // Reclaim ran the app, with no context from the command line
	Protected bool   `json:"protected,omitempty"` // set only by earlier releases, and for them; see Basis.Wanted
	HasAssets bool   `json:"hasAssets,omitempty"` // in a bucket or repository of cdk bootstrap
}

// LastDeploy returns the newest deploy that was not rolled back, however it ended; nil where the stack was destroyed since.
func LastDeploy(runs []Execution) *Execution { return lastInEffect(runs, (*Execution).deploys) }

// LastWholeDeploy is LastDeploy without the deploys that were refused, or limited to some resources.
func LastWholeDeploy(runs []Execution) *Execution {
	return lastInEffect(runs, func(e *Execution) bool { return e.deploys() && !e.Refused && len(e.Only) == 0 })
}

// LastWithParameters returns the run whose parameters the stack has. Unlike LastDeploy, it counts a rebuild and an
// unfinished rollback, but no refused deploy.
func LastWithParameters(runs []Execution) *Execution {
	return lastInEffect(runs, func(e *Execution) bool {
		if e.Verb == VerbRebuild {
			return e.Exit == 0 && e.Basis.Parameters != nil
		}
		return (e.deploys() && !e.Refused) || e.IsRollbackInEffect()
	})
}

// deploys reports whether a run is a deploy, however it ended, or a complete run that has the same effect.
func (e *Execution) deploys() bool { return e.Verb == VerbDeploy || e.Complete() }

// lastInEffect returns the newest run that fits, unless a destroy or a rollback has taken its effect away.
func lastInEffect(runs []Execution, fits func(*Execution) bool) *Execution {
	undone := map[string]bool{}
	for i, e := range slices.Backward(runs) {
		switch {
		case e.endsStack():
			return nil
		case e.completed(VerbRollback) && !e.wentBack():
			undone[e.Of] = true
		case fits(&runs[i]) && (e.Verb != VerbDeploy || !undone[e.ID]): // such a rollback undoes only creates
			return &runs[i]
		}
	}
	return nil
}

// StackIDOf returns the AWS::StackId of a stack by its runs, "" where it was destroyed since or never had one.
func StackIDOf(runs []Execution) string {
	for _, e := range slices.Backward(runs) {
		if e.endsStack() || e.Basis.StackID != "" {
			return e.Basis.StackID
		}
	}
	return ""
}

// Used returns the lookup answers that a stack may still depend on, the newest first.
func Used(runs []Execution) []resource.Answered {
	needed, inLeftovers := UsedApart(runs)
	return slices.Concat(needed, inLeftovers)
}

// UsedApart returns the answers of a stack's last complete deploy and of all later runs that were not refused. inLeftovers are the
// earlier answers that a resource may still have: that deploy has left something to delete, or is a rollback, which changes only a part.
func UsedApart(runs []Execution) (needed, inLeftovers []resource.Answered) {
	into := &needed
	for _, e := range slices.Backward(runs) {
		if e.endsStack() {
			break
		}
		if !e.Refused {
			*into = append(*into, e.Basis.Answers...)
		}
		if !e.completed(VerbDeploy) && !e.wentBack() {
			continue
		}
		if !e.CleanUpLeft && !e.wentBack() {
			break
		}
		into = &inLeftovers
	}
	return needed, inLeftovers
}
