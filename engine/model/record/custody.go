package record

// Holder says who manages a stack.
type Holder int

// The holders of a stack. Ours means Reclaim, and includes a stack that was never deployed or was destroyed.
const (
	Ours       Holder = iota
	OnTrial           // an import has begun, and the CloudFormation stack still exists
	TrialEnded        // a destroy has left the stack to CloudFormation
	Exporting         // an export is neither finished nor cancelled
	HandedOver        // an export has finished
)

// Custody says whether Reclaim, CloudFormation or both manage a stack.
type Custody struct {
	Holder Holder
	run    *Run // see Trial and Export
}

// CustodyOf computes a stack's custody from its runs, which must be ordered oldest first.
func CustodyOf(runs []Run) (c Custody) {
	for i := range runs {
		c = c.after(&runs[i])
	}
	return c
}

// IsOnTrial reports whether both Reclaim and CloudFormation have the stack.
func (c Custody) IsOnTrial() bool { return c.Holder == OnTrial }

// IsLeftToCloudFormation reports whether only CloudFormation manages the stack, after an export or an ended trial.
func (c Custody) IsLeftToCloudFormation() bool {
	return c.Holder == HandedOver || c.Holder == TrialEnded
}

// Trial returns the run that began the stack's trial, or nil if it is not on trial.
func (c Custody) Trial() *Run { return c.runOf(OnTrial) }

// Export returns the last run of an unfinished export, or nil.
func (c Custody) Export() *Run { return c.runOf(Exporting) }

func (c Custody) runOf(h Holder) *Run {
	if c.Holder != h {
		return nil
	}
	return c.run
}

func (c Custody) after(run *Run) Custody {
	isOfExport := run.Basis.CFNExport != nil && !run.Refused
	switch {
	case run.Refused && c.IsLeftToCloudFormation(): // A refused run has recorded nothing, even if it is an import.
		return c
	case c.Holder == Exporting && !isOfExport: // Only finishing or cancelling the export decides who has each resource.
		return c
	case run.BeginsTrial():
		return Custody{OnTrial, run}
	case run.HandsOver():
		return Custody{Holder: HandedOver}
	case isOfExport && !run.completed(run.Verb):
		return Custody{Exporting, run}
	case c.IsOnTrial() && run.completed(VerbDestroy):
		return Custody{Holder: TrialEnded}
	case c.IsOnTrial() && run.completed(VerbLetGo), c.Holder == Exporting, c.IsLeftToCloudFormation() && run.bringsRecords():
		return Custody{Holder: Ours}
	}
	return c
}
