package record

// CFNExport is what the runs of one export to CloudFormation share (S82).
type CFNExport struct {
	// Name is used once. It begins the names of the export's change sets, and so proves that CloudFormation's stack is its own.
	Name string `json:"name"`
	Of   string `json:"of"` // the deploy whose source is exported
	// Gaps and Recreates have the logical IDs that the user has given consent for.
	Gaps      []string `json:"gaps,omitempty"`
	Recreates []string `json:"recreates,omitempty"`
	// Secrets names the parameters that each run must be given again.
	Secrets []string `json:"secrets,omitempty"`
	// Then has the stacks that the same command was to export after this one.
	Then []string `json:"then,omitempty"`
	// ThenSecrets names the Secrets of those stacks, as STACK:NAME.
	ThenSecrets []string `json:"thenSecrets,omitempty"`
}

func (e *Execution) bringsRecords() bool {
	writesRecords := e.Verb == VerbDeploy || e.Verb == VerbImport || e.Verb == VerbRebuild
	return writesRecords && !e.Refused
}

// HandsOver reports whether a run has finished an export.
func (e *Execution) HandsOver() bool { return e.completed(VerbExport) }

// DeploysAll reports whether a run has finished a deploy of every resource.
func (e *Execution) DeploysAll() bool { return e.completed(VerbDeploy) }

// endsStack reports whether the stack counts as never deployed after a run.
func (e *Execution) endsStack() bool { return e.completed(VerbDestroy) || e.HandsOver() }
