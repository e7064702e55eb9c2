package diff_test

import (
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

const reference = "'{{resolve:secretsmanager:db}}'"

// S28
func TestOnlyARealEditOfACreateOnlyValueReplaces(t *testing.T) {
	s := deployed(t, "Seed: a").reads("Seed: null")
	s.when("the value is edited").declares("Seed: b").wants("replace Seed")
	s.when("the value is not known yet").declares("Seed: later").wants("await Seed")
	s.when("a name becomes its ARN").declares("Seed: 'arn:a'").wants("unverified Seed")
	s.when("an ARN becomes its name").recorded("Seed: 'arn:a'").wants("unverified Seed")
	s.when("a name becomes another ARN").declares("Seed: 'arn:b'").wants("replace Seed")
	s.when("a name becomes a URL").declares("Seed: 'https://x/a'").wants("replace Seed")
	s.when("only an unfinished update differs").sending("Seed: b").wants("unverified Seed")
	s.when("only the record differs").sending("Seed: b").declares("Seed: b").wants("unverified Seed")
	s.when("both differ").sending("").declares("Seed: b").wants("replace Seed")
	s.when("an unfinished update lacks a dropped value").sending("Seed: null").declares("Seed: null").wants("replace Seed")
	s.when("a value that would stay is edited").withSchema(func(s *resource.Schema) { s.Param("Seed").Stays = true }).
		declares("Seed: b").wants("replace Seed")

	defaults := func(s *resource.Schema) { s.Param("Seed").Default = value.Of("a") }
	s.when("a default is dropped").withSchema(defaults).declares("Seed: null").wants("unverified Seed")
	s.when("a default is added").withSchema(defaults).recorded("Seed: null").wants("unverified Seed")

	deployed(t, "Text: a").when("an update can send the ARN").declares("Text: 'arn:a'").wants("write Text")
	deployed(t, "Text: a").when("another param is the name").declares("Text: null").
		withSchema(func(s *resource.Schema) { s.Name = &resource.NameRule{Param: "Plain"} }).wants("write Text")
	deployed(t, "Plain: a").when("only the key ignores case").reads("Plain: A").
		withSchema(func(s *resource.Schema) { s.FoldKey = true }).wants("write Plain")
}

// S27, S86
func TestAnEditIsSkippedOnlyIfTheReadProvesIt(t *testing.T) {
	failed := func(in *diff.Input) { in.Observed.Failed = true }
	s := deployed(t, "Plain: a").declares("Plain: b").reads("Plain: b")
	s.when("the read has the value").with(justWritten).wants("").isStale()
	s.when("the object has failed by itself").with(failed).wants("")
	s = s.sending("Plain: b")
	s.when("an unfinished update was applied").with(justWritten).wants("").isStale()
	s.when("that update has failed").with(failed).wants("write Plain")
	s.when("the calls complete a create").with(failed).with(justCreated).wants("")
	s.when("a create-only value is now declared").with(failed).declares("Engine: a").reads("Engine: a").wants("write Plain")

	s = deployed(t, "Plain: a").echoed().sending("Plain: b")
	s.when("a reverted update may still appear").with(justWritten).isStale("Plain")
	s.when("it can no longer appear").isStale()
	s.when("it has appeared").reads("Plain: b").wants("write Plain")
	s.when("the update is of another value").sending("Text: a").reads("Plain: b").wants("overwrite Plain")

	inDoubt := func(in *diff.Input) { in.SecretsInDoubt = []string{"Plain", "Engine", "Text"} }
	s = deployed(t, "Text: a, Plain: "+reference+", Engine: "+reference).reads("Text: A")
	s.when("secrets are deployed").wants("unverified Engine, unverified Plain")
	s.when("new secrets may not have arrived").with(inDoubt).wants("unverified Engine, write Plain")
}

// S29
func TestTheFirstReadOfANewObjectIsItsEcho(t *testing.T) {
	s := deployed(t, "Text: a, Plain: a").with(justCreated)
	s.when("the service has rewritten a value").reads("Plain: b").wants("unverified Plain")
	s.when("the registry's value is missing").reads("Text: null").wants("unverified Text")
	s.when("a native value is missing").reads("Plain: null").wants("write Plain")

	s = deployed(t, "Plain: a").reads("Plain: b").echoed()
	s.when("the echo has the rewritten value").wants("unverified Plain")
	s.when("the record is incomplete").with(func(in *diff.Input) { in.Deployed = false }).wants("write Plain")
	s.when("the echo has another key").
		with(func(in *diff.Input) { in.Echo = &record.Echo{Key: "other", Shown: in.Echo.Shown} }).
		wants("write Plain")
	deployed(t, "Text: a, Engine: a").when("an earlier run made the object").reads("Text: b, Engine: b").
		with(func(in *diff.Input) { in.Own = diff.OwnsImmutable }).wants("write Text, unverified Engine")
	found(t, "Text: a").when("an import finds the ARN").reads("Text: 'arn:a'").wants("")
}

// S30
func TestAnUnreadableValueIsComparedWithTheRecord(t *testing.T) {
	s := deployed(t, "Code: a, Token: a, Password: a")
	s.when("the read has every value").wants("")
	s.when("the read has none").reads("Code: null, Token: null, Password: null").
		wants("unverified Token, unverified Code, write Password")
	s = deployed(t, "Config: {Env: {a: b}}").withSchema(func(s *resource.Schema) { s.Param("Config").WriteOnly = true })
	s.when("a write-only object is returned in part").reads("Config: {Env: {}}").wants("unverified Config.Env.a")

	s = deployed(t, "Plain: a").cannotRead("Plain", resource.GapDenied)
	s.when("a denied value is unedited").wants("blocked Plain").equal(s.fields()[0].Edited, false)
	s.when("a denied value is edited").equal(s.declares("Plain: b").fields()[0].Edited, true)
}

// S31
func TestADroppedValueIsRemovedUnlessItWasEmpty(t *testing.T) {
	drop := func(name, before, after string) scenario { return deployed(t, before).when(name).declares(after) }
	drop("an empty entry", "Labels: {a: '', b: x}", "Labels: {b: x}").wants("write Labels.a")
	drop("an empty string", "Text: ''", "Text: null").wants("")
	drop("an empty map", "Config: {Env: {}, Port: 1}", "Config: {Port: 1}").wants("")
	drop("an empty param", "Config: {}", "Config: null").wants("")
	drop("an empty member that is a switch", "Config: {Block: {}, Port: 1}", "Config: {Port: 1}").
		wants("write Config.Block")
	drop("a param with that switch", "Config: {Block: {}}", "Config: null").wants("write Config")
	drop("a map", "Variables: {a: x}", "Variables: null").wants("write Variables")
	drop("a map with an outside entry", "Variables: {a: x}", "Variables: null").reads("Variables: {a: x, b: y}").
		wants("write Variables.a, outside Variables.b").sends("Variables: {b: y}")
	drop("a create-only map with an outside entry", "Network: {Env: {a: x}}", "Network: null").
		reads("Network: {Env: {a: x, b: y}}").wants("replace Network")
}

// S29
func TestOnlyWhatTheServiceCannotHaveSetIsAnOutsideChange(t *testing.T) {
	s := deployed(t, "")
	s.when("a list has items").reads("Layers: [a]").wants("outside Layers")
	s.when("a map has entries").reads("Variables: {a: b}").wants("outside Variables")
	s.when("both are empty").reads("Layers: [], Variables: {}").wants("").sends("")
	s.when("the list is the default").reads("Layers: [a]").
		withSchema(func(s *resource.Schema) { s.Param("Layers").Default = parse("[a]") }).wants("")
	s.when("a map from the registry has entries").reads("Labels: {a: b}").wants("").sends("Labels: {a: b}")
	deployed(t, "Settings: {Port: 1}").when("a member is newer than the schema").reads("Settings: {Port: 1, New: a}").
		wants("")
	deployed(t, "Labels: {a: x}").when("the service may have added an entry").reads("Labels: {a: x, b: y}").
		wants("").sends("Labels: {a: x, b: y}")

	s = s.echoed()
	s.when("a value appears").reads("Text: a").wants("outside Text").sends("Text: a")
	s.when("a create-only value appears").reads("Engine: a").wants("outside Engine").sends("")
	s.when("a member appears").reads("Config: {Port: 1}").wants("outside Config")
	s.when("an entry appears").reads("Labels: {a: b}").wants("outside Labels")
	s.when("an unknown member appears").reads("Config: {New: 1}").wants("")
	s.when("the echo did not ask for the value").reads("Plain: a").wants("")
	s.when("the value is newer than the echo").reads("Text: a").
		withSchema(func(s *resource.Schema) { s.Params = s.Params[:1] }).wants("")
	deployed(t, "").when("a filled value vanishes").reads("Text: a").echoed().reads("Text: null").wants("outside Text")
	deployed(t, "").when("a filled list grows").reads("Words: [a]").echoed().reads("Words: [b, a]").accepted().
		reads("Words: [b]").wants("")
}

// S26, S29
func TestAnUpdateKeepsOutsideMembersUnlessTheyMayConflict(t *testing.T) {
	s := deployed(t, "Items: [{Name: a, Value: x}]").echoed()
	s.when("an item is edited").reads("Items: [{Name: a, Value: x, Port: 9}]").declares("Items: [{Name: a, Value: y}]").
		sends("Items: [{Name: a, Value: y, Port: 9}]")
	s.when("drift in that item is undone").reads("Items: [{Name: a, Value: z, Port: 9}]").
		sends("Items: [{Name: a, Value: x}]")
	s.when("the member has replaced ours").reads("Items: [{Name: a, Port: 9}]").declares("Items: [{Name: a, Value: y}]").
		sends("Items: [{Name: a, Value: y}]")
	s.when("the member was accepted").reads("Items: [{Name: a, Value: z, Port: 9}]").accepted().
		sends("Items: [{Name: a, Value: x, Port: 9}]")
	deployed(t, "Config: {Value: x}").when("the object is no item").echoed().reads("Config: {Value: z, Port: 9}").
		sends("Config: {Value: x, Port: 9}")
	deployed(t, "Items: [{Name: a, Env: {a: x}}]").when("entries cannot conflict").echoed().
		reads("Items: [{Name: a, Env: {a: z, b: y}}]").sends("Items: [{Name: a, Env: {a: x, b: y}}]")
}

func TestAnIgnoredValueIsSentOnlyWhenEdited(t *testing.T) {
	s := deployed(t, "Count: 1").reads("Count: 9").ignoring("Count")
	s.when("it has changed").wants("unverified Count").sends("Count: 9")
	s.when("it is edited").declares("Count: 2").wants("write Count").sends("Count: 2")
	s.when("it is not declared").declares("Count: null").recorded("Count: null").sends("Count: 9")
	s.when("it is missing").reads("Count: null").wants("unverified Count")
	found(t, "Count: 1").when("it was never deployed").reads("Count: 9").ignoring("Count").wants("write Count")

	s = deployed(t, "JSON: {a: 1, b: 1}").echoed().ignoring("JSON.a").reads("JSON: {a: 9, b: 1}")
	s.when("a part of a document has changed").wants("unverified JSON.a").sends("JSON: {a: 9, b: 1}")
	s.when("that part is edited").declares("JSON: {a: 2, b: 1}").wants("overwrite JSON")
	s.when("another part is ignored").ignoring("JSON.c").wants("overwrite JSON")

	recordOnly := func(in *diff.Input) { in.Managed = []resource.Managed{{Path: "Count", RecordOnly: true}} }
	nextPlan := func(in *diff.Input) { in.Managed = nil }
	s = deployed(t, "Count: 2, Text: a").echoed().with(recordOnly)
	s.when("a rollback only records the old value").declares("Count: 1").wants("unverified Count").
		writes("").with(nextPlan).wants("overwrite Count")
}

// Earlier releases stored hashes of the values that the service filled in, and no echo.
func TestARecordWithoutAnEchoShowsValuesThatWereAddedLater(t *testing.T) {
	s := deployed(t, "").with(func(in *diff.Input) {
		for _, filled := range []string{"", "Count=1"} {
			in.Filled = append(in.Filled, in.Sealer.Sum([]byte(filled))[:12])
		}
	})
	s.when("the value was filled in").reads("Count: 1").wants("")
	s.when("a value was added").reads("Config: {Port: 1}").wants("outside Config")
	s.when("an entry was added").reads("Labels: {a: b}").wants("outside Labels")
	s.when("the value is empty").reads("Text: ''").wants("")
	s.when("the value is create-only").reads("Engine: a").wants("")
	s.when("the value is native").reads("Plain: a").wants("")
	s.when("the member is newer than the schema").reads("Config: {New: 1}").wants("")
	s.when("it is beside a declared member").declares("Config: {Port: 1}").
		reads("Config: {Port: 1, New: 1, Public: false}").wants("")
}

// S85
func TestAnUnrecordedOriginIsNotSent(t *testing.T) {
	conditional := func(s *resource.Schema) { s.Param("Seed").Mode = resource.MaybeMutable }
	s := found(t, "Seed: a").reads("Seed: null").withSchema(conditional)
	s.when("the value is no origin").wants("write Seed")

	s = s.withSchema(func(s *resource.Schema) {
		conditional(s)
		s.Origins = []string{"Seed"}
	})
	requested := func(seed string) func(*diff.Input) {
		return func(in *diff.Input) { in.Requested = value.Map{"Seed": value.Of(seed)} }
	}
	s.when("nothing is recorded").wants("unverified Seed")
	s.when("a failed create had this origin").with(requested("a")).wants("unverified Seed")
	s.when("a failed create had another origin").with(requested("b")).wants("write Seed")
}
