package forecast_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"reclaim/engine/app/handover"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func TestMain(m *testing.M) { rig.Main(m) }

// world is the real application and a simulated cloud with the stack shop, on synctest's clock.
type world struct {
	*testing.T
	cloud   *awssim.Server
	dir     string
	request handover.ReviewRequest
}

func inWorld(t *testing.T, story func(*world)) {
	synctest.Test(t, func(t *testing.T) {
		cloud, err := awssim.New(awssim.Config{})
		w := &world{T: t, cloud: cloud, dir: t.TempDir()}
		w.must(err)
		defer cloud.Close()
		w.request.Stack = "shop"
		story(w)
	})
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func (w *world) do(op string, params ...any) {
	w.Helper()
	members := map[string]any{}
	for pair := range slices.Chunk(params, 2) {
		members[pair[0].(string)] = pair[1]
	}
	w.must(w.cloud.Do(awssim.Action{Op: op, Params: members}))
}

func (w *world) build(templates ...string) {
	w.Helper()
	w.must(w.cloud.BuildStack("shop", nil, templates...))
}

func (w *world) write(name, text string) string {
	path := filepath.Join(w.dir, name)
	w.must(os.WriteFile(path, []byte(text), 0o644))
	return path
}

// review forecasts the request. Every test thereby shows that the cloud gets only reads, and that no store is made.
func (w *world) review() (first, whole *handover.Review) {
	w.Helper()
	a := rig.NewApp(w.dir, w.cloud)
	defer a.Close()
	earlier := len(w.cloud.Log())
	first, err := a.Handover.Review(w.Context(), w.request)
	w.must(err)
	whole, err = first.Compare(w.Context())
	w.must(err)
	for _, r := range w.cloud.LogAfter(earlier) {
		if r.Changing {
			w.Errorf("the review sent %s", r.Operation)
		}
	}
	if stores, _ := filepath.Glob(filepath.Join(w.dir, "*", "*.db")); len(stores) > 0 {
		w.Errorf("the review made %s", stores)
	}
	return first, whole
}

func (w *world) forecast(template string) *plan.Plan {
	w.Helper()
	if template != "" {
		w.request.Targets = []string{w.write("shop.json", template)}
	}
	_, whole := w.review()
	w.must(whole.Steps[0].Err)
	return whole.Steps[0].Plan
}

// rows compares all that a forecast has to say: "ID action", "?" after a possible replacement, its causes, and its risks.
func (w *world) rows(p *plan.Plan, want ...string) {
	w.Helper()
	var got []string
	for _, it := range slices.Concat(p.Forecast.Obstacles, p.Items) {
		if it.Action == action.Noop && len(it.Outlook.Risks) == 0 {
			continue
		}
		row := it.ID + " " + string(it.Action)
		if it.MayBeReplaced() {
			row += "?"
		}
		if len(it.CausedBy) > 0 {
			row += " after " + strings.Join(it.CausedBy, ",")
		}
		if len(it.Outlook.Risks) > 0 {
			row += fmt.Sprint(" ", it.Outlook.Risks)
		}
		got = append(got, row)
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		w.Errorf("rows:\n got %q\nwant %q\nnotes %q", got, want, p.Notes)
	}
}

// says checks that a row has a sentence.
func (w *world) says(p *plan.Plan, id string, code words.Code) {
	w.Helper()
	for _, it := range slices.Concat(p.Forecast.Obstacles, p.Items) {
		if messages := slices.Concat(it.Why, it.Outlook.Fails, it.Outlook.MayFail, it.Outlook.Unchecked); it.ID == id && !messages.Has(code) {
			w.Errorf("%s lacks %s: %q", id, code, lists.Map(messages, words.Message.String))
		} else if it.ID == id {
			return
		}
	}
	w.Errorf("no row %s with %s", id, code)
}

func resources(declarations ...string) string {
	return `{"Resources": {` + strings.Join(declarations, ",") + `}}`
}

// with adds a section to a template.
func with(template, name, body string) string {
	return fmt.Sprintf(`{%q: {%s}, %s`, name, body, template[1:])
}

func declare(id, typ, properties string, attributes ...string) string {
	return fmt.Sprintf(`%q: {%s}`, id, strings.Join(append(attributes, fmt.Sprintf(`"Type": %q, "Properties": {%s}`, typ, properties)), ", "))
}

func queue(id, properties string, attributes ...string) string {
	return declare(id, "AWS::SQS::Queue", properties, attributes...)
}

func parameter(id, value string) string {
	return declare(id, "AWS::SSM::Parameter", `"Type": "String", "Value": `+value)
}

func table(id, key, more string, attributes ...string) string {
	return declare(id, "AWS::DynamoDB::Table", fmt.Sprintf(`%s "BillingMode": "PAY_PER_REQUEST",
		"AttributeDefinitions": [{"AttributeName": %[2]q, "AttributeType": "S"}], "KeySchema": [{"AttributeName": %[2]q, "KeyType": "HASH"}]`,
		more, key), attributes...)
}

func logs(id, name string, days int) string {
	return declare(id, "AWS::Logs::LogGroup", fmt.Sprintf(`"LogGroupName": %q, "RetentionInDays": %d`, name, days))
}

func ref(id string) string       { return fmt.Sprintf(`{"Ref": %q}`, id) }
func att(id, name string) string { return fmt.Sprintf(`{"Fn::GetAtt": [%q, %q]}`, id, name) }

const retained = `"DeletionPolicy": "Retain", "UpdateReplacePolicy": "Retain"`
