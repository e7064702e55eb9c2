package project

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
)

func TestATestHasACommandAndATimeLimit(t *testing.T) {
	for text, limit := range map[string]time.Duration{
		"verify: npm run smoke":                        10 * time.Minute,
		"verify: |\n  npm run smoke\n":                 10 * time.Minute,
		"verify: {timeout: 3h, run: ' npm run smoke'}": 3 * time.Hour,
	} {
		f, err := parse(FileName, []byte(text))
		if err != nil || f.Verify.Command != "npm run smoke" || f.Verify.Limit() != limit {
			t.Errorf("%q gives %+v, %v", text, f.Verify, err)
		}
	}
}

func TestAStacksOwnAlarmKeysWin(t *testing.T) {
	f, err := parse(FileName, []byte(`
stacks:
  api: {template: api.yaml}
  data: {template: data.yaml, alarms: [Throttles], protect: true}
  jobs: {template: jobs.yaml, alarms: []}
  Prod-Web: {alarm-time: 0}
alarms: '*'
alarm-time: 5m
`))
	if err != nil {
		t.Fatal(err)
	}
	for stack, want := range map[string]struct {
		alarms []string
		time   time.Duration
	}{
		"api":      {[]string{"*"}, 5 * time.Minute},
		"data":     {[]string{"Throttles"}, 5 * time.Minute},
		"jobs":     {nil, 5 * time.Minute},
		"Prod-Web": {[]string{"*"}, 0},
		"unlisted": {[]string{"*"}, 5 * time.Minute},
	} {
		got := f.Entry(stack).Guards.Guards
		if !slices.Equal(got.Values(record.GuardAlarms), want.alarms) || got.AlarmTime() != want.time {
			t.Errorf("%s has the guards %v", stack, got)
		}
	}
}

func TestEachMistakeInAVerificationIsOneProblemAtItsPlace(t *testing.T) {
	for _, c := range []struct {
		text      string
		line, col int
		says      string
	}{
		{"verify: true", 1, 9, `verify: expected a shell command, found "true". Write one string, such as verify: npm run smoke`},
		{"verify:\n  - npm test", 2, 3, "verify: expected a shell command, found a list"},
		{"verify:\n  timeout: 20m", 2, 3, "verify: it has no command. Add the command"},
		{"verify:\n  run: [a]", 2, 8, "verify.run: expected a shell command, found a list"},
		{"verify:\n  runs: a", 2, 3, "Did you mean run?"},
		{"verify:\n  run: a\n  timeout: 20", 3, 12, `verify.timeout: found "20". Write a time`},
		{"verify:\n  run: a\n  timeout: 0s", 3, 12, "above 0"},
		{"verify:\n  run: a\n  timeout: 181m", 3, 12, "up to 3h"},
		{"alarms:\n  - '*'\n  - Errors", 3, 5, `alarms: expected a pattern, found "Errors"`},
		{"alarms:\n  - {a: b}", 2, 5, "alarms: expected an alarm, found a map"},
		{"alarm-time: -1m", 1, 13, "alarm-time: found"},
		{"alarm-time: 4h", 1, 13, "from 0 to 3h"},
	} {
		_, err := parse(FileName, []byte(c.text))
		problems, _ := errors.AsType[template.Problems](err)
		if len(problems) != 1 {
			t.Errorf("%q gives %v", c.text, err)
			continue
		}
		if p := problems[0]; p.Line != c.line || p.Col != c.col || !strings.Contains(p.Message(), c.says) {
			t.Errorf("%q gives %v", c.text, err)
		}
	}
}
