package diff_test

import (
	"fmt"
	"slices"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// S85
func TestAWriteIsLostOnlyIfTheReadHadToChange(t *testing.T) {
	ignored := func(name, before, after string) scenario {
		return deployed(t, before).when(name).echoed().declares(after).writes("")
	}
	ignored("an edit", "Text: a", "Text: b").loses("Text")
	ignored("an addition", "", "Text: b").loses("Text")
	ignored("another case", "Config: {Value: a}", "Config: {Value: A}").loses()
	ignored("another case of a tag", "Tags: [{Key: k, Value: a}]", "Tags: [{Key: k, Value: A}]").loses("Tags[Key=k].Value")
	ignored("another order", "Command: [a, b]", "Command: [b, a]").loses()
	ignored("a new reference", "Text: a", "Text: "+reference).loses()
	ignored("a dropped reference", "Text: "+reference, "Text: a").loses()
	ignored("a create-only value", "Engine: a", "Engine: b").loses()
	ignored("a dropped value that may be the default", "Plain: a", "Plain: null").loses()
	ignored("a dropped value that is not the default", "Tier: pro", "Tier: null").loses("Tier")
	ignored("a dropped value without a default", "Description: a", "Description: null").loses("Description")
	ignored("a dropped member", "Members: [a]", "Members: null").loses(`Members["a"]`)
	ignored("a dropped tag", "Tags: [{Key: k}]", "Tags: null").loses("Tags[0]")

	s := deployed(t, "Text: a").echoed().declares("Text: b")
	s.when("the service rewrites the value").writes("Text: rewritten").loses()
	s.when("the run does not wait").writes("", notAwaited).loses()
	s.when("an outside value stays").reads("Text: theirs").writes("").loses("Text")
	s.when("a repeated write changes nothing").sending("Text: b").writes("").loses("Text")
	s.when("its first attempt was rewritten").sending("Text: b").reads("Text: rewritten").writes("").loses()
	s.when("another attempt's value stays").sending("Text: c").reads("Text: c").writes("").loses("Text")
	deployed(t, "").when("a default stays").reads("Text: default").echoed().declares("Text: b").writes("").loses("Text")
	deployed(t, "Text: a, Class: a").when("only one of two had to change").declares("Text: b, Class: A").
		writes("Text: b").loses()
	deployed(t, "").when("an addition is not awaited").declares("Text: b").writes("", notAwaited).loses()
}

// S29
func TestAWriteNeverHidesAnOutsideChange(t *testing.T) {
	deployed(t, "Words: [a]").when("a dropped list has an outside item").echoed().reads("Words: [a, theirs]").
		declares("Words: null").writes("Words: [theirs]").wants("outside Words")

	s := deployed(t, "Count: 1").echoed().reads("Text: theirs").declares("Count: 2")
	s.when("another param is written").writes("Count: 2").wants("outside Text")
	s.when("the run does not wait").writes("Count: 2", notAwaited).wants("outside Text")
	s.when("a list was set outside").reads("Words: [a]").writes("Count: 2").wants("outside Text, outside Words")
	s.when("the template adopts the value").declares("Text: theirs").writes("Count: 2").reads("Text: null").
		wants("write Text")
	s.when("the template overwrites it").declares("Text: ours").writes("Count: 2, Text: rewritten").wants("unverified Text")
	deployed(t, "Words: [a]").when("a drifted list is restored").echoed().reads("Words: [b]").writes("Words: [b, c]").
		wants("unverified Words")

	s = deployed(t, "Count: 1, Text: a").echoed().reads("Text: theirs").ignoring("Text").declares("Count: 2")
	s.when("an ignored value stays").writes("Count: 2").ignoring("Plain").wants("overwrite Text")

	s = deployed(t, "Count: 1, Config: {Port: 1, Public: true}").reads("Config: {Port: 1}").echoed().
		reads("Config: {Port: 1, Public: false}").ignoring("Config.Public").declares("Count: 2")
	s.when("an ignored value was reset to its default").writes("Count: 2").ignoring("Plain").
		wants("overwrite Config.Public")

	s = deployed(t, "Labels: {a: x}").reads("Labels: {a: x, b: theirs}").declares("Labels: {a: y}")
	s.when("no echo shows who added an entry").writes("Labels: {a: y, b: theirs}").sends("Labels: {a: y, b: theirs}")

	s = deployed(t, "Members: [a]").echoed().reads("Members: [a, theirs]").declares("Members: [b]")
	s.when("our write adds a default member").writes("Members: [b, theirs, default]").wants(`outside Members["theirs"]`)
}

// S29
func TestAnEchoHasOnlyWhatBothReadsHaveShown(t *testing.T) {
	unreadAfter := func(kind resource.GapKind) func(*diff.Write) {
		return func(w *diff.Write) { w.After.Gaps = map[value.Path]resource.Gap{"Text": {Kind: kind}} }
	}
	asksFor := func(param string) func(*diff.Write) {
		return func(w *diff.Write) { w.Asked = func(name string) bool { return name == param } }
	}
	s := deployed(t, "").reads("Text: default").echoed().declares("Count: 1")
	s.when("the second read is denied").writes("Count: 1, Text: null", unreadAfter(resource.GapDenied)).
		reads("Text: default").wants("")
	s.when("it cannot be decoded").writes("Count: 1, Text: null", unreadAfter(resource.GapUndecodable)).
		reads("Text: default").wants("")

	s = deployed(t, "").declares("Count: 1")
	s.when("neither read asks").writes("Count: 1", asksFor("Count")).reads("Text: default").wants("")
	s.when("both reads ask").writes("Count: 1", asksFor("Text")).reads("Text: theirs").wants("outside Text")
	s.when("a read has the value unasked").writes("Count: 1, Text: default", asksFor("Count")).reads("Text: theirs").
		wants("outside Text")
	s.when("the run does not wait").writes("Count: 1", notAwaited).reads("Text: default").wants("")
	deployed(t, "Plain: a").when("the first read is denied").cannotRead("Plain", resource.GapDenied).
		writes("Plain: theirs").
		wants("write Plain")
	deployed(t, "Plain: a").when("an edit is not awaited").echoed().declares("Plain: b").writes("", notAwaited).
		wants("write Plain")
	deployed(t, "Plain: a").when("an edit was only recorded").echoed().declares("Plain: b").reads("Plain: b").
		writes("", notAwaited).reads("Plain: a").wants("write Plain")

	s = deployed(t, "Config: {Port: 1, Value: a}").echoed().declares("Config: {Port: 1}").writes("")
	s.when("a dropped value is reset later").reads("Config: {Port: 1, Value: default}").wants("")

	s = deployed(t, "Text: a").echoed().with(justWritten)
	s.when("the old value reappears").declares("Text: b").writes("Text: b").reads("Text: a").isStale("Text")
	s.when("the write changed nothing").declares("Text: A").writes("").isStale()
	s.when("we did not write the value").writes("Count: 1").reads("Count: null").isStale()
	deployed(t, "Text: a").when("there is no echo").with(justWritten).isStale()

	s.when("the store has no key").equal(diff.KeepsEcho(schema, value.Sealer{}), false)
	s.when("the type is local").equal(diff.KeepsEcho(&resource.Schema{Local: true}, fakes.Sealer()), false)
}

// withWitness returns an object whose unreadable Code, and whose Variables, determine another param or an output.
func withWitness(t *testing.T, name string) scenario {
	return deployed(t, "Code: v1, Count: 1").reads("Code: null").withSchema(func(s *resource.Schema) {
		s.Witness = resource.Witness{Name: name, Sources: []string{"Code", "Variables"}}
		s.Outputs = []resource.Output{{Name: "Arn"}, {Name: "Version", Follows: []value.Path{"Code", "Count"}}}
	})
}

func promising(witness string) func(*diff.Write) {
	return func(w *diff.Write) { w.Promised = value.Of(witness) }
}

// S84
func TestAChangedWitnessShowsDriftOfUnreadableCode(t *testing.T) {
	s := withWitness(t, "Plain").reads("Plain: h1")
	s.when("there is no echo").wants("unverified Code")
	s.when("the code is a secret").declares("Code: 'secret:v1'").reads("Plain: derived-text").hides("derived-text")
	s.when("the code refers to a secret").declares("Code: " + reference).reads("Plain: derived-text").hides("derived-text")
	s = s.echoed()
	s.when("the witness is unchanged").wants("unverified Code")
	s.when("the witness is missing").reads("Plain: null").wants("unverified Code")
	s.when("the template sets the witness").declares("Plain: h2").wants("write Plain, unverified Code")
	s.when("the template has no code").declares("Code: null").recorded("Code: null").reads("Plain: h9").
		wants("outside Plain")
	s.when("the read is from before our write").declares("Code: v2").writes("Plain: h2").reads("Plain: h1").
		with(justWritten).
		wants("unverified Code").isStale("Plain")
	s = s.reads("Plain: h9")
	s.when("the witness has changed").wants("overwrite Code")
	s.when("another value is edited").declares("Count: 2").wants("write Count, overwrite Code")
	s.when("a second source is unchanged").declares("Variables: {a: x}").recorded("Variables: {a: x}").
		reads("Variables: {a: x}").
		wants("overwrite Code")
	s.when("a second source is edited").declares("Variables: {a: x}").wants("unverified Code, overwrite Variables.a")
	s.when("the read repeats the source").reads("Code: v1").wants("overwrite Code")
	s.when("the source is denied").cannotRead("Code", resource.GapDenied).wants("blocked Code")
	s.when("our unfinished write explains it").sending("Code: v2").wants("write Code")
	s.when("the record is incomplete").with(func(in *diff.Input) { in.Deployed = false }).wants("unverified Code")
	s = s.ignoring("Code")
	s.when("the code is ignored").wants("unverified Code").sends("Count: 1")
	s.when("ignored code is edited").declares("Code: v2").wants("overwrite Code").sends("Code: v2, Count: 1")
	s.when("every update needs the code").withSchema(func(s *resource.Schema) { s.Param("Code").Required = true }).
		sends("Code: v1, Count: 1")
}

func TestOnlyAnEditOfAWitnessMayLeaveItsValueUnchanged(t *testing.T) {
	s := withWitness(t, "Plain").declares("Plain: a").recorded("Plain: a").reads("Plain: a").echoed()
	s.when("an edit has the same result").declares("Plain: b").writes("").loses()
	s.when("the write was to undo drift").reads("Plain: theirs").writes("").loses("Plain")
}

func versions(recorded, live string) func(*diff.Input) {
	return func(in *diff.Input) {
		in.Output = merged(nil, "Version: "+recorded)
		in.Observed.Output = merged(nil, "Version: "+live)
	}
}

// S84
func TestAnOutputCanBeTheWitness(t *testing.T) {
	s := withWitness(t, "Version").with(versions("1", "1")).echoed()
	s.when("it is unchanged").wants("unverified Code")
	s.when("it has changed").with(versions("1", "2")).wants("overwrite Code")
	s.when("it is not recorded").with(versions("null", "2")).wants("unverified Code")
	s.when("it is not returned").with(versions("1", "null")).wants("unverified Code")
	s.when("this run has created the object").with(versions("1", "2")).with(justCreated).wants("unverified Code")
	s.when("our write was not awaited").declares("Code: v2").writes("", notAwaited).with(versions("1", "2")).
		wants("unverified Code")
	s.when("ignored code has no stand-in").ignoring("Code").sends("Code: v1, Count: 1")

	lags := func(s scenario, want string) {
		t.Helper()
		s.equal(fmt.Sprint(s.write.UnmovedOutputs()), want)
	}
	nextVersion := func(w *diff.Write) { w.After.Output = merged(nil, "Version: 2") }
	lags(s.when("new code has the old version").declares("Code: v2").writes(""), "[Version]")
	lags(s.when("new code has a new version").declares("Code: v2").writes("", nextVersion), "[]")
	lags(s.when("the code was sent again").writes("", promising("2")), "[Version]")
	lags(s.when("a readable value was written").declares("Count: 2, Legacy: a").writes("Count: 2"), "[]")
	s.when("the old version reappears").declares("Code: v2").writes("", nextVersion).with(justWritten).isStale("Version")
}

// S84, S85
func TestCodeIsDeployedOnlyIfItsWitnessFollows(t *testing.T) {
	start := withWitness(t, "Plain").reads("Plain: h1").echoed()
	s := start.declares("Code: v2, Count: 2")
	s.when("the witness follows").writes("Count: 2, Plain: h2", promising("h2")).loses().wants("unverified Code")
	s.when("the witness stays").writes("Count: 2", promising("h2")).loses("Code")
	s.when("the code has the same hash").writes("Count: 2", promising("h1")).loses()
	s.when("no hash is promised").writes("Count: 2").loses()
	s.when("the service rewrites the witness").writes("Count: 2, Plain: other", promising("h2")).loses()
	s.when("no read has the witness").reads("Plain: null").writes("Count: 2", promising("h2")).loses()
	s.when("an unawaited write is undone").writes("Count: 2", promising("h2"), notAwaited).wants("overwrite Code")

	s = start.reads("Plain: h9")
	s.when("outside code is overwritten").writes("Plain: h2").wants("unverified Code")
	s.when("that write is ignored").writes("", promising("h1")).loses("Code").wants("overwrite Code")
	s = s.ignoring("Code").declares("Count: 2")
	s.when("outside code stays").writes("Count: 2").ignoring("Text").wants("overwrite Code")
	s.when("the update resends our code").writes("Count: 2, Plain: h2", promising("h2")).ignoring("Text").
		wants("unverified Code")
}

func TestAComputedHashProvesItsCode(t *testing.T) {
	s := withWitness(t, "Plain").
		withSchema(func(s *resource.Schema) { s.Derived = map[string][]string{"Plain": {"Code"}} }).
		declares("Plain: h1").recorded("Plain: h1").reads("Plain: h1").echoed()
	s.when("the hash matches").wants("")
	s.when("the hash differs").reads("Plain: h9").wants("overwrite Plain, unverified Code")
	s.when("another value is unreadable").declares("Seed: a").recorded("Seed: a").wants("unverified Seed")
	s.when("the same code has a new location").declares("Code: v2").wants("write Code")
	s.when("the hash is ignored").reads("Plain: h9").ignoring("Plain").sends("Plain: h1, Count: 1")
}

// S29. For example, DynamoDB shows the default recovery period only while point-in-time recovery is on.
func TestADefaultThatAKilledWriteRevealedIsNoOutsideChange(t *testing.T) {
	overwrites := func(s scenario) bool {
		next := s.writes("").declares("Logging: {Enabled: false}")
		return slices.ContainsFunc(next.fields(), diff.Field.OverwritesByEdit)
	}
	const enabled = "Logging: {Enabled: true}"
	s := deployed(t, "Logging: {Enabled: false}").echoed().declares(enabled).sending(enabled)
	s.when("a member has its default").equal(overwrites(s.reads("Logging: {Enabled: true, Public: false}")), false)
	s.when("it has another value").equal(overwrites(s.reads("Logging: {Enabled: true, Public: true}")), true)
}

// S29
func TestOnlyAValueThatAnUpdateCanSendAgainCountsAsVanished(t *testing.T) {
	lacks := func(s scenario, paths ...value.Path) {
		t.Helper()
		s.equal(fmt.Sprint(s.write.Vanished()), fmt.Sprint(paths))
	}
	isDenied := func(w *diff.Write) { w.After.Gaps = map[value.Path]resource.Gap{"Class": {Kind: resource.GapDenied}} }
	s := deployed(t, "Text: a, Class: a, Engine: a").echoed().declares("Text: b")
	lacks(s.when("the update has cleared another value").writes("Text: b, Class: null"), "Class")
	lacks(s.when("the service has moved that value").writes("Text: b, Class: moved"))
	lacks(s.when("the last read of that value is denied").writes("Text: b, Class: null", isDenied))
	lacks(s.when("the value is create-only").writes("Text: b, Engine: null"))
}

// S17
func TestAnUpdateMayLeaveOutOnlyWhatNobodyButTheServiceHasSet(t *testing.T) {
	mayLeaveOut := func(s scenario, path value.Path, want bool) {
		t.Helper()
		s.equal(diff.IsSetOnlyByService(s.in, s.fields(), path), want)
	}
	s := deployed(t, "Text: a").reads("Count: 3, Labels: {a: b}, Engine: a").echoed()
	mayLeaveOut(s.when("the service has filled it in"), "Count", true)
	mayLeaveOut(s.when("somebody has changed it").reads("Count: 4"), "Count", false)
	mayLeaveOut(s.when("that change is accepted").reads("Count: 4").accepted(), "Count", false)
	mayLeaveOut(s.when("the service has filled in a create-only value"), "Engine", true)
	mayLeaveOut(s.when("another system manages that value").ignoring("Engine"), "Engine", false)

	resent := []diff.Field{{Path: "Labels.a", Keep: true}}
	s.when("a write must resend one of its entries").equal(diff.IsSetOnlyByService(s.in, resent, "Labels"), false)
}
