package record

// Holder says who manages a stack.
type Holder int

// A stack that was never deployed, or was destroyed, is Ours too.
const (
	Ours       Holder = iota
	OnTrial           // an import has begun, and CloudFormation has not let go yet
	TrialEnded        // a destroy has left the stack to CloudFormation
	Exporting         // an export is neither finished nor cancelled
	HandedOver        // an export has finished
)

// Custody is who has a stack, by its runs.
type Custody struct {
	Holder Holder
	run    *Execution // see Trial and Export
}

// CustodyOf goes through a stack's runs once.
func CustodyOf(runs []Execution) (c Custody) {
	for i := range runs {
		c = c.after(&runs[i])
	}
	return c
}

// IsOnTrial reports whether both Reclaim and CloudFormation have the stack.
func (c Custody) IsOnTrial() bool { return c.Holder == OnTrial }

// IsLeftToCloudFormation reports whether an export or the end of a trial has made the stack CloudFormation's alone.
func (c Custody) IsLeftToCloudFormation() bool {
	return c.Holder == HandedOver || c.Holder == TrialEnded
}

// Trial returns the run that began the stack's trial, or nil if it is not on trial.
func (c Custody) Trial() *Execution { return c.runOf(OnTrial) }

// Export returns the last run of an unfinished export, or nil.
func (c Custody) Export() *Execution { return c.runOf(Exporting) }

func (c Custody) runOf(h Holder) *Execution {
	if c.Holder != h {
		return nil
	}
	return c.run
}

func (c Custody) after(e *Execution) Custody {
	isOfExport := e.Basis.CFNExport != nil && !e.Refused
	switch {
	case e.Refused && c.IsLeftToCloudFormation(): // Not even an import has recorded anything then.
		return c
	case c.Holder == Exporting && !isOfExport: // CloudFormation may have a part, and only the export or its cancelling settles that.
		return c
	case e.BeginsTrial():
		return Custody{OnTrial, e}
	case e.HandsOver():
		return Custody{Holder: HandedOver}
	case isOfExport && !e.completed(e.Verb):
		return Custody{Exporting, e}
	case c.IsOnTrial() && e.completed(VerbDestroy):
		return Custody{Holder: TrialEnded}
	case c.IsOnTrial() && e.completed(VerbLetGo), c.Holder == Exporting, c.IsLeftToCloudFormation() && e.bringsRecords():
		return Custody{Holder: Ours}
	}
	return c
}
