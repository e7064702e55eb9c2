package tui

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"reclaim/engine/support/command"
	"reclaim/providers/awssim"
	"reclaim/ui/text/describe"
)

const retention = "PutRetentionPolicy"

func (w *world) retention(group string, days int) {
	w.byHand(retention, map[string]any{"logGroupName": group, "retentionInDays": days}, nil)
}

func TestOnlyHarmlessTicksOutliveAPlan(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml").press("space space space").sees("2 of 3 ticked")
		w.open("shop.yaml").sees("0 of 3 ticked")
		u.press("space r").sees("1 of 3 ticked").press("D Y").sent(retention)
	})
}

func TestAFilterHidesRowsButNotTicks(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", logs("PayLogs", 7), role("Pay", "Description: needle"))
		u := w.open("shop.yaml").press("f").enters("needle").seesNo("PayLogs").press("D").sees("PayLogs")
		u.press("esc U B esc").size(200, 50).sees("[ ] + PayLogs", "--only PayRole").press("D Y").sent("CreateRole")
	})
}

func TestTheCommandLeavesOutWhatWaitsForAnUntickedRow(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", role("Pay", ""), function("Pay", 128, "pass"), api("Api", origin))
		w.open("shop.yaml").on("PayRole").press("space").size(200, 50).sees("--only Api --yes").press("D").sees("WAITS 1 for PayRole PayFn").press("Y").sent("CreateApi")
	})
}

func TestAPlanStaysWithItsTemplate(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml")
		w.write("theirs/shop.yaml", logs("PayLogs", 90))
		w.plan(w.as("ops"), "theirs/shop.yaml")
		u.press("h esc").sees("14 → 30").press("r").sees("14 → 30").press("D")
		w.write("shop.yaml", logs("PayLogs", 60))
		u.wait(time.Second).press("Y").sees("was edited").sent()
		u.press("esc r").sees("14 → 60", "1 of 3 ticked")
	})
}

func TestAResourceThatChangedAfterThePlanIsSkipped(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml")
		w.retention("/shop/pay", 7)
		u.press("D Y").sent().sees("! ~ PayLogs").press("D").sees("7 → 30", "drift")
		w.retention("/shop/pay", 5)
		u.press("r").sees("1 of 3 ticked").press("D").sees("5 → 30", "drift").press("Y").sent(retention)
		u.press("esc p").refused("D")
	})
}

func TestTakingOverIsPlannedFirstAndTyped(t *testing.T) {
	inWorld(t, func(w *world) {
		w.byHand("CreateLogGroup", named("/shop/audit"), auditTeam)
		w.retention("/shop/audit", 14)
		w.write("shop.yaml", logs("AuditLogs", 14))
		u := w.open("shop.yaml").press("space").sees("Blocked").refused("6").sees("Press enter").press("<take-over> B").sees("0 of 1 ticked")
		u.press("space").enters("/shop/audit").sent().press("D Y").sent("TagResource")
	})
}

func TestAFailedRefreshKeepsThePlan(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml")
		w.must(os.Remove("shop.yaml"))
		u.press("r").sees("Refresh failed", "14 → 30").wait(time.Second).press("D").asked(false)
	})
}

func TestMacrosAreExpandedOnlyAfterConsent(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", role("Pay", "")+"\nTransform: TeamMacro")
		w.open("shop.yaml").sees("D allow").press("r Y D").asked(true).sees("TeamMacro").sent().press("Y").seesNo("D allow")
		_, err := os.Stat("reclaim.yaml")
		w.must(err)
	})
}

func TestNewOutputsAloneCanBeDeployed(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", ""))
		w.write("shop.yaml", role("Pay", "")+"\nOutputs: {Payer: {Value: !Ref PayRole}}")
		w.open("shop.yaml").press("D Y").sent().press("esc").sees("Payer shop-pay").press("enter D").asked(false)
	})
}

// versionedLogs has a log group whose name may follow an update of the launch template.
func versionedLogs(size string) []string {
	return []string{
		"Template: {Type: AWS::EC2::LaunchTemplate, Properties: {LaunchTemplateData: {InstanceType: " + size + "}}}",
		`Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: !Sub "v${Template.LatestVersionNumber}"}}`,
	}
}

func TestAPlanShowsWhatMayFollowAndWhatIsLeftAlone(t *testing.T) {
	inWorld(t, func(w *world) {
		const kept = "Kept: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: kept, RetentionInDays: 7, Tags: [{Key: size, Value: %s}]}}"
		w.must(os.WriteFile("reclaim.yaml", []byte("ignore: {Kept: RetentionInDays}"), 0o600))
		w.deploy("shop.yaml", append(versionedLogs("t3.micro"), fmt.Sprintf(kept, "micro"))...)
		w.must(w.cloud.Do(awssim.Action{Op: "PutRetentionPolicy", Params: map[string]any{"logGroupName": "kept", "retentionInDays": 90}}))
		w.write("shop.yaml", append(versionedLogs("t3.small"), fmt.Sprintf(kept, "small"))...)
		w.open("shop.yaml").on("Logs").sees("only if the deploy changes").on("Kept").press("enter").sees("LEFT ALONE", "managed by others")
	})
}

// logsOfALostRole deploys a log group that is named after a role's ID, and deletes the role. It returns the group's name.
// The role will return under its name, so the plan cannot tell whether the group must be replaced.
func (w *world) logsOfALostRole() string {
	w.undoDrift()
	w.deploy("shop.yaml", role("Pay", ""), "Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: !GetAtt PayRole.RoleId}}")
	lost := w.cloud.State().Roles[0]
	w.must(w.cloud.Do(awssim.Action{Op: "DeleteRole", Params: map[string]any{"RoleName": lost.Name}}))
	time.Sleep(time.Hour)
	return lost.ID
}

// S25: a replacement that only the run discovers needs its own answer too.
func TestAPossibleReplacementNeedsItsOwnConsent(t *testing.T) {
	for consent, deletes := range map[bool][]string{false: nil, true: {"CreateLogGroup", "DeleteLogGroup"}} {
		inWorld(t, func(w *world) {
			w.logsOfALostRole()
			u := w.open("shop.yaml").on("Logs").press("<replace>")
			if !consent {
				u.press("U B")
			}
			if u.press("D Y"); consent {
				u.typesWord()
			}
			u.sent(append(deletes, "CreateRole")...)
		})
	}
}

func TestACDKAppWithSeveralStacksIsOneList(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("app/out/Base.yaml", role("Base", ""))
		w.write("app/out/Front.yaml", role("Front", ""))
		const stack = `{"type": "aws:cloudformation:stack", "environment": "aws://unknown-account/unknown-region", "properties": {"templateFile": `
		manifest := `{"version": "36.0.0", "artifacts": {"Base": ` + stack + `"Base.yaml"}}, "Front": ` + stack + `"Front.yaml"}}}}`
		w.must(os.WriteFile("app/out/manifest.json", []byte(manifest), 0o600))
		w.start(Options{Plan: new(command.PlanOf("app/out", ""))}).sees("Base BaseRole", "Front FrontRole", "2 of 2 ticked")
	})
}

func TestANewerAssemblyIsOnlyCountedAmongTheNotes(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("app/out/Base.yaml", role("Base", ""))
		manifest := `{"version": "999.0.0", "artifacts": {"Base": {"type": "aws:cloudformation:stack", ` +
			`"environment": "aws://unknown-account/unknown-region", "properties": {"templateFile": "Base.yaml"}}}}`
		w.must(os.WriteFile("app/out/manifest.json", []byte(manifest), 0o600))
		a := w.as("dev")
		var told []string
		a.Notify = func(note string) { told = append(told, note) }
		_, err := a.Planner.Open(w.Context(), command.PlanOf("app/out", ""))
		w.must(err)
		if strings.Contains(strings.Join(told, " "), "999.0.0") {
			w.Errorf("the version was announced: %q", told)
		}
		w.open("app/out").sees("1 note").seesNo("999.0.0").press("G").sees("999.0.0")
	})
}

// Pasting does not count, so every keyboard must have the letters.
func TestTheNameToTypeCanBeTyped(t *testing.T) {
	for physical, want := range map[string]string{"/shop/mail": "/shop/mail", "": "ID", "mail ": "ID", "漢字": "ID", "a\x1b": "ID"} {
		if got := describe.NameToType(physical, "ID"); got != want {
			t.Errorf("%q: type %q, want %q", physical, got, want)
		}
	}
}

func TestAFailedRefreshShowsNoEscapedLineEnds(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml")
		w.write("shop.yaml", role("Pay", "First: 1"), role("Cart", "Second: 1"))
		u.press("r").sees("First").seesNo(`\n`).press("z").sees("Second")
	})
}

func TestAPlanShowsWhyASettingCannotBeRead(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", policy(`"s3:GetObject"`)))
		w.fault(awssim.Denied, "ListRolePolicies", -1)
		w.open("shop.yaml").on("PayRole").sees("ListRolePolicies").press("enter").sees("BLOCKED iam:ListRolePolicies is denied", "PolicyDocument")
	})
}

func TestConsentToAPossibleReplacementCanBeTakenBack(t *testing.T) {
	inWorld(t, func(w *world) {
		w.logsOfALostRole()
		w.open("shop.yaml").on("Logs").press("<replace>").on("Logs").press("<keep> D Y").sent("CreateRole")
	})
}

// S61
func TestNoTickSplitsAChange(t *testing.T) {
	shop := func(group, trace string) []string {
		setting := "%s: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Sub '%s'}}"
		return []string{logs(group, 7), "Trace: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: " + trace + "}}",
			fmt.Sprintf(setting, "Access", "${"+group+"}"), fmt.Sprintf(setting, "Worker", "${"+group+"} ${Trace}")}
	}
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", shop("OldLogs", "one")...)
		w.write("shop.yaml", shop("NewLogs", "two")...)
		u := w.open("shop.yaml").press("T").size(200, 50).sees("waits for Trace", "--only NewLogs --yes")
		u.on("Access").press("space").on("Access").press("space")
		u.press("D").sees("WAITS").press("Y").sent("CreateLogGroup", retention)
	})
}
