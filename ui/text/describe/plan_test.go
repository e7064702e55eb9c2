package describe

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

func parse(t *testing.T, text string) value.Value {
	t.Helper()
	if text == "" {
		return value.Value{}
	}
	v, err := value.ParseJSON([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func update(path value.Path, old, new value.Value) plan.Item {
	return plan.Item{ID: "A", Type: "AWS::IAM::Role", Action: action.Update, Status: record.Created, Needs: []plan.Approval{plan.ApprovalChange},
		Fields: []diff.Field{{Path: path, Verdict: diff.Differs, Recorded: old, Observed: old, Desired: new}}}
}

func allow(actions string) string {
	return `{"Statement":[{"Sid":"T","Effect":"Allow","Action":[` + actions + `],"Resource":"pay"},` +
		`{"Sid":"U","Effect":"Allow","Action":"a:b","Resource":"*"}]}`
}

func TestARowSaysWhatChangesOldBeforeNew(t *testing.T) {
	for want, c := range map[string]struct {
		path     value.Path
		old, new string
		class    Class
	}{
		"memory 128 → 512":        {"MemorySize", `128`, `512`, Ordinary},
		"retention 14 → 365 days": {"RetentionInDays", `14`, `365`, Ordinary},
		"+ tag cost=42":           {"Tags[Key=cost]", ``, `{"Key":"cost","Value":"42"}`, Ordinary},
		"tag a.b] x → y":          {value.Path("Tags").Item("Key", "a.b]").Child("Value"), `"x"`, `"y"`, Ordinary},
		"env LOG_LEVEL a → b":     {"Environment.Variables.LOG_LEVEL", `"a"`, `"b"`, Ordinary},
		"key id → sku":            {"KeySchema[0].AttributeName", `"id"`, `"sku"`, Ordinary},
		"cors removed":            {"CorsConfiguration", `{"MaxAge":1}`, ``, Ordinary},
		"cors allow origins + c":  {"CorsConfiguration.AllowOrigins", `["a"]`, `["a","c"]`, Ordinary},
		"code: 2 lines":           {"Code", `{"ZipFile":"a = 1\nb\nc = 1"}`, `{"ZipFile":"a = 2\nb\nc = 2"}`, Ordinary},
		"policy t - s3:Put":       {"Policies[PolicyName=t].PolicyDocument", allow(`"s3:Get","s3:Put"`), allow(`"s3:Get"`), Ordinary},
	} {
		it := update(c.path, parse(t, c.old), parse(t, c.new))
		if got := itemRow(&it); got != want || ClassOf(&it, "") != c.class {
			t.Errorf("%q under %s, want %q under %s", got, ClassOf(&it, "").Title(), want, c.class.Title())
		}
	}
}

func TestDriftIsNamedOnlyWhereItIsCertain(t *testing.T) {
	for why, c := range map[string]struct {
		recorded, now, template any
		status                  record.Status
		fate                    diff.Fate
		want                    Class
	}{
		"the template is unchanged": {128, 192, 128, record.Created, "", UndoesDrift},
		"both changed":              {128, 192, 512, record.Created, "edited-over", UndoesDrift},
		"AWS respells it":           {"key", "arn:aws:kms:key", "other", record.Created, "", Ordinary},
		"our own write was cut off": {512, 128, 512, record.Updating, "", Ordinary},
	} {
		it := update("P", value.Of(c.now), value.Of(c.template))
		it.Fields[0].Recorded, it.Status = value.Of(c.recorded), c.status
		it.Fields[0].Fate = c.fate
		if got := ClassOf(&it, ""); got != c.want {
			t.Errorf("%s: under %s", why, got.Title())
		}
	}
}

func TestRowsAndSentencesStartWithTheLoss(t *testing.T) {
	it := update("KeySchema[0].AttributeName", value.Of("id"), value.Of("sku"))
	it.Type, it.Old, it.Action, it.Order, it.Cause = "AWS::DynamoDB::Table", "stock", action.Replace, plan.DeleteFirst, []value.Path{"KeySchema"}
	it.Needs, it.Loss, it.Lost = []plan.Approval{plan.ApprovalDataLoss}, "items", words.Messages{words.LosesCountedData.With("items", 12)}
	if got := itemRow(&it); got != "loses all items (about 12): key id → sku" {
		t.Error(got)
	}
	if got := Sentences(&it)[0]; !strings.HasPrefix(got, "Deletes the table stock with ALL ITEMS (AWS last counted 12)") {
		t.Error(got)
	}
	if it.Lost = nil; !strings.HasPrefix(itemRow(&it), "loses items") {
		t.Errorf("in a plan without codes: %s", itemRow(&it))
	}
}

func TestOnlyEqualHarmlessChangesShareARow(t *testing.T) {
	code := func(last string) plan.Item { return update("Code", value.Of("a\nb"), value.Of("a\n"+last)) }
	loss := code("c")
	loss.Needs = []plan.Approval{plan.ApprovalDataLoss}
	items := []plan.Item{code("c"), code("d"), loss, code("c"), loss, code("c"), code("d")}
	for i, size := range []int{1, 1, 1, 1, 2} {
		name := fmt.Sprint("n", i)
		items = append(items, plan.Item{ID: name, Type: "AWS::IAM::Policy", Action: action.Create, Physical: name,
			Desired: value.Map{"Name": value.Of(name), "Size": value.Of(size)}})
	}
	var got []string
	for _, s := range NewReview(Alone(&plan.Plan{Items: items})).Sections {
		for _, e := range s.Entries {
			got = append(got, s.Class.Title()+" "+Noun(e.Item().Type)+" "+fmt.Sprint(len(e.Items)))
		}
	}
	want := []string{"LOSES DATA role 1", "LOSES DATA role 1", "ORDINARY role 3", "ORDINARY role 1", "ORDINARY role 1",
		"ORDINARY policy 4", "ORDINARY policy 1"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestNoDescriptionShowsASecret(t *testing.T) {
	secret := value.Of("hunter2\nhunter2").AsSensitive()
	for _, v := range []value.Value{secret, value.ListOf(secret), parse(t, allow(`"hunter2"`)).AsSensitive(),
		parse(t, `{"hunter2":1}`).AsSensitive()} {
		for _, it := range []plan.Item{update("Policy", value.Of("a\nb"), v), update("Policy", v, value.Of([]string{"a"}))} {
			c := Changes(&it)[0]
			if all := fmt.Sprint(itemRow(&it), Sentences(&it), c, Lines([]Change{c}, true)); strings.Contains(all, "hunter2") {
				t.Error(all)
			}
		}
	}
}

func TestAPlanFromBeforeCodesKeepsItsFingerprintAndItsLoss(t *testing.T) {
	text, err := os.ReadFile("testdata/without-codes.plan")
	if err != nil {
		t.Fatal(err)
	}
	p, err := plan.Decode(text)
	if err != nil {
		t.Fatal(err)
	}
	const row = "loses log events older than the new retention: retention 30 → 14 days"
	if g := NewReview(Alone(p)).Sections[0].Entries[0]; g.Class != LosesData || g.Change != row {
		t.Errorf("%q under %s", g.Change, g.Class.Title())
	}
}

func TestCallsExplainThoseThatDependOnAnUnknownValue(t *testing.T) {
	if got := Calls(&plan.Item{Calls: []string{"later Environment"}}); got != "calls to set its Environment" {
		t.Errorf("got %q", got)
	}
	if got := Calls(&plan.Item{Calls: []string{"CreateRole", "later Policies"}}); got != "CreateRole, then calls to set its Policies" {
		t.Error(got)
	}
	update := &plan.Item{Action: action.Update, Calls: []string{"UpdateFunctionCode (Code)"},
		Fields: []diff.Field{{Path: "Code", Verdict: diff.Changed}, {Path: "Layers", Verdict: diff.Unknown}}}
	if got := Calls(update); got != "UpdateFunctionCode (Code), and any calls to set its Layers" {
		t.Error(got)
	}
}
