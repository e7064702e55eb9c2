package tui

import (
	"fmt"
	"testing"
)

func TestASmallScreenShowsEveryEditBeforeUnchangedCode(t *testing.T) {
	inWorld(t, func(w *world) {
		release := func(n int, code string) []string {
			cart := fmt.Sprintf(`Cart: {Type: AWS::Lambda::Function, Properties: {Runtime: python3.12, Handler: index.total,
    Role: !GetAtt CartRole.Arn, Timeout: %d, Environment: {Variables: {BANK: bank-%[1]d, LIMIT: "%[1]d"}}, Code: %s}}`, n, code)
			groups := many(15, func(id string) string {
				return fmt.Sprintf("Topic%s: {Type: AWS::SNS::Topic, Properties: {DisplayName: t%[1]s-%d}}", id, n)
			})
			return append(groups, role("Cart", ""), cart)
		}
		inline := func(tax int) string { return fmt.Sprintf("{ZipFile: %q}", cartCode(tax, 50)) }
		w.deploy("shop.yaml", release(5, inline(19))...)
		w.write("shop.yaml", release(6, inline(21))...)
		u := w.open("shop.yaml").size(80, 24).on("Cart")
		u.sees("timeout 5 → 6; also env BANK, env LIMIT", "bank-5 → bank-6", "+ 3 tax = 0.21").seesNo("def total", "equal lines")
		u.press("enter").sees("def total", "equal lines")

		w.write("src/cart.py")
		w.deploy("shop.yaml", release(5, "src")...)
		w.write("src/vat.py")
		w.write("shop.yaml", release(6, "src")...)
		w.open("shop.yaml").size(80, 24).on("Cart").sees("new code", "timeout 5 → 6; also env BANK, env LIMIT")
	})
}

func TestThePaneOfANewResourceShowsItsLongValues(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", role("Cart", ""), function("Cart", 128, "def total():\n    return 42\n"))
		w.open("shop.yaml").on("CartFn").sees("+ MemorySize 128", "return 42").seesNo("shows it", "Sha256")
	})
}

func TestOnlyAFinishedStepSaysWhatItSwitchedOff(t *testing.T) {
	inWorld(t, func(w *world) {
		release := func(state string, days int, origins string) []string {
			rule := "Nightly: {Type: AWS::Events::Rule, Properties: {ScheduleExpression: rate(1 day), State: " + state + "}}"
			return []string{api("Api", origins), with("DependsOn: Api", logs("Audit", days)), with("DependsOn: Audit", rule)}
		}
		w.deploy("shop.yaml", release("ENABLED", 7, origin)...)
		w.write("shop.yaml", release("DISABLED", 30, `"*"`)...)
		w.kill("shop.yaml", retention)
		w.open("").press("enter").sees("allows any origin", "state ENABLED → DISABLED").seesNo("stops running")
	})
}
