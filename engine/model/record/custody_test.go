package record

import (
	"strings"
	"testing"
	"time"
)

func TestWhoHasAStack(t *testing.T) {
	t.Parallel()
	for history, want := range map[string]Holder{
		"":                                    Ours,
		"deploy destroy":                      Ours,
		"import:failed":                       OnTrial,
		"import deploy let-go:failed":         OnTrial,
		"import let-go destroy":               Ours,
		"import destroy:failed":               OnTrial,
		"import destroy":                      TrialEnded,
		"import destroy deploy:refused":       TrialEnded,
		"import destroy import:refused":       TrialEnded,
		"import destroy import":               OnTrial,
		"deploy export:refused":               Ours,
		"deploy export:failed cancel:failed":  Exporting,
		"deploy export:failed import:refused": Exporting,
		"deploy export:failed recover":        Exporting,
		"deploy export:failed cancel":         Ours,
		"deploy export:failed export":         HandedOver,
		"deploy export import:refused":        HandedOver,
		"deploy export deploy:failed":         Ours,
	} {
		var runs []Run
		for run := range strings.FieldsSeq(history) {
			verb, trouble, _ := strings.Cut(run, ":")
			run := Run{Verb: verb, Ended: time.Unix(1, 0), Refused: trouble == "refused"}
			if trouble != "" {
				run.Exit = 1
			}
			if verb == VerbExport || verb == VerbCancel {
				run.Basis.CFNExport = &CFNExport{}
			}
			runs = append(runs, run)
		}
		got := CustodyOf(runs)
		if got.Holder != want || (got.Trial() != nil) != (want == OnTrial) || (got.Export() != nil) != (want == Exporting) {
			t.Errorf("%q: got %+v, want holder %d", history, got, want)
		}
	}
}
