package record

// CFNExport is the state that all runs of one export to CloudFormation share (S82).
type CFNExport struct {
	// Name is unique to the export, and is the prefix of its change sets' names. The prefix proves that this export
	// created the CloudFormation stack.
	Name string `json:"name"`
	Of   string `json:"of"` // the deploy whose source is exported
	// Gaps and Recreates list the logical IDs for which the user has approved a gap or a re-creation.
	Gaps      []string `json:"gaps,omitempty"`
	Recreates []string `json:"recreates,omitempty"`
	// Secrets lists the secret parameters, which the user must pass again to each run.
	Secrets []string `json:"secrets,omitempty"`
	// Then lists the stacks that the same command exports after this stack.
	Then []string `json:"then,omitempty"`
	// ThenSecrets names the Secrets of those stacks, as STACK:NAME.
	ThenSecrets []string `json:"thenSecrets,omitempty"`
}

func (run *Run) bringsRecords() bool {
	writesRecords := run.Verb == VerbDeploy || run.Verb == VerbImport || run.Verb == VerbRebuild
	return writesRecords && !run.Refused
}

// HandsOver reports whether the run completed an export to CloudFormation.
func (run *Run) HandsOver() bool { return run.completed(VerbExport) }

// DeploysAll reports whether a run has finished a deploy of every resource.
func (run *Run) DeploysAll() bool { return run.completed(VerbDeploy) }

// EndsStack reports whether the run destroyed or exported the whole stack, so that earlier runs no longer apply.
func (run *Run) EndsStack() bool { return run.completed(VerbDestroy) || run.HandsOver() }
