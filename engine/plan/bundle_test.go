package plan

import (
	"bytes"
	"slices"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

func entryWith(t *testing.T, path string, items ...Item) Entry {
	t.Helper()
	p := &Plan{Schema: FormatVersion, Stack: record.StackID{Name: path}, Verb: VerbDeploy, Items: items}
	var err error
	if p.Fingerprint, err = Fingerprint(p); err != nil {
		t.Fatal(err)
	}
	return Entry{Path: path, Plan: p}
}

func TestABundleIsRefusedOnceItsStacksAreChanged(t *testing.T) {
	logs := Item{ID: "Logs", Action: action.Create}
	b := Bundle{entryWith(t, "Data", logs), entryWith(t, "Api", logs)}
	text, err := EncodeBundle(b)
	if err != nil {
		t.Fatal(err)
	}
	if back, err := DecodeBundle(text); err != nil || back.Fingerprint() != b.Fingerprint() {
		t.Fatalf("read back: %v", err)
	}
	for name, other := range map[string]Bundle{"swapped": {b[1], b[0]}, "one left out": b[:1]} {
		edited, _ := EncodeBundle(other)
		edited = bytes.Replace(edited, []byte(other.Fingerprint()), []byte(b.Fingerprint()), 1)
		if _, err := DecodeBundle(edited); err == nil {
			t.Errorf("%s: it is read", name)
		}
	}
	if _, err := DecodeBundle(bytes.Replace(text, []byte(action.Create), []byte(action.Delete), 1)); err == nil {
		t.Error("an edited item is read")
	}
}

// S25
func TestMergedPlansKeepEqualNamesApart(t *testing.T) {
	table := Item{ID: "Table", Construct: "Dev/Data/Table/Resource", Action: action.Delete}
	reader := Item{ID: "Reader", Action: action.Update, DependsOn: []string{"Table"}}
	merged := Bundle{entryWith(t, "Dev/Data", table), entryWith(t, "Prod/Data", table, reader)}.Merged()
	if names := merged.Names(); names.Of("Dev/Data:Table") == names.Of("Prod/Data:Table") {
		t.Errorf("both tables are called %s", names.Of("Dev/Data:Table"))
	}
	if got := merged.Item("Prod/Data:Reader", 0).DependsOn; !slices.Equal(got, []string{"Prod/Data:Table"}) {
		t.Errorf("the reader depends on %v", got)
	}
}

func TestAnUnknownImportWaitsForNoResourceOfTheImporter(t *testing.T) {
	exporter := entryWith(t, "Data").Plan
	exporter.Outputs = []Output{{Name: "Arn", Export: "arn", Value: value.Wait("Table.Arn")}}
	answer, ok := Earlier{exporter}.Answer(resource.Scope{}, resource.Lookup{Kind: resource.LookupExport, Name: "arn"})
	if awaited := Awaited(answer.Value); !ok || !slices.Equal(awaited, []string{"Data:Table"}) || answer.Version != exporter.Fingerprint {
		t.Errorf("it waits for %v of plan %q", awaited, answer.Version)
	}
}

func TestAnImportIsCertainToChangeOnlyIfItsSourceGetsAnotherID(t *testing.T) {
	for name, c := range map[string]struct {
		source Item
		want   bool
	}{
		"a first create":                   {createOf("Table"), true},
		"a create of a deleted object":     {createOf("Table", func(it *Item) { it.Rev = 3 }), false},
		"a create in the place of another": {createOf("Table", deletingFirst("Old")), false},
		"a create of another resource":     {createOf("Queue"), false},
		"a replacement that creates first": {itemOf("Table", action.Replace, withOrder(CreateFirst)), true},
		"a replacement that deletes first": {itemOf("Table", action.Replace, withOrder(DeleteFirst)), false},
		"a blocked replacement":            {blockedOf("Table", withOrder(CreateFirst)), false},
		"an update":                        {updateOf("Table"), false},
	} {
		earlier := Earlier{entryWith(t, "Other", createOf("Table")).Plan, entryWith(t, "Data", c.source).Plan}
		if got := earlier.BringsNew("Data:Table"); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
