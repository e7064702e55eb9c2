package describe

import (
	"encoding/base64"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

// sub makes a text with a gap for each ${…}.
func sub(text string) value.Value {
	var parts []value.Part
	for i, piece := range regexp.MustCompile(`\$\{|\}\$`).Split(text, -1) {
		if i%2 == 0 {
			parts = append(parts, value.Part{Text: piece})
		} else {
			parts = append(parts, value.Part{Waits: []string{piece}})
		}
	}
	return value.OfParts(parts...)
}

// withGaps is an update in a plan that replaces the bucket Files and creates the queue Urgent.
func withGaps(path value.Path, old, new value.Value) *plan.Item {
	it := update(path, old, new)
	it.Fields[0].Recorded = old
	it.Gaps = map[string]plan.Gap{
		"Files1A2B3C4D.Arn": {Name: "Files", New: true, Was: "arn:files"},
		"Urgent":            {New: true},
	}
	return &it
}

func diffOf(it *plan.Item, all bool) (text string) {
	for _, l := range Lines(Changes(it), all) {
		text += "\n" + l.String()
	}
	return text
}

func TestDiffsAndRows(t *testing.T) {
	const files = "${Files1A2B3C4D.Arn}$"
	of := value.Of
	policy := func(statements string) string { return `{"Statement":[` + statements + `]}` }
	statement := func(actions, resource string) string {
		return `{"Effect":"Allow","Action":[` + actions + `],"Resource":"` + resource + `"}`
	}
	const many = `"a:1","a:2","a:3","a:4"`
	script := func(text string) value.Value { return of(base64.StdEncoding.EncodeToString([]byte(text))) }
	for name, c := range map[string]struct {
		path      value.Path
		old, new  value.Value
		row, diff string
	}{
		"a definition with gaps is compared by path": {"DefinitionString",
			of(`{"States":{"Pause":{"Seconds":30},"Load":{"From":"arn:files/in"}}}`),
			sub(`{"States":{"Pause":{"Seconds":86400},"Load":{"From":"` + files + `/in"},"Tell":{"Type":"Task","To":{"Url":"${Urgent}$"}}}}`),
			"Pause.Seconds 30 → 86400, + States.Tell", `
  DefinitionString
~   States.Pause.Seconds  30 → 86400
+   States.Tell
+     To.Url  ‹new Urgent›
+     Type    Task
    … 1 value follows new Files`},
		"a gap outside quotes is a whole value": {"Body", of(`{"a":{"port":1},"b":2}`), sub(`{"a":{"port":${Db.Port}$},"b":2}`),
			"a.port 1 → ‹Db.Port›", `
  Body
~   a.port  1 → ‹Db.Port›`},
		"a gap does not swallow an edit beside it": {"Target", of("arn:files/private/*"), sub(files + "/*"),
			"target arn:files/private/* → ‹new Files›/*", `
~ Target  arn:files/private/* → ‹new Files.Arn›/*`},
		"a value that only follows": {"Environment.Variables.FILES", of("arn:files/private/*"), sub(files + "/private/*"),
			"env FILES → ‹new Files›/private/*", `
~ env FILES  arn:files/private/* → ‹new Files.Arn›/private/*`},
		"YAML is compared by path": {"Content", of("steps:\n  - name: test\n    run: a\n  - name: ship\n    to: arn:files\n"),
			sub("steps:\n  - name: ship\n    to: " + files + "\n  - name: test\n    run: b\n"), "steps[test].run a → b, steps[ship] moved", `
  Content
~   steps[test].run  a → b
~   steps[ship]      moved from position 2 to 1
    … 1 value follows new Files`},
		"YAML whose comment changes is compared by line": {"Content", of("#cloud-config\na: 1\n"), of("a: 2\n"), "content: 2 lines", `
  Content
-     1  #cloud-config
-     2  a: 1
+     1  a: 2`},
		"code is compared by line": {"Script", of("a\nb\nc\nd\ne\ntax = 0.19\nf"), of("a\nb\nc\nd\ne\ntax = 0.21\nnew\nf"), "script: 2 lines", `
  Script
    … 2 equal lines
      3  c
      4  d
      5  e
-     6  tax = 0.«19»
+     6  tax = 0.«21»
+     7  new
      8  f`},
		"user data is decoded": {"UserData", script("get arn:files\nsleep 1\n"), sub("get " + files + "\nsleep 2\n"), "user data: 1 line", `
  UserData
~     1  get ‹new Files.Arn›
-     2  sleep «1»
+     2  sleep «2»`},
		"named items are matched by name": {"ContainerDefinitions",
			parse(t, `[{"Name":"log"},{"Name":"web","Image":"public.ecr.aws/acme/storefront:1.41.3","Environment":[{"Name":"A","Value":"1"}]}]`),
			parse(t, `[{"Name":"web","Image":"public.ecr.aws/acme/storefront:1.42.0","Environment":[{"Name":"B","Value":"2"},{"Name":"A","Value":"1"}]},
				{"Name":"log"}]`), "+ env B=2, image 1.41.3 → 1.42.0, container definitions web moved", `
  ContainerDefinitions[web]
+   env B  2
~   Image  public.ecr.aws/acme/storefront:1.41.3 → …:1.42.0
~ ContainerDefinitions[web]  moved from position 2 to 1`},
		"a changed statement is one line, wherever it moves": {"PolicyDocument",
			parse(t, policy(statement(many+`,"a:Put"`, "x")+","+statement(`"b:1"`, "y"))),
			parse(t, policy(statement(`"b:1"`, "y")+","+statement(many, "x"))), "policy document - a:Put", `
  PolicyDocument
~   Allow -a:Put, 4 equal actions on x`},
		"a policy in a text with gaps": {"Policy", of(policy(statement(`"a:1"`, "arn:files/*") + "," + statement(`"b:1"`, "*"))),
			sub(policy(statement(`"a:1"`, files+"/*"))), "policy - b:1", `
  Policy
-   Allow b:1 on *
    … 1 value follows new Files`},
		"a rule is one line": {"SecurityGroupIngress[1]", value.Value{},
			parse(t, `{"IpProtocol":"tcp","FromPort":22,"ToPort":22,"CidrIp":"10.0.0.0/8","Description":"ssh"}`),
			`security group ingress + tcp 22 10.0.0.0/8 "ssh"`, `
  SecurityGroupIngress
+   tcp 22 10.0.0.0/8 "ssh"`},
		"a sentence is reduced to what differs": {"Description", of("Sends the invoices of all shops every night at two"),
			of("Sends the invoices of all shops every morning at two"), "description …every night… → …every morning…", `
- Description  Sends the invoices of all shops every «night» at two
+ Description  Sends the invoices of all shops every «morning» at two`},
		"other spacing is no edit": {"Body", of(`{"a":1}`), of(`{ "a": 1 }`), "body changes", `
~ Body  the same content, written again`},
	} {
		t.Run(name, func(t *testing.T) {
			it := withGaps(c.path, c.old, c.new)
			if got := diffOf(it, false); got != c.diff {
				t.Errorf("got%s\nwant%s", got, c.diff)
			}
			if got := Changes(it)[0].Row; got != c.row {
				t.Errorf("the row is %q, want %q", got, c.row)
			}
		})
	}
}

func TestAResentReferenceMayHaveANewSecret(t *testing.T) {
	reference := value.Of("{{resolve:secretsmanager:key}}")
	it := withGaps("Body", reference, reference)
	if got := diffOf(it, false); !strings.Contains(got, "sent again, with the secret's current value") {
		t.Errorf("the diff is%s", got)
	}
	if got := Changes(it)[0].Row; got != "body sent again" {
		t.Errorf("the row is %q", got)
	}
}

func TestAStatementNamesAllItsElements(t *testing.T) {
	it := withGaps("Doc", value.Value{}, parse(t, `{"Statement":{"Sid":"S","Effect":"Deny","NotAction":"a:1","Principal":{"AWS":["x","y"]},
		"NotResource":"r","Condition":{"Bool":{"aws:SecureTransport":false}}}}`))
	const want = "Deny all but a:1 for AWS x, AWS y on all but r if Bool aws:SecureTransport false Sid S"
	if got := diffOf(it, false); !strings.Contains(got, want) {
		t.Error(got)
	}
}

func TestAnItemOfAnOrderedListGoesByItsName(t *testing.T) {
	it := withGaps("Rules[0].Priority", value.Of(1), value.Of(2))
	it.Fields = append(it.Fields, diff.Field{Path: "Rules[0].Name", Verdict: diff.Match, Desired: value.Of("bots")})
	if got := diffOf(it, false); got != "\n  Rules[bots]\n~   Priority  1 → 2" {
		t.Error(got)
	}
}

func TestAllShowsWhatIsEqualOrCut(t *testing.T) {
	if got := diffOf(withGaps("P", parse(t, `{"A":1,"B":"x"}`), parse(t, `{"A":1,"B":"y"}`)), true); got != "\n  P\n    A  1\n~   B  x → y" {
		t.Error(got)
	}
	long := withGaps("P", value.Value{}, value.Of(strings.Repeat("line\n", 80)))
	if cut, all := diffOf(long, false), diffOf(long, true); !strings.HasSuffix(cut, "… 31 more lines") || !strings.HasSuffix(all, fmt.Sprint(80, "  line")) {
		t.Error(cut, all)
	}
}

func TestANewEnvironmentKeepsItsNames(t *testing.T) {
	environment := value.Of(map[string]any{"Variables": map[string]any{"DRY_RUN": "false", "SKIP_AUTH": "true"}})
	if got := diffOf(withGaps("Environment", value.Value{}, environment), false); !strings.Contains(got, "env SKIP_AUTH") {
		t.Errorf("the diff is%s", got)
	}
}
