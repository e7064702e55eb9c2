package tui

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/workspace"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
	"reclaim/ui/text/describe"
)

// stepsOfRun checks the steps of one of the stack shop's runs, counted from 0, and returns those that are not done.
func (w *world) stepsOfRun(a *app.App, number int) []repair.Step {
	w.Helper()
	shop, err := a.FindStack(w.Context(), "shop")
	w.must(err)
	runs, err := a.Runs(w.Context(), shop)
	w.must(err)
	steps, err := a.Repair.StepStates(w.Context(), &runs[number], true)
	w.must(err)
	return lists.Filter(steps, func(s repair.Step) bool { return s.State != repair.StepDone })
}

var columnGaps = regexp.MustCompile(` {2,}`)

// compares checks the state, the remark and the comparison of a run's first unfinished step, and returns that step.
func (w *world) compares(run int, want ...string) repair.Step {
	w.Helper()
	step := w.stepsOfRun(w.as("ops"), run)[0]
	got := []string{string(step.State) + ": " + describe.InAWS(&step)}
	for _, l := range stepComparison(&step, widestTable, 10) {
		text := columnGaps.ReplaceAllString(strings.TrimSpace(l.String()), " | ")
		if text != "before | requested | in AWS" {
			got = append(got, text)
		}
	}
	if strings.Join(got, "\n") != strings.Join(want, "\n") {
		w.Errorf("the comparison is\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	return step
}

// deployDenied deploys the stack shop while AWS denies an operation. A function's configuration cannot be taken back.
func (w *world) deployDenied(operation string, resources ...string) {
	w.fault(awssim.Denied, operation, -1)
	w.cloud.AddFault(awssim.Fault{Operation: "UpdateFunctionConfiguration", Kind: awssim.Denied, Skip: 1, Times: -1})
	w.deploy("shop.yaml", resources...)
}

func payFunction(code, properties string) string {
	return role("Pay", "") + "\n  " + strings.Replace(function("Pay", 128, code), "MemorySize: 128", properties, 1)
}

func variables(entries string) string { return "Environment: {Variables: {" + entries + "}}" }

func TestAFailedUpdateShowsThePartThatAWSHas(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.deploy("shop.yaml", payFunction("old", variables("TABLE: blue, DEBUG: all")+", ReservedConcurrentExecutions: 5"))
		w.deployDenied("UpdateFunctionCode", logs("Audit", 7),
			payFunction("new", variables("TABLE: green, LOGS: !GetAtt Audit.Arn")+", ReservedConcurrentExecutions: 20"))
		w.compares(1, "failed: AWS shows 2 of 5",
			"Code | old | new | unverified",
			"env DEBUG | all | (none) | all", // The old code still runs, so it keeps its variable.
			"env LOGS | (none) | arn:aws:logs:eu-wes…oup:/shop/audit:* | as requested",
			"env TABLE | blue | green | green",
			"ReservedConcurrentExecutions | 5 | 20 | 5")
	})
}

func TestValuesNeverFinishAKilledUpdate(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", "Description: old"))
		w.write("shop.yaml", role("Pay", "Description: new"))
		w.kill("shop.yaml", "UpdateRole")
		step := w.compares(1, "unknown: AWS shows the new value", "Description | old | new | new")
		if comparisonCaveat(&step) == "" {
			w.Error("matching values have no warning")
		}
		w.byHand("UpdateRole", map[string]any{"RoleName": "shop-pay", "Description": "edited"}, nil)
		w.compares(1, "unknown: AWS shows no new value", "Description | old | new | edited")
	})
}

func TestAnOldValueMayBeLateOnlyWithinTheVisibilityDelay(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("Audit", 7))
		w.write("shop.yaml", logs("Audit", 30))
		w.fault(awssim.NotExecutedUnanswered, retention, -1)
		w.kill("shop.yaml")
		step := w.compares(1, "unknown: AWS shows no new value", "RetentionInDays | 7 | 30 | 7 (AWS may lag)")
		time.Sleep(time.Until(step.RecheckAt))
		step = w.compares(1, "unknown: AWS shows no new value", "RetentionInDays | 7 | 30 | 7")
		if !step.RecheckAt.IsZero() {
			w.Error("the step asks for a second refresh")
		}
	})
}

func TestAComparisonShowsNoSecret(t *testing.T) {
	inShortWorld(t, func(w *world) {
		for _, name := range []string{"first", "second"} {
			w.byHand("CreateSecret", map[string]any{"Name": name, "SecretString": "hunter2" + name}, nil)
		}
		const first = `FIRST: "{{resolve:secretsmanager:first}}", KEY: !Ref Key, `
		const parameter = "\nParameters: {Key: {Type: String, NoEcho: true, Default: hunter2"
		w.deploy("shop.yaml", payFunction("old", variables(first+"SECOND: none, WAS: !Ref Key"))+parameter+"old}}")
		second := first + `SECOND: "{{resolve:secretsmanager:second}}", WAS: plain`
		for i, attempt := range []struct{ denied, remark, shown string }{
			{"UpdateFunctionConfiguration", "AWS shows 0 of 4", "as before"},
			{"UpdateFunctionCode", "AWS shows 2 of 4", "as requested"},
		} {
			w.cloud.ClearFaults()
			w.deployDenied(attempt.denied, payFunction("new", variables(second))+parameter+"new}}")
			calls := len(w.cloud.Log())
			step := w.compares(i+1, "failed: "+attempt.remark,
				"Code | old | new | unverified",
				"env KEY | (secret) | (secret) | "+attempt.shown,
				"env SECOND | (secret) | (secret) | unverified",
				"env WAS | (secret) | (secret) | "+attempt.shown)
			encoded, err := json.Marshal(step)
			w.must(err)
			if strings.Contains(string(encoded), "hunter2") || w.countCalls(calls, "GetSecretValue") > 0 {
				w.Errorf("the check has read or shown a secret: %s", encoded)
			}
		}
	})
}

func (w *world) countCalls(after int, operation string) int {
	return len(lists.Filter(w.cloud.LogAfter(after), func(r awssim.Request) bool { return r.Operation == operation }))
}

func TestAComparisonFollowsTheItemsOfLists(t *testing.T) {
	group := func(tags string, ports ...int) string {
		rules := lists.Map(ports, func(port int) string {
			return fmt.Sprintf("{IpProtocol: tcp, FromPort: %d, ToPort: %[1]d, CidrIp: 10.0.0.0/8}", port)
		})
		return "Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}\n  " +
			"Web: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: web, VpcId: !Ref Vpc, Tags: [" + tags +
			"], SecurityGroupIngress: [" + strings.Join(rules, ", ") + "]}}"
	}
	inShortWorld(t, func(w *world) {
		w.deploy("shop.yaml", group("{Key: old, Value: a}", 80, 81))
		w.deployDenied("RevokeSecurityGroupIngress", group("{Key: new, Value: b}", 443))
		w.compares(1, "failed: AWS shows 1 of 5",
			"SecurityGroupIngress | (none) | tcp 443 10.0.0.0/8 | tcp 443 10.0.0.0/8",
			"SecurityGroupIngress | tcp 80 10.0.0.0/8 | (none) | tcp 80 10.0.0.0/8",
			"SecurityGroupIngress | tcp 81 10.0.0.0/8 | (none) | tcp 81 10.0.0.0/8",
			"Tags[new] | (none) | b | (none)",
			"Tags[old] | a | (none) | a")
		w.cloud.ClearFaults()
		w.write("shop.yaml", group("{Key: newer, Value: c}", 443))
		w.kill("shop.yaml", "CreateTags")
		w.compares(2, "unknown: AWS shows 3 of 4",
			"SecurityGroupIngress | tcp 80 10.0.0.0/8 | (none) | (none)",
			"SecurityGroupIngress | tcp 81 10.0.0.0/8 | (none) | (none)",
			"Tags[newer] | (none) | c | c",
			"Tags[old] | a | (none) | a (AWS may lag)")
	})
}

func TestAMapKeyInQuotesIsNoListItem(t *testing.T) {
	tagged := func(team string) string {
		return `Api: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: api, ProtocolType: HTTP, Tags: {"shop.team": ` + team + "}}}"
	}
	inShortWorld(t, func(w *world) {
		w.deploy("shop.yaml", tagged("red"))
		w.write("shop.yaml", tagged("blue"))
		w.kill("shop.yaml", "TagResource")
		w.compares(1, "unknown: AWS shows the new value", "Tags[shop.team] | red | blue | blue")
	})
}

func TestScreensOfAFailedUpdateOfAPolicy(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", policy(`"dynamodb:GetItem"`)))
		w.deployDenied("PutRolePolicy", role("Pay", policy(`"dynamodb:Scan"`)))
		u := w.open("").press("enter").picture("recovery-policy")
		u.sees("AWS shows no new value", "in AWS: as before", "dynamodb:GetItem", "dynamodb:Scan").seesNo(`"]`, "shows the rest")
	})
}

func TestADeniedPropertyIsBlocked(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", "Description: old"))
		w.deployDenied("AttachRolePolicy", role("Pay", `Description: new, ManagedPolicyArns: ["arn:aws:iam::aws:policy/ReadOnlyAccess"]`))
		w.fault(awssim.Denied, "ListAttachedRolePolicies", -1)
		w.compares(1, "failed: AWS shows 1 of 2",
			"Description | old | new | new",
			"ManagedPolicyArns | (none) | arn:aws:iam::aws:p…cy/ReadOnlyAccess | blocked (cannot be read)")
	})
}

func TestAFailedReadKeepsTheReasonOfAFailure(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", "Description: old"))
		w.deployDenied("UpdateRole", role("Pay", "Description: new"))
		w.fault(awssim.Denied, "GetRole", -1)
		offline := w.as("ops")
		offline.OpenCloud = func(context.Context, workspace.CloudConfig, []string) (workspace.Cloud, error) {
			return nil, errors.New("no credentials")
		}
		for readError, a := range map[string]*app.App{"GetRole": w.as("ops"), "no credentials": offline} {
			step := w.stepsOfRun(a, 1)[0]
			keepsFailure := step.State == repair.StepFailed && strings.Contains(step.Reason, "UpdateRole")
			saysUnread := describe.InAWS(&step) == describe.NotRead && strings.Contains(describe.StepRead(&step), readError)
			if !keepsFailure || !saysUnread || step.Fields[0].Shows != repair.ShowsUnread {
				w.Errorf("after the error %q, the step is %+v", readError, step)
			}
		}
	})
}

func TestAFailedDeleteSaysOnlyWhetherTheResourceExists(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", ""), logs("Audit", 7))
		w.deployDenied("DeleteLogGroup", role("Pay", ""))
		w.compares(1, "failed: exists", "In AWS: exists")
		w.byHand("DeleteLogGroup", named("/shop/audit"), nil)
		w.compares(1, "failed: not found", "In AWS: not found")
	})
}

func TestNothingIsComparedWithAnotherResourceOrAfterALaterRun(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("Audit", 7))
		w.deployDenied(retention, logs("Audit", 30))
		w.deployDenied(retention, logs("Audit", 60))
		w.compares(1, "failed: ")
		w.compares(2, "failed: AWS shows no new value", "RetentionInDays | 7 | 60 | 7")
		w.byHand("DeleteLogGroup", named("/shop/audit"), nil)
		w.compares(2, "failed: not found", "In AWS: not found")
		w.byHand("CreateLogGroup", named("/shop/audit"), auditTeam)
		w.compares(2, "failed: ")
	})
}

func TestAnAcceptedUpdateIsReadOnce(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.killServiceUpdate(awssim.Fault{Kind: awssim.RolledBack})
		time.Sleep(time.Hour)
		calls := len(w.cloud.Log())
		steps := lists.Filter(w.stepsOfRun(w.as("ops"), 1), func(s repair.Step) bool { return s.State == repair.StepFailed })
		if reads := w.countCalls(calls, "GetResource"); reads != 1 || describe.InAWS(&steps[0]) != "AWS shows no new value" {
			w.Errorf("after %d reads, the step is %+v", reads, steps[0])
		}
	})
}

func TestEachOfManyUnfinishedUpdatesIsReadOnce(t *testing.T) {
	inWorld(t, func(w *world) {
		roles := func(description string) []string {
			return many(16, func(n string) string { return role("Job"+n, "Description: "+description) })
		}
		w.deploy("shop.yaml", roles("old")...)
		w.write("shop.yaml", roles("new")...)
		w.cloud.AddFault(awssim.Fault{Operation: "UpdateRole", Kind: awssim.AnsweredLate, Delay: time.Hour, Times: -1})
		w.kill("shop.yaml")
		calls := len(w.cloud.Log())
		steps := w.stepsOfRun(w.as("ops"), 1)
		compared := lists.Where(steps, func(s *repair.Step) bool { return describe.InAWS(s) == "AWS shows the new value" })
		if reads := w.countCalls(calls, "GetRole"); reads != 16 || len(compared) != 16 {
			w.Errorf("%d reads have compared %d of 16 steps", reads, len(compared))
		}
	})
}
