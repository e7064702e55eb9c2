package providers_test

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/model/value"
	"reclaim/providers"
)

func TestWhatAServiceWouldRefuseIsFoundOffline(t *testing.T) {
	const function = `{"Runtime": "nodejs22.x", "Code": {"ZipFile": "x"}, `
	for _, c := range []struct {
		typ, params string
		good, bad   []string
	}{
		{"AWS::Events::Rule", `{"ScheduleExpression": %q}`,
			[]string{"rate(1 hour)", "Rate (1 Hour)", "rate(5 minutes)", "cron(0 12 * * ? *)", "cron(5, 0, 1, *, ?, *)", "cron(0/5 8-17 ? * MON-FRI *)"},
			[]string{"rate(1 hours)", "rate(5 minute)", "rate(0 days)", "rate(2 weeks)", "rate()",
				"daily", "cron(0 12 * * *)", "cron(0 12 * * * *)"}},
		{"AWS::Lambda::Function", function + `"Handler": %q}`, []string{"index.main"}, []string{"app.handler"}},
		{"AWS::Lambda::Function", function + `"Handler": "index.h", "Environment": {"Variables": {%q: "x"}}}`, []string{"TABLE_1", "AWS_STAGE"},
			[]string{"AWS_REGION", "MY-VAR", "A", strings.Repeat("A", 4096)}},
	} {
		schema, _ := providers.Lookup(c.typ)
		for want, texts := range [][]string{c.good, c.bad} {
			for _, text := range texts {
				params, err := value.ParseJSON(fmt.Appendf(nil, c.params, text))
				if err != nil {
					t.Fatal(err)
				}
				if got := schema.Check(params.Fields()); len(got) != want {
					t.Errorf("%.40s: problems %v, want %d", text, got, want)
				}
			}
		}
	}
}
