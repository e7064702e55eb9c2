package redact

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/invariant"
)

func shopPlan() *plan.Plan {
	return &plan.Plan{
		Stack:      record.StackID{Name: "shop-prod"},
		Disclosure: &plan.Disclosure{Words: []string{"/", "login", "pin", "products", "start"}},
		Template: plan.TemplateRef{
			Parameters: value.Of(map[string]any{"Key": "it's one\nand two", "Stage": "prod", "Count": 1, "Team": "payments"}).Fields(),
			Origins:    map[string]plan.Origin{"Key": plan.FromEnvironment, "Stage": plan.FromLastDeploy, "Team": plan.FromProject},
		},
	}
}

func publicField(p *plan.Plan, f diff.Field) diff.Field {
	p.Items = []plan.Item{{Fields: []diff.Field{f}}}
	return Apply(New(nil), p).Items[0].Fields[0]
}

func TestWhichValuesShow(t *testing.T) {
	encoded := func(text string) string { return `"` + base64.StdEncoding.EncodeToString([]byte(text)) + `"` }
	const hidden = `"(hidden)"`
	for _, c := range []struct {
		path     value.Path
		in, want string // as JSON; without want, the value shows
	}{
		{"Value", `["login/payments","","*","/","true",false,8080]`, ""},
		{"Value", `"login swordfish"`, hidden},
		{"Value", `"!#%"`, hidden},
		{"Value", `"пароль"`, hidden},
		{"Value", `"8080"`, hidden},
		{"Value", `"key-0123456789abcdef0"`, hidden},
		{"Value", `["arn:aws:iam::210987654321:role/intruder","sg-0123456789abcdef0","0.0.0.0/0","::/0"]`, ""},
		{"Value", `"arn:aws:s3:::bucket swordfish"`, hidden},
		{"Value", `"products-prod"`, `"products-‹Stage›"`},
		{"Value", `"prod:swordfish"`, hidden},
		{"Value", `"{\"login\":\"it's one\\nand two\"}"`, `"{\"login\":\"‹Key›\"}"`},
		{"Value", `"{\"login\":\"start\",\"pin\":1234}"`, `"{\"login\":\"start\",\"pin\":\"(hidden)\"}"`},
		{"Value", `"{\"swordfish\":true}"`, hidden},
		{"Value", encoded("swordfish"), hidden},
		{"UserData", encoded("start\nlogin swordfish\nlogin it's one\nand two"), encoded("start\n(hidden)\nlogin ‹Key›")},
		{"Rules[0]", `{"FromPort":"22","Image":"nginx:1.27","InstanceType":"m7g.large"}`, ""},
		{"CodeSha256", `"n4bQgYhMfWWaL+qgxVrQFaO/TxsrC4Is0V1sFbDwCgg="`, ""},
		{"Environment.Variables.Sha256", `"n4bQgYhMfWWaL+qgxVrQFaO/TxsrC4Is0V1sFbDwCgg="`, hidden},
		{"Environment", `[{"Name":"TOKEN","Value":"swordfish"}]`, `[{"Name":"TOKEN","Value":"(hidden)"}]`},
		{"Environment[0].Name", `"TOKEN"`, ""},
		{"Policy", `{"Statement":[{"Action":"iam:*","Effect":"Allow","Principal":{"AWS":"210987654321"}}]}`, ""},
		{"Policy.Statement[0].Condition", `{"StringLike":{"aws:Referer":"swordfish"}}`, `{"StringLike":{"aws:Referer":"(hidden)"}}`},
	} {
		f := publicField(shopPlan(), diff.Field{Path: c.path, Observed: invariant.Must(value.ParseJSON([]byte(c.in)))})
		if got, want := f.Observed.String(), cmp.Or(c.want, c.in); got != want {
			t.Errorf("%s: %s shows as %s, want %s", c.path, c.in, got, want)
		}
	}
}

func TestHiddenValuesStillDiffer(t *testing.T) {
	f := publicField(shopPlan(), diff.Field{Observed: value.Of("typed"), Desired: value.Of("sent"), Recorded: value.Of("sent")})
	if value.Equal(f.Observed, f.Desired) || !value.Equal(f.Desired, f.Recorded) {
		t.Errorf("read %s, template %s, record %s", f.Observed, f.Desired, f.Recorded)
	}
}

// A value that is added to diff.Field must be added to hider.field, or a comment would publish it.
func TestEveryValueOfAFieldIsHidden(t *testing.T) {
	key := value.Of("swordfish")
	field := diff.Field{Path: "Subscription[Endpoint=swordfish2]", Added: []value.Value{key}}
	members := reflect.ValueOf(&field).Elem()
	for _, member := range members.Fields() {
		if member.Type() == reflect.TypeOf(key) {
			member.Set(reflect.ValueOf(key))
		}
	}
	p := shopPlan()
	if public := fmt.Sprintf("%+v", publicField(p, field)); strings.Contains(public, "swordfish") {
		t.Errorf("the field still has the value: %s", public)
	}
	if !value.Equal(p.Items[0].Fields[0].Observed, key) {
		t.Error("the plan itself has changed")
	}
}

func TestAPlanOfAnEarlierReleaseHidesOnlyParameters(t *testing.T) {
	p := shopPlan()
	p.Disclosure = nil
	unknown := value.OfParts(value.Part{Text: "anything prod@"}, value.Part{Waits: []string{"Db"}})
	if got := publicField(p, diff.Field{Desired: unknown}).Desired.Parts()[0].Text; got != "anything ‹Stage›@" {
		t.Errorf("got %q", got)
	}
}

func TestASavedPlanHasThePublicWordsOfItsValues(t *testing.T) {
	schema := &resource.Schema{Params: []resource.Field{
		{Name: "Mode", Enum: []string{"fast", "slow"}}, {Name: "Size", Type: resource.TInt}, {Name: "Pin"},
	}}
	desired := value.Of(map[string]string{"Mode": "fast", "Size": "512", "Pin": "1234 theirs"}).Fields()
	p := &plan.Plan{Items: []plan.Item{{Desired: desired}}}
	d := Disclose(p, func(string) (*resource.Schema, bool) { return schema, true }, nil, func(m *Mask) {
		m.AddRecord(&record.Record{Physical: "theirs", Custom: &record.Custom{}, Output: value.Map{"Pin": value.Of("1234")}})
	})
	if got := strings.Join(d.Words, " "); got != "512 fast theirs" {
		t.Errorf("the words are %q", got)
	}
}

func TestMessagesAndCommands(t *testing.T) {
	m := New(nil)
	m.addPlan(shopPlan())
	m.Suspect("swordfish-and-chips", "x1", "login")
	for in, want := range map[string]string{
		`bad "swordfish-an…`:                     `bad "(hidden)…`,
		`x1 was "x1" at login`:                   `x1 was "(hidden)" at login`,
		`Key was "x1", is "swordfish-and-chips"`: "Key (hidden) now has a different value",
		"prod failed: reclaim status shop-prod":  "‹Stage› failed: reclaim status shop-prod",
	} {
		if got := m.Text(in); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	got := m.Command(`deploy prod.yaml --parameters App:Stage=prod Count=10 Team=payments`)
	if want := `deploy prod.yaml --parameters 'App:Stage=…' Count=10 Team=payments`; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAValueThatAMacroCopiedIntoATemplateStaysPrivate(t *testing.T) {
	m := New(nil)
	m.addTexts(template.Texts{Others: []string{"login swordfish"}}, []string{"swordfish"}, anyVariable)
	if !m.public.shows("login") || m.public.shows("swordfish") {
		t.Errorf("the public words are %v", m.public.words)
	}
}
