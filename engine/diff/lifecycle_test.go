package diff

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// service is a type whose schema says as little as the registry's do.
var service = &resource.Schema{
	Derived: map[string][]string{"Hash": {"Code"}},
	Witness: resource.Witness{Name: "Hash", Sources: []string{"Code"}},
	Params: []resource.Field{
		{Name: "Name", Type: resource.TString, Mode: resource.KeyParam, Loose: true},
		{Name: "Text", Type: resource.TString, Mode: resource.Mutable, Loose: true},
		{Name: "Count", Type: resource.TInt, Mode: resource.Mutable, Loose: true},
		{Name: "Document", Type: resource.TJSON, Mode: resource.Mutable, Loose: true},
		{Name: "Steps", Type: resource.TList, Mode: resource.Mutable, Loose: true},
		{Name: "Zones", Type: resource.TList, Mode: resource.Mutable, Loose: true, Set: true},
		{Name: "Policies", Type: resource.TList, Mode: resource.Mutable, Shared: true},
		{Name: "Variables", Type: resource.TMap, Mode: resource.Mutable},
		{Name: "Code", Type: resource.TString, Mode: resource.Mutable, WriteOnly: true},
		{Name: "Hash", Type: resource.TString, Mode: resource.Mutable},
		{Name: "Role", Type: resource.TString, Mode: resource.Immutable, Loose: true},
		{Name: "Path", Type: resource.TString, Mode: resource.Immutable, Loose: true, Default: value.Of("/")},
		{Name: "Content", Type: resource.TString, Mode: resource.Immutable, Loose: true, WriteOnly: true},
		{Name: "Snapshot", Type: resource.TString, Mode: resource.Immutable, Loose: true, WriteOnly: true, Stays: true},
		{Name: "Config", Type: resource.TObject, Mode: resource.Mutable, Loose: true, Fields: []resource.Field{
			{Name: "On", Type: resource.TBool, Loose: true},
			{Name: "Size", Type: resource.TInt, Loose: true},
			{Name: "Engine", Type: resource.TString, Loose: true, Mode: resource.Immutable},
			{Name: "State", Type: resource.TString, Loose: true, ReadOnly: true},
		}},
	},
}

// life is one object of that type, with what its record would have.
type life struct {
	t *testing.T
	Input
}

// created deploys params, which the service then shows as read.
func created(t *testing.T, params, read string) *life {
	l := &life{t, Input{Schema: service, Sealer: sealer(t), Deployed: true, Desired: obj(t, params), Own: OwnsAll}}
	l.Recorded = l.Sealer.SealMap(l.Desired)
	l.reads(read)
	l.Echo = FirstEcho(l.Input)
	l.Own = OwnsNothing
	return l
}

func (l *life) reads(text string) *life {
	l.Observed = &resource.Observation{Params: obj(l.t, text)}
	return l
}

func (l *life) edits(text string) *life {
	l.Desired = obj(l.t, text)
	return l
}

// writes deploys the template, after which the service shows read. It returns the fields that were not applied.
func (l *life) writes(read string) []value.Path {
	w := Write{Input: l.Input, Fields: Compare(l.Input).Fields}
	w.After = l.reads(read).Observed
	deployed := l.Sealer.SealMap(l.Desired)
	for _, path := range w.Unmoved(Lost) {
		deployed = deployed.With(path.Top(), l.Recorded[path.Top()])
	}
	l.Echo = w.Echo(deployed)
	l.Recorded = deployed
	return w.Unmoved(Lost)
}

// wants checks what the comparison calls for, and what it points out.
func (l *life) wants(want string) {
	l.t.Helper()
	var got []string
	for _, f := range Compare(l.Input).Fields {
		switch {
		case f.Replaces():
			got = append(got, "replace "+string(f.Path))
		case f.Changes():
			got = append(got, "write "+string(f.Path))
		case f.Outside:
			got = append(got, "outside "+string(f.Path))
		case f.StoredDifferently():
			got = append(got, "respelled "+string(f.Path))
		case f.Code == words.FieldAssumed:
			got = append(got, "assumed "+string(f.Path))
		}
	}
	if text := strings.Join(got, ", "); text != want {
		l.t.Errorf("got %q, want %q", text, want)
	}
}

// S27, S28
func TestAnEditIsTheTemplateAgainstWhatWasDeployed(t *testing.T) {
	for why, c := range map[string]struct{ before, read, after, want string }{
		"a name in place of its address":      {before: `{"Text":"s3://logs/raw"}`, after: `{"Text":"raw"}`, want: "write Text"},
		"a blank":                             {before: `{"Text":"token "}`, after: `{"Text":"token"}`, want: "write Text"},
		"JSON in a text":                      {before: `{"Text":"{\"a\":\"1\"}"}`, after: `{"Text":"{\"a\":1}"}`, want: "write Text"},
		"a number's quotes in a document":     {before: `{"Document":{"a":"1"}}`, after: `{"Document":{"a":1}}`, want: "write Document"},
		"a number's quotes as a value":        {before: `{"Count":80}`, after: `{"Count":"80"}`},
		"the order of a list":                 {before: `{"Steps":["a","b"]}`, after: `{"Steps":["b","a"]}`, want: "write Steps"},
		"the order of a set":                  {before: `{"Zones":["a","b"]}`, after: `{"Zones":["b","a"]}`},
		"an added empty text":                 {before: `{"Variables":{"A":"a"}}`, after: `{"Variables":{"A":"a","B":""}}`, want: "write Variables.B"},
		"a dropped empty text":                {before: `{"Variables":{"A":"a","B":""}}`, after: `{"Variables":{"A":"a"}}`, want: "write Variables.B"},
		"a value that the read already has":   {before: `{}`, read: `{"Count":3}`, after: `{"Count":3}`},
		"unreadable and immutable, changed":   {before: `{"Content":"a"}`, read: `{}`, after: `{"Content":"b"}`, want: "replace Content"},
		"unreadable and immutable, added":     {before: `{}`, after: `{"Content":"b"}`, want: "replace Content"},
		"unreadable and immutable, dropped":   {before: `{"Content":"a"}`, read: `{}`, after: `{}`, want: "replace Content"},
		"immutable, added":                    {before: `{}`, after: `{"Role":"a"}`, want: "replace Role"},
		"immutable, dropped":                  {before: `{"Role":"a"}`, after: `{}`, want: "replace Role"},
		"immutable, in a dropped object":      {before: `{"Config":{"Engine":"a"}}`, after: `{}`, want: "replace Config"},
		"immutable, already shown":            {before: `{}`, read: `{"Role":"a"}`, after: `{"Role":"a"}`},
		"the default, added":                  {before: `{}`, after: `{"Path":"/"}`},
		"the default, dropped":                {before: `{"Path":"/"}`, after: `{}`},
		"the ARN of the same object":          {before: `{"Role":"a"}`, after: `{"Role":"arn:aws:iam::1:role/a"}`},
		"a dropped name":                      {before: `{"Name":"a"}`, after: `{}`},
		"a dropped source":                    {before: `{"Snapshot":"a"}`, read: `{}`, after: `{}`},
		"respelled, immutable and not edited": {before: `{"Role":"a"}`, read: `{"Role":"b"}`, after: `{"Role":"a"}`, want: "respelled Role"},
	} {
		t.Run(why, func(t *testing.T) { created(t, c.before, cmp.Or(c.read, c.before)).edits(c.after).wants(c.want) })
	}
}

// S28
func TestAValueThatWeCannotVouchForNeverReplaces(t *testing.T) {
	missing := created(t, `{}`, `{}`).edits(`{"Content":"b"}`)
	missing.Deployed = false
	missing.wants("")

	withoutKey := created(t, `{"Content":"secret:a"}`, `{}`).edits(`{"Content":"secret:b"}`)
	withoutKey.wants("replace Content")
	withoutKey.Sealer = value.Sealer{}
	withoutKey.wants("")
}

// S31
func TestAnUnfinishedWriteCountsAsAnEditAlsoWhenTheTemplateGoesBack(t *testing.T) {
	for sending, template := range map[string]string{`{"Code":"b"}`: `{"Code":"a"}`, `{}`: `{"Code":"a"}`, `{"Code":"c"}`: `{"Code":"c"}`} {
		l := created(t, `{"Code":"a"}`, `{}`).edits(template)
		l.Sending = obj(t, sending)
		l.wants("write Code")
	}
	l := created(t, `{"Text":"a"}`, `{"Text":"a"}`)
	l.Sending = obj(t, `{"Text":"b"}`)
	l.Recent = true
	if late := Compare(l.Input).Late; !slices.Equal(late, []string{"Text"}) {
		t.Errorf("late: %v; the unfinished write may not show yet", late)
	}
}

// S29
func TestDriftIsTheReadAgainstTheEcho(t *testing.T) {
	for why, c := range map[string]struct{ params, echo, now, want string }{
		"an unknown respelling":          {`{"Text":"a"}`, `{"Text":"A!"}`, `{"Text":"A!"}`, "respelled Text"},
		"a change of that":               {`{"Text":"a"}`, `{"Text":"A!"}`, `{"Text":"B!"}`, "write Text"},
		"a known respelling":             {`{"Text":"8.0"}`, `{"Text":"8.0.45"}`, `{"Text":"8.0.46"}`, ""},
		"a change that looks like one":   {`{"Text":"raw"}`, `{"Text":"raw"}`, `{"Text":"s3://logs/raw"}`, "write Text"},
		"what is off and left out":       {`{"Config":{"On":false}}`, `{}`, `{}`, ""},
		"another order":                  {`{}`, `{"Steps":["a","b"]}`, `{"Steps":["b","a"]}`, ""},
		"a filled-in value":              {`{}`, `{"Text":"a"}`, `{"Text":"a"}`, ""},
		"a changed filled-in value":      {`{}`, `{"Text":"a"}`, `{"Text":"b"}`, "outside Text"},
		"a removed filled-in value":      {`{}`, `{"Text":"a"}`, `{}`, "outside Text"},
		"a default that shows later":     {`{}`, `{}`, `{"Path":"/"}`, ""},
		"another value than the default": {`{}`, `{}`, `{"Path":"/a/"}`, "outside Path"},
		"a change to the default":        {`{}`, `{"Path":"/a/"}`, `{"Path":"/"}`, "outside Path"},
		"a new item":                     {`{}`, `{"Steps":["a"]}`, `{"Steps":["a","b"]}`, "outside Steps"},
		"a new member beside ours":       {`{"Config":{"On":true}}`, `{"Config":{"On":true}}`, `{"Config":{"On":true,"Size":1}}`, "outside Config.Size"},
		"a read-only member":             {`{}`, `{"Config":{"State":"a"}}`, `{"Config":{"State":"b"}}`, ""},
		"a member beyond the schema":     {`{}`, `{"Config":{"On":true}}`, `{"Config":{"On":true,"New":1}}`, ""},
		"other code":                     {`{"Code":"a"}`, `{"Hash":"1"}`, `{"Hash":"2"}`, "write Code"},
		"an immutable value":             {`{"Role":"a"}`, `{"Role":"a"}`, `{"Role":"b"}`, "replace Role"},
	} {
		t.Run(why, func(t *testing.T) { created(t, c.params, c.echo).reads(c.now).wants(c.want) })
	}
}

// S29
func TestAPropertyThatIsNewerThanTheEchoIsNoDrift(t *testing.T) {
	l := created(t, `{"Config":{"On":true}}`, `{"Config":{"On":true}}`).reads(`{"Config":{"On":true,"Size":1},"Text":"a"}`)
	l.wants("outside Text, outside Config.Size")
	l.Echo.Schema = "older"
	l.wants("")
}

// S26, S29
func TestAWriteDoesNotSwallowWhatOthersSet(t *testing.T) {
	l := created(t, `{"Policies":["a"]}`, `{"Policies":["a"],"Text":"filled"}`).reads(`{"Policies":["a","theirs"],"Text":"theirs"}`)
	l.edits(`{"Policies":["a","b"]}`).writes(`{"Policies":["a","theirs","b"],"Text":"theirs","Count":1}`)
	l.wants(`outside Text, outside Policies["theirs"]`) // Count came with our write

	l.edits(`{"Policies":["a","b","theirs"],"Text":"theirs"}`).writes(`{"Policies":["a","theirs","b"],"Text":"theirs","Count":1}`)
	l.wants("")
	l.reads(`{"Policies":["a","b"],"Text":"filled","Count":1}`).wants(`write Text, write Policies["theirs"]`)
}

// S26, S29
func TestAWriteRepeatsTheEntriesOfOthersButNotThoseOfTheService(t *testing.T) {
	l := created(t, `{"Variables":{"Ours":"a"}}`, `{"Variables":{"Ours":"a","Derived":"from a"}}`)
	l.reads(`{"Variables":{"Ours":"a","Derived":"from a","Theirs":"x"}}`).edits(`{"Variables":{"Ours":"b"}}`)
	for _, accepted := range []bool{false, true} {
		fields := Compare(l.Input).Fields
		if sent := WithKept(l.Desired, l.Observed.Params, fields)["Variables"].Fields().Keys(); !slices.Equal(sent, []string{"Ours", "Theirs"}) {
			t.Errorf("accepted %v: sends %v", accepted, sent)
		}
		for _, f := range fields {
			l.Accepted = append(l.Accepted, f.Marks...)
		}
	}
	l.wants("write Variables.Ours")
	l.reads(`{"Variables":{"Ours":"b","Derived":"from a","Theirs":"y"}}`).wants("outside Variables.Theirs")
}

// S29
func TestAnEchoDoesNotHideALostWrite(t *testing.T) {
	for why, c := range map[string]struct {
		before, read, after string
		lost                bool
	}{
		"another value":       {`{"Text":"a"}`, `{"Text":"a"}`, `{"Text":"b"}`, true},
		"a dropped entry":     {`{"Variables":{"A":"a","B":"b"}}`, `{"Variables":{"A":"a","B":"b"}}`, `{"Variables":{"A":"a"}}`, true},
		"an equivalent value": {`{"Text":"8.0.45"}`, `{"Text":"8.0.45"}`, `{"Text":"8.0"}`, false},
		"a masked value":      {`{"Text":"u:a@host"}`, `{"Text":"u:****@host"}`, `{"Text":"u:b@host"}`, false},
		"a rewritten value":   {`{"Text":"a"}`, `{"Text":"rewritten"}`, `{"Text":"b"}`, false},
		"perhaps the default": {`{"Count":1}`, `{"Count":1}`, `{}`, false},
	} {
		t.Run(why, func(t *testing.T) {
			l := created(t, c.before, c.read).edits(c.after)
			lost := l.writes(c.read)
			stillPlanned := slices.ContainsFunc(Compare(l.Input).Fields, Field.Changes)
			if (len(lost) > 0) != c.lost || stillPlanned != c.lost {
				t.Errorf("not applied: %v; the next plan has it: %v", lost, stillPlanned)
			}
		})
	}
}

// S12, S29
func TestAReadFromBeforeTheWriteIsLateOnlyWithinTheDelay(t *testing.T) {
	l := created(t, `{"Text":"a"}`, `{"Text":"a"}`).edits(`{"Text":"b"}`)
	l.writes(`{"Text":"b"}`)
	l.Recent = true
	l.reads(`{"Text":"c"}`).wants("write Text")
	l.reads(`{"Text":"a"}`).wants("")
	if len(Compare(l.Input).Late) == 0 {
		t.Error("the read is not called late")
	}
	l.Recent = false
	l.wants("write Text")
}

// S29
func TestAnAssumedValueGetsAnEchoOnlyWhereItIsKnownToMatch(t *testing.T) {
	l := &life{t, Input{Schema: service, Sealer: sealer(t), Deployed: true}}
	l.Recorded = l.edits(`{"Text":"raw","Count":1,"Zones":["a"]}`).Desired
	l.reads(`{"Text":"s3://logs/raw","Count":"1","Zones":["b"],"Policies":["theirs"]}`)
	const shown = `assumed Text, write Zones, outside Policies["theirs"]`
	l.wants(shown)
	l.Echo = FirstEcho(l.Input)
	l.wants(shown)
	if !slices.Equal(l.Echo.Lacks, []value.Path{"Text", "Zones"}) {
		t.Errorf("the echo lacks %v", l.Echo.Lacks)
	}
}

// S32
func TestAnEchoHasNoTextThatWeDidNotSend(t *testing.T) {
	l := created(t, `{"Text":"secret:hunter2","Variables":{"A":"plain"}}`, `{"Text":"hunter2","Variables":{"A":"plain","B":"token"},"Count":7}`)
	text, err := json.Marshal(l.Echo)
	if err != nil || bytes.Contains(text, []byte("hunter2")) || bytes.Contains(text, []byte("token")) {
		t.Errorf("%s, %v", text, err)
	}
	l.wants("")
}

func TestAManagedValueIsLeftAloneUntilItIsEdited(t *testing.T) {
	l := created(t, `{"Config":{"Size":1,"On":true}}`, `{"Config":{"Size":1,"On":true}}`).reads(`{"Config":{"Size":12,"On":true}}`)
	l.Managed = []resource.Managed{{Path: "Config.Size", By: "auto scaling"}}
	l.wants("")
	l.edits(`{"Config":{"Size":1,"On":false}}`).wants("write Config.On")
	if size := WithKept(l.Desired, l.Observed.Params, Compare(l.Input).Fields)["Config"].Get("Size"); size.Reveal() != "12" {
		t.Errorf("the write has the size %v", size)
	}
	l.edits(`{"Config":{"Size":2,"On":true}}`).wants("write Config.Size")
}

func TestAWriteIsComparedOnceWithEachRead(t *testing.T) {
	l := created(t, `{"Count": 1}`, `{"Count": 1}`).edits(`{"Count": 2}`)
	concealed := 0 // Each comparison conceals each live value.
	l.Conceal = func(v value.Value) value.Value {
		concealed++
		return v
	}
	w := Write{Input: l.Input, Fields: Compare(l.Input).Fields}
	perComparison := concealed

	w.SetAfter(l.reads(`{"Count": 1}`).Observed)
	for range 3 {
		if lost := w.Unmoved(Lost); len(lost) != 1 {
			t.Errorf("the stale read has lost %v", lost)
		}
	}
	if concealed != 2*perComparison || perComparison == 0 {
		t.Errorf("%d values were concealed, and one comparison conceals %d", concealed, perComparison)
	}
	w.After = l.reads(`{"Count": 2}`).Observed
	if lost := w.Unmoved(Lost); len(lost) != 0 {
		t.Errorf("the next read has lost %v", lost)
	}
}
