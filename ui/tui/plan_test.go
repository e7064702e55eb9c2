package tui

import (
	"os"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
)

const retention = "PutRetentionPolicy"

func (w *world) retention(group string, days int) {
	w.byHand(retention, map[string]any{"logGroupName": group, "retentionInDays": days}, nil)
}

func TestOnlyACapitalYThatWasNotTypedAheadSends(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml").press("Y D enter D esc D tab enter").seesNo("Go back")
		u.types("DY").wait(100 * time.Millisecond).types("Y").settle().press("y space").sees("Go back")
		u.send(tea.PasteMsg{Content: "Y"})
		u.size(30, 8).press("Y").sees("needs 40 columns").size(80, 24).sent()
		u.press("Y").sent(retention)
	})
}

// S25: data goes only by its typed name, and never in bulk.
func TestALossNeedsItsTypedName(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml").press("U B").sees("1 of 3 ticked")
		u.on("MailRole").press("B").enters("1").sees("2 of 3 ticked")
		u.on("MailLogs").press("space").send(tea.PasteMsg{Content: "/shop/mail"})
		u.press("ctrl+v enter").enters("/shop/mai").sees("2 of 3 ticked").enters("l").sees("3 of 3 ticked").sent()
		u.press("D Y").sent(retention, "DeleteRole", "DeleteLogGroup")
	})
}

func TestOnlyHarmlessTicksOutliveAPlan(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml").press("space").enters("/shop/mail").press("space space").sees("2 of 3 ticked")
		w.open("shop.yaml").sees("0 of 3 ticked")
		u.press("space r").sees("1 of 3 ticked").press("D Y").sent(retention)
	})
}

func TestEveryDeleteMustHaveBeenOnTheScreen(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("site.yaml", many(20, func(n string) string { return file("F"+n, n) })...)
		u := w.open("").press("X B").enters("20").size(60, 12).press("D Y").sees("Read all").press("G Y").sees("Read all")
		for u.press("g"); !u.m.top().base().pager.Shown(21); {
			u.press("pgdown")
		}
		u.press("Y enter").sees("Not the same").enters("site").finish().sees("destroyed: 20 of 20")
	})
}

func TestAFilterHidesRowsButNotTicks(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", logs("PayLogs", 7), role("Pay", "Description: needle"))
		u := w.open("shop.yaml").press("f").enters("needle").seesNo("PayLogs").press("D").sees("PayLogs")
		u.press("esc U B esc").sees("[ ] + PayLogs", "--only PayRole").press("D Y").sent("CreateRole")
	})
}

func TestTheCommandLeavesOutWhatWaitsForAnUntickedRow(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", role("Pay", ""), function("Pay", 128, "pass"), api("Api", origin))
		w.open("shop.yaml").on("PayRole").press("space").sees("--only Api --yes").press("D").sees("left out: PayFn").press("Y").sent("CreateApi")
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
		u.press("esc r").sees("14 → 60", "0 of 3 ticked")
	})
}

func TestAQuestionIsVoidOnceSomebodyElseDeploys(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml").press("D")
		w.write("theirs/shop.yaml", logs("MailLogs", 14), role("Mail", ""), logs("PayLogs", 90))
		w.slow(5*time.Second, retention)
		w.begin(w.Context(), "ops", "theirs/shop.yaml")
		u.wait(2*time.Second).press("Y").sees("Not now", "Deploy shop?").wait(10 * time.Second).press("Y").sees("deployed meanwhile")
		u.press("esc D").sees("Nothing is ticked").sent(retention)
	})
}

func TestWhatChangedInAWSAfterThePlanIsNotSent(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml")
		w.retention("/shop/pay", 7)
		u.press("D Y").sent().sees("NOT DONE 1").press("D").sees("7 → 30", "drift")
		w.retention("/shop/pay", 5)
		u.press("r").sees("0 of 3 ticked").press("space D Y").sent(retention)
		u.press("esc p D").sees("has run already")
	})
}

func TestTakingOverIsPlannedFirstAndTyped(t *testing.T) {
	inWorld(t, func(w *world) {
		w.byHand("CreateLogGroup", named("/shop/audit"), auditTeam)
		w.retention("/shop/audit", 14)
		w.write("shop.yaml", logs("AuditLogs", 14))
		u := w.open("shop.yaml").press("space").sees("Blocked").press("7").sees("Press 1, 2, 3").press("3 B").sees("0 of 1 ticked")
		u.press("space").enters("/shop/audit").sent().press("D Y").sent("TagResource")
	})
}

func TestAFailedRefreshKeepsThePlan(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml")
		w.must(os.Remove("shop.yaml"))
		u.press("r").sees("Refresh failed", "14 → 30").wait(time.Second).press("D").seesNo("Go back")
	})
}

func TestTheQuestionWarnsOfExpiringCredentials(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", table("Stock", "id"))
		w.expires = time.Now().Add(time.Minute)
		w.open("shop.yaml").press("D").sees("credentials expire")
	})
}

// S32: no view, search or copy gives a secret away.
func TestSecretsStayHidden(t *testing.T) {
	inWorld(t, func(w *world) {
		secret := func(text string) string {
			return role("Pay", "Description: !Ref Key") +
				"\nParameters: {Key: {Type: String, NoEcho: true, Default: " + text + "}}\nOutputs: {K: {Value: !Ref Key}}"
		}
		w.deploy("shop.yaml", secret("swordfish1"))
		w.write("shop.yaml", secret("swordfish2"))
		u := w.open("shop.yaml").size(200, 300).press("/").enters("swordfish").sees("Nothing matches")
		for _, keys := range []string{"g", "y", "esc enter x", "v", "esc D", "Y", "y", "esc esc", "h enter"} {
			u.press(keys).seesNo("swordfish")
		}
		u.sent("UpdateRole")
	})
}

func TestMacrosAreExpandedOnlyAfterConsent(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", role("Pay", "")+"\nTransform: TeamMacro")
		w.open("shop.yaml").sees("D allow").press("r Y D").sees("Expand the macros?").sent().press("Y").seesNo("D allow")
		_, err := os.Stat("reclaim.yaml")
		w.must(err)
	})
}

func TestNewOutputsAloneCanBeDeployed(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", ""))
		w.write("shop.yaml", role("Pay", "")+"\nOutputs: {Payer: {Value: !Ref PayRole}}")
		w.open("shop.yaml").press("D Y").sent().press("esc").sees("Payer shop-pay").press("enter D").seesNo("Go back")
	})
}

// S25: a replacement that only the run discovers needs the typed name too.
func TestAPossibleReplacementNeedsItsOwnConsent(t *testing.T) {
	for consent, deletes := range map[bool][]string{false: nil, true: {"CreateLogGroup", "DeleteLogGroup"}} {
		inWorld(t, func(w *world) {
			w.deploy("shop.yaml", "Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: old}}")
			w.write("shop.yaml", api("Api", origin), "Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: !Ref Api}}")
			u := w.open("shop.yaml").on("Logs").press("2").enters("old")
			u.press(when(!consent, "U B") + " D Y").sent(append(deletes, "CreateApi")...)
		})
	}
}

func TestAMissingSecretIsAskedForOncePerStack(t *testing.T) {
	for _, declared := range []string{"", ", Default: none"} {
		inWorld(t, func(w *world) {
			const parameter = "\nParameters: {Key: {Type: String, NoEcho: true, MinLength: 4"
			w.write("shop.yaml", role("Pay", "Description: !Ref Key")+parameter+"}}")
			w.write("other.yaml", role("Other", "Description: !Ref Key")+parameter+"}}")
			u := w.open("shop.yaml").press("enter").enters("no").press("enter").types("swordfish").seesNo("swordfish")
			u.press("enter D Y").sent("CreateRole").press("esc").on("shop").press("enter").sees("Nothing to change")
			u.press("esc").on("other.yaml").press("enter").sees("type Key")
			w.write("shop.yaml", role("Pay", "Description: !Ref Key")+parameter+declared+"}}")
			w.open("").press("enter enter").enters("swordfish").sees("Nothing to change")
		})
	}
}

func TestNoQuestionIsAskedWhenEverythingTickedWaits(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", role("Pay", ""), function("Pay", 128, "pass"))
		w.open("shop.yaml").press("space").sees("waits for PayRole").press("D").seesNo("Go back")
	})
}

func TestACDKAppWithSeveralStacksOffersThem(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("app/out/Base.yaml", role("Base", ""))
		w.write("app/out/Front.yaml", role("Front", ""))
		const stack = `{"type": "aws:cloudformation:stack", "environment": "aws://unknown-account/unknown-region", "properties": {"templateFile": `
		manifest := `{"version": "36.0.0", "artifacts": {"Base": ` + stack + `"Base.yaml"}}, "Front": ` + stack + `"Front.yaml"}}}}`
		w.must(os.WriteFile("app/out/manifest.json", []byte(manifest), 0o600))
		w.open("app/out").on("Front").press("enter").sees("FrontRole", "1 of 1 ticked")
	})
}

func TestTheQuestionListsExactlyWhatIsSent(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 7), with("DependsOn: PayLogs", role("Pay", "")), role("Cart", ""))
		w.write("shop.yaml", logs("PayLogs", 14), with("DependsOn: PayLogs", role("Pay", costTag)), role("Cart", costTag))
		u := w.open("shop.yaml").on("PayLogs").press("space D").sees("1 of 3", "ORDINARY 1 ~ CartRole + tag", "left out: PayRole")
		u.press("Y").sent("TagRole").sees("deployed: 1 of 1")
	})
}

func TestATypedParameterKeepsItsSpaces(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", file("Page", "!Ref Key")+"\nParameters: {Key: {Type: String, NoEcho: true}}")
		w.open("shop.yaml").press("enter").enters(" open sesame ").press("D Y").finish()
		if got, err := os.ReadFile("out/Page"); string(got) != " open sesame " {
			t.Errorf("deployed %q, %v", got, err)
		}
	})
}

// Pasting does not count, so every keyboard must have the letters.
func TestTheNameToTypeCanBeTyped(t *testing.T) {
	for physical, want := range map[string]string{"/shop/mail": "/shop/mail", "": "ID", "mail ": "ID", "漢字": "ID", "a\x1b": "ID"} {
		if got := nameToType(physical, "ID"); got != want {
			t.Errorf("%q: type %q, want %q", physical, got, want)
		}
	}
}

func TestAVariableSetByOthersIsShownOnlyOnRequest(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", ""), function("Pay", 128, "pass"))
		variables := map[string]any{"Variables": map[string]any{"TOKEN": "swordfish"}}
		w.byHand("UpdateFunctionConfiguration", map[string]any{"FunctionName": "shop-pay", "Environment": variables}, nil)
		time.Sleep(time.Minute)
		u := w.open("shop.yaml").size(300, 100).on("PayFn").sees("SET BY OTHERS").seesNo("swordfish")
		u.press("y").seesNo("swordfish").press("esc enter").sees("swordfish")
	})
}

func TestAFailedRefreshShowsNoEscapedLineEnds(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml")
		w.write("shop.yaml", role("Pay", "First: 1"), role("Cart", "Second: 1"))
		u.press("r").sees("First").seesNo(`\n`).press("z").sees("Second")
	})
}

func TestAQuestionThatDidNotFitWasNotRead(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		w.open("shop.yaml").types("D").size(30, 8).settle().size(80, 24).sees("Go back").types("Y").sent()
	})
}
