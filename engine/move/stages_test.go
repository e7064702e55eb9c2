package move_test

import (
	"maps"
	"slices"
	"testing"

	"reclaim/engine/model/names"
	"reclaim/engine/move"
	"reclaim/engine/support/invariant"
)

// The CDK names an event source after its queue's whole path, so both its logical ID and its path differ in each stage.
func TestAnEntryThatIsSavedInOneStageNamesTheSameResourceInAnother(t *testing.T) {
	dev := move.Stage{Path: "Dev", Stacks: []string{"Dev/Data", "Dev/Api"}}
	const id, path = "WorkerSqsEventSourceDevDataJobs1A2B3C4D5E6F7A8B", "Worker/SqsEventSource:DevDataJobs1A2B3C4D"
	entry := move.Pair{Old: dev.NameInEvery("Dev/Data", id, path), New: dev.NameInEvery("Dev/Api", id, path)}.String()
	request := invariant.Must(move.ParseRequest(nil, []string{entry}))

	inProd := move.InStageOf("Prod", request.Pairs)[0].Old
	const source = "WorkerSqsEventSourceProdDataJobs9F8E7D6C11111111"
	prod := names.New(maps.All(map[string]string{
		"Jobs": "Prod/Data/Jobs",
		source: "Prod/Data/Worker/SqsEventSource:ProdDataJobs9F8E7D6C/Resource",
		"WorkerSqsEventSourceProdDataMail9F8E7D6C22222222": "Prod/Data/Worker/SqsEventSource:ProdDataMail9F8E7D6C/Resource",
	}))
	if found := prod.LookupStem(inProd.Resource); inProd.Stack != "Prod/Data" || !inProd.IsStem || !slices.Equal(found, []string{source}) {
		t.Errorf("%s is %+v in Prod, and finds %v", entry, inProd, found)
	}
	if outside := move.InStageOf("", request.Pairs); len(outside) > 0 {
		t.Errorf("a stack without a stage gets %v", outside)
	}
}
