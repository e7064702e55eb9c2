package diff_test

import (
	"fmt"
	"slices"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
)

// keeping leaves outside changes alone, except at some paths.
func (s scenario) keeping(except ...value.Path) scenario {
	s.in.Keep = &diff.Keep{By: "drift: keep", Except: except, GetsNewValue: func(diff.Field) bool { return false }}
	return s
}

// leaves checks the params that the object has after an update.
func (s scenario) leaves(params string) scenario {
	s.t.Helper()
	left := diff.WithKeptDrift(s.in.Desired, s.fields())
	return s.equal(fmt.Sprint(value.OfMap(left).Plain()), fmt.Sprint(parse("{"+params+"}").Plain()))
}

// S66
func TestADifferenceIsKeptOnlyIfSomebodyElseHasCausedIt(t *testing.T) {
	s := deployed(t, "Plain: a").reads("Plain: x").keeping()
	s.when("the template is unchanged").leaves("Plain: x")
	s.when("the plan has shown the write").keeping("Plain").leaves("Plain: a")
	s.when("our create has stored another value").with(justCreated).leaves("Plain: a")
	s.when("nothing was deployed yet").with(func(in *diff.Input) { in.Deployed = false }).leaves("Plain: a")
	s.when("our write is unfinished").sending("Plain: x").leaves("Plain: a")
	s.when("no read has confirmed our write").with(func(in *diff.Input) { in.Unconfirmed = []value.Path{"Plain"} }).
		leaves("Plain: a")

	s = s.when("the value is not known yet").declares("Plain: later")
	s.equal(s.fields()[0].MayBeKept(), true)
}

// S32
func TestOnlyAChangedVariableMayBeASecret(t *testing.T) {
	for _, c := range []struct {
		why, deployed, live string
		mayBeSecret         bool
	}{
		{"it is an entry of a map", "Variables: {A: a}", "Variables: {A: filled-in}", true},
		{"the registry types its map as JSON", "Document: {A: a}", "Document: {A: filled-in}", true},
		{"its member is named Value", "Settings: {Name: a, Value: b}", "Settings: {Name: a, Value: filled-in}", true},
		{"it is inside a list", "Items: [{Name: a, Value: b}]", "Items: [{Name: a, Value: filled-in}]", true},
		{"it is short", "Variables: {A: a}", "Variables: {A: debug}", false},
		{"only its neighbour has changed", "Items: [{Port: 1, Value: placeholder}]", "Items: [{Port: 2, Value: placeholder}]", false},
		{"it is a plain property", "Plain: a", "Plain: filled-in", false},
		{"it is a tag", "Tags: [{Key: a, Value: b}]", "Tags: [{Key: a, Value: filled-in}]", false},
		{"it is in a document", "Document: {Rule: {A: a}}", "Document: {Rule: {A: filled-in}}", false},
	} {
		s := deployed(t, c.deployed).echoed().reads(c.live).keeping().when(c.why)
		s.equal(slices.ContainsFunc(s.fields(), diff.Field.IsKept), true)
		s.equal(slices.ContainsFunc(s.fields(), func(f diff.Field) bool { return f.MayBeSecret }), c.mayBeSecret)
	}
}

func TestAnUpdateSendsKeptValuesInAValidForm(t *testing.T) {
	s := deployed(t, "Settings: {Name: a, Port: 1}").reads("Settings: null").keeping()
	s.when("an object was removed").leaves("")
	s.when("one of its members is edited").declares("Settings: {Name: a, Port: 2}").leaves("Settings: {Name: a, Port: 2}")

	s = deployed(t, "Variables: {A: a, B: b}").reads("Variables: null").keeping()
	s.when("one entry of a removed map is edited").declares("Variables: {A: a, B: c}").leaves("Variables: {B: c}")

	s = deployed(t, "Engine: a").echoed().reads("Engine: x").keeping()
	s.when("no update can send the value").leaves("Engine: a")

	const withSecret = "Command: [a, " + reference + "]"
	s = deployed(t, withSecret).reads("Command: null").keeping()
	s.when("a removed list refers to a secret").leaves("").sends(withSecret)

	s = deployed(t, "Indexes: [{Name: a, Port: 1}, {Name: b, Port: 1}], Plain: a, Number: 1").keeping().
		reads("Indexes: [{Name: b, Port: 2}], Plain: null").when("one item was removed, and one was changed")
	s.leaves("Indexes: [{Name: b, Port: 2}], Number: 1")
	recorded := diff.WithoutRemovedItems(s.in.Recorded, s.fields())
	s.equal(value.Equal(value.OfMap(recorded), parse("{Indexes: [{Name: b, Port: 1}], Plain: a, Number: 1}")), true)
}

func TestAPlanSaysWhenAnEditOverwritesAnOutsideChange(t *testing.T) {
	says := func(s scenario, want bool) {
		t.Helper()
		s.equal(slices.ContainsFunc(s.fields(), diff.Field.OverwritesByEdit), want)
	}
	s := deployed(t, "Plain: a").declares("Plain: b")
	says(s.when("the live value is the deployed one"), false)
	s = s.reads("Plain: x")
	says(s.when("it is another"), true)
	says(s.when("it may be a default").recorded("Plain: null"), false)
	says(s.when("it may be our unfinished write").sending("Plain: x"), false)
	says(s.when("our create has stored it").with(justCreated), false)
	says(s.when("nothing was deployed yet").with(func(in *diff.Input) { in.Deployed = false }), false)
}

// S66
func TestAnUpdateRepeatsAnIgnoredValueOnlyIfItCan(t *testing.T) {
	deployed(t, "Plain: a").ignoring("Plain").reads("Plain: x").when("the value is ordinary").sends("Plain: x")
	deployed(t, "Engine: a").ignoring("Engine").reads("Engine: x").when("the value is create-only").sends("Engine: a")
	deployed(t, "Plain: "+reference).ignoring("Plain").reads("Plain: masked").when("the read hides a secret").
		sends("Plain: " + reference)
}
