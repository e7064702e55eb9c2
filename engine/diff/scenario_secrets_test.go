package diff_test

import (
	"fmt"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// S32
func TestNoPlanOrEchoStoresAPossibleSecret(t *testing.T) {
	const secret = "hunter2"
	deployed(t, "Password: 'secret:hunter2'").when("the schema marks a param").echoed().hides(secret)
	found(t, "Secrets: {hunter2: a}").when("the schema marks a map").hides(secret)
	s := found(t, "Logins: [{User: ann, Pin: hunter2}]").when("the schema marks a member").hides(secret).shows("ann")
	s.when("the list is compared as a whole").declares("Logins: []").hides(secret).shows("ann")
	s.when("an item has another shape").declares("Logins: []").reads("Logins: [hunter2]").hides(secret)
	deployed(t, "Plain: 'secret:hunter2'").when("a secret is replaced").declares("Plain: a").hides(secret)
	deployed(t, "Plain: a").when("a secret was being sent").sending("Plain: 'secret:hunter2'").reads("Plain: hunter2").
		hides(secret)
	deployed(t, "Plain: a").when("a reference was being sent").sending("Plain: " + reference).reads("Plain: hunter2").
		hides(secret)

	moved := func(name, sent, read string) {
		t.Helper()
		deployed(t, sent).when(name).reads(read).hides(secret).echoed().hides(secret)
	}
	moved("an unknown member has it", "Config: {Value: 'secret:hunter2'}", "Config: {New: hunter2}")
	moved("a renamed item has it", "Indexes: [{Name: a, Source: 'secret:hunter2'}]",
		"Indexes: [{Name: b, Source: hunter2}]")
	moved("another position has it", "Steps: [{Value: 'secret:hunter2'}, {Value: a}]",
		"Steps: [{Value: a}, {Value: hunter2}]")
	deployed(t, "Steps: [{Value: 'secret:hunter2'}, {Env: {a: x}}]").when("another position has it as a key").
		reads("Steps: [{Value: a}, {Env: {a: x, hunter2: x}}]").hides(secret)
	moved("another member resembles it", "Members: ['secret:hunter2']", "Members: [hunter22]")

	const pin = "73519046"
	deployed(t, "Count: 'secret:1'").when("a secret is a number").reads("Count: " + pin).echoed().hides(pin)
	deployed(t, "").when("a sensitive member is a number").reads("Logins: [{Pin: " + pin + "}]").echoed().hides(pin)
}

// S32
func TestAVariableThatWasSetOutsideIsHidden(t *testing.T) {
	deployed(t, "Variables: {a: ours}").when("a map has it").reads("Variables: {a: ours, b: theirs}").hides("theirs").
		shows("ours")
	deployed(t, "Document: {a: ours}").when("a document has it").reads("Document: {a: ours, b: theirs}").hides("theirs")
	deployed(t, "Targets: [{Name: a, Value: ours}, {Port: 1}]").when("a list of pairs has it").
		reads("Targets: [{Name: b, Value: theirs}, {Name: a, Value: edited}]").hides("theirs").shows("edited")
	deployed(t, "Targets: []").when("the item is no pair").reads("Targets: [{Value: theirs}]").shows("theirs")
	deployed(t, "Targets: []").when("only the name is set").reads("Targets: [{Name: theirs}]").shows("theirs")
	deployed(t, "JSON: {}").when("the document is native").reads("JSON: {a: theirs}").shows("theirs")
}

// S32
func TestASecretIsComparedByItsHash(t *testing.T) {
	fromRecord := func(in *diff.Input) { in.Desired = in.Recorded }
	s := deployed(t, "Plain: 'secret:a'")
	s.when("it is unchanged").with(fromRecord).wants("")
	s.when("it has drifted").with(fromRecord).reads("Plain: b").wants("write Plain")
	s.when("the store has no key").with(withoutKey).wants("unverified Plain")
	s.when("it is dropped without the key").with(withoutKey).cannotRead("Plain", resource.GapWriteOnly).
		declares("Plain: null").wants("write Plain")
	found(t, "Plain: a").when("it is imported without the key").declares("Plain: 'secret:a'").with(withoutKey).
		wants("unverified Plain")
	deployed(t, "Class: 'secret:a'").when("its case may differ").with(fromRecord).reads("Class: A").
		wants("unverified Class")
	deployed(t, "JSON: 'secret:{}'").when("its spaces may differ").with(fromRecord).reads("JSON: '{ }'").
		wants("unverified JSON")
	deployed(t, "Words: 'secret:a'").when("its order may differ").with(fromRecord).reads("Words: [a, b]").
		wants("unverified Words")

	in := deployed(t, "Members: ['secret:ours'], Plain: 'secret:a'").reads("Members: [ours, theirs]").in
	recognized := diff.RecognizeMembers(in.Recorded, in.Observed.Params, in.Sealer)
	s.when("a secret member is removed").equal(recognized["Members"].Items()[0].Reveal(), "ours").
		equal(recognized["Plain"].HasHash(), true)
}

// S32
func TestEveryReferenceMasksTheRead(t *testing.T) {
	const (
		secret = "hunter2"
		first  = "'{{resolve:secretsmanager:db}}'"
		second = "'{{resolve:secretsmanager:mail}}'"
	)
	awaitingSecond := func(in *diff.Input) {
		in.Desired = value.OfMap(in.Desired).Rewrite(func(v value.Value) value.Value {
			if v.Equal(parse(second)) {
				return value.OfParts(value.Part{Text: "{{resolve:secretsmanager:"}, value.Part{Waits: []string{"Mail"}})
			}
			return v
		}).Fields()
	}
	for name, format := range map[string]string{
		"a map":                     "Variables: {a: %s, b: %s}",
		"a document":                "JSON: {a: %s, b: [%s]}",
		"a list beside a reference": "Config: {Value: %s, Command: [run, %s]}",
		"a list item":               "Items: [{Name: a, Value: %s}, {Name: b, Value: %s}]",
		"a keyed list":              "Indexes: [{Name: a, Value: %s}, {Name: b, Value: %s}]",
	} {
		withSecond := fmt.Sprintf(format, first, second)
		live := fmt.Sprintf(format, "swordfish", secret)
		s := deployed(t, fmt.Sprintf(format, first, "plain")).reads(live)
		s.when(name + " has it in the template").declares(withSecond).hides(secret).hides("swordfish")
		s.when(name + " has it in an unfinished write").sending(withSecond).hides(secret)
		s.when(name + " awaits it").declares(withSecond).with(awaitingSecond).hides(secret)
		found(t, live).when(name + " awaits it without a record").declares(fmt.Sprintf(format, "plain", second)).
			with(awaitingSecond).hides(secret)
	}

	deployed(t, "Variables: {a: "+first+", c: old}").when("a neighbour is edited").
		declares("Variables: {a: " + first + ", b: " + second + ", c: new}").
		reads("Variables: {a: swordfish, b: hunter2, c: typed}").hides(secret).shows("typed")
	found(t, "Variables: {a: typed}").when("an unknown value is no reference").declares("Variables: {a: later}").
		shows("typed")
}
