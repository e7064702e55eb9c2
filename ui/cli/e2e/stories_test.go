package e2e

import (
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"

	"reclaim/providers/awssim"
)

// The stories press exactly the keys that docs/reference/terminal-ui.md lists.

func atBothSizes(t *testing.T, open func(*testing.T) *world, story func(*world, *screen)) {
	t.Parallel()
	for _, size := range [][2]int{{80, 24}, {120, 40}} {
		t.Run(fmt.Sprintf("%dx%d", size[0], size[1]), func(t *testing.T) {
			t.Parallel()
			w := open(t)
			story(w, w.terminal(size[0], size[1]))
		})
	}
}

func (w *world) deployed(file, resources string) {
	w.t.Helper()
	w.file(file, "Resources:\n"+resources)
	w.exits(0, "deploy", file, "--yes", "--scope", scope, "--allow-delete", "*")
}

func (w *world) wantsSent(operation string, want int) {
	w.t.Helper()
	if got := w.sent(operation); got != want {
		w.t.Errorf("%d %s were sent, want %d", got, operation, want)
	}
}

func numbered(n int, format string) (out string) {
	for i := range n {
		out += "  " + strings.ReplaceAll(format, "#", fmt.Sprint(i)) + "\n"
	}
	return out
}

func roleWith(description string) string {
	return `Role#: {Type: AWS::IAM::Role, Properties: {Description: ` + description + `, AssumeRolePolicyDocument: {Version: "2012-10-17",
    Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}}}`
}

func TestStoryReviewAndDeploy(t *testing.T) {
	const stock = `  Stock: {Type: AWS::DynamoDB::Table, Properties: {TableName: shop-stock, BillingMode: PAY_PER_REQUEST,
    AttributeDefinitions: [{AttributeName: %s, AttributeType: S}], KeySchema: [{AttributeName: %[1]s, KeyType: HASH}]}}` + "\n"
	atBothSizes(t, newSlowWorld, func(w *world, s *screen) {
		w.deployed("shop.yaml", fmt.Sprintf(stock, "id"))
		w.file("shop.yaml", "Resources:\n"+fmt.Sprintf(stock, "sku")+numbered(10, roleWith("new")))
		s.command("reclaim shop.yaml")
		s.shows("1 of 2 ticked")
		for _, back := range []string{"Enter", "Escape"} { // D by mistake
			s.key("D", "Go back")
			s.key(back, "1 of 2 ticked")
			s.hides("Go back") // a key right after Escape would count as Alt and that key
		}
		s.types("JKY") // caps lock
		s.isRefused("Q", "Q does")
		w.wantsSent("CreateRole", 0)

		s.confirms()
		s.shows("deployed: 1 of 2 edits, 1 not ticked")
		w.wantsSent("CreateRole", 10)
		w.wantsSent("DeleteTable", 0)
		s.press("q", "q")
		s.restored(0)

		s.command("reclaim shop.yaml")
		s.shows("0 of 1 ticked")
		s.key("Space", "1 of 1 ticked")
		s.confirms()
		s.shows("LOSES DATA", "type shop")
		s.command("shop")
		s.shows("deployed: 1 of 1")
		w.exits(0, "plan", "shop.yaml", "--detailed-exitcode")
	})
}

// recoverByKeys kills a deploy in three creates, answers for each, and asks the cloud what came of it.
func (w *world) recoverByKeys(s *screen, choice string, answerLogGroup func()) {
	made, copied := w.crash()
	nonces, heard := w.nonces(), len(w.sim.Log())
	s.command("reclaim")
	s.shows("deploy died", "3 uncertain")
	if log := w.sim.Log(); len(log) != heard {
		w.t.Errorf("the first screen asked the cloud: %+v", log[heard:])
	}
	if strings.Contains(s.key("Enter", "2 need you", "the second"), "first "+made) { // Both may be from the same second.
		s.chooses("reclaim the first")
	} else {
		s.chooses("reclaim the second")
	}
	s.key("Tab", "1 needs you", letGo)
	answerLogGroup()
	s.shows("all answered")
	s.confirms()
	s.shows("recovered: 3 of 3", "P continue")
	w.recovered(nonces, made, copied, choice)
}

func TestStoryRecoverAndCompleteTheStack(t *testing.T) {
	atBothSizes(t, newSlowWorld, func(w *world, s *screen) {
		w.recoverByKeys(s, "abandon", func() { s.chooses(letGo) })
		text, err := os.ReadFile(w.path("checkout.yaml"))
		must(w.t, err)
		w.file("checkout.yaml", strings.ReplaceAll(string(text), "/shop/", "/store/")) // the old name is the stranger's
		s.key("D", "Plan: ", "ticked")
		s.confirms()
		s.shows("deployed: ")
		w.exits(0, "plan", "checkout.yaml", "--detailed-exitcode")
	})
}

func TestAStrangersResourceIsTakenOverByKeys(t *testing.T) {
	t.Parallel()
	w := newSlowWorld(t)
	s := w.terminal(200, 50)
	w.recoverByKeys(s, "adopt", func() {
		s.chooses("take it over")
		s.shows("type " + groups)
		s.command(groups)
	})
}

func TestStoryTheUIDiesWithSevenCreatesUnanswered(t *testing.T) {
	atBothSizes(t, newSlowWorld, func(w *world, s *screen) {
		w.file("shop.yaml", "Resources:\n"+numbered(7, roleWith("new")))
		w.stall("CreateRole")
		first := w.terminal(80, 24)
		first.command("reclaim shop.yaml")
		first.shows("7 of 7 ticked")
		first.confirms()
		w.until("all creates have arrived", func() bool { return w.sent("CreateRole") == 7 })
		first.signal(syscall.SIGKILL)

		s.command("reclaim")
		s.shows("deploy died", "7 uncertain")
		s.key("Enter", "proposed each answer")
		s.confirms()
		s.shows("recovered: 7 of 7")
		w.wantsSent("CreateRole", 7)
	})
}

func TestStoryClearEightOrphans(t *testing.T) {
	atBothSizes(t, newWorld, func(w *world, s *screen) {
		keep := numbered(1, roleWith("stays"))
		w.deployed("api.yaml", "  OldApi: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: old, ProtocolType: HTTP}}\n")
		w.file("api.yaml", "Resources:\n"+keep)
		w.exits(4, "deploy", "api.yaml", "--yes", "--scope", scope)
		w.deployed("auth.yaml", numbered(2, "Logs#: {Type: AWS::Logs::LogGroup, DeletionPolicy: Retain, Properties: {LogGroupName: /auth#}}")+
			numbered(5, "File#: {Type: Std::FS::File, DeletionPolicy: Retain, Properties: {Path: ./gone/f#, Content: x}}"))
		w.deployed("auth.yaml", keep)
		for _, op := range []string{"DeleteLogGroup", "CreateLogGroup"} {
			must(w.t, w.sim.Do(awssim.Action{Op: op, Params: map[string]any{"logGroupName": "/auth1"}}))
		}
		must(w.t, os.RemoveAll(w.path("gone")))

		s.command("reclaim")
		s.shows("2 stacks")
		s.key("o", "7 need you", "empty; retained", "checked")
		s.chooses("delete")
		for range 2 {
			s.press("Tab")
			s.chooses("forget")
		}
		s.confirms()
		s.shows("cleaned up: 7 of 7")
		w.wantsSent("DeleteApi", 1)
		w.wantsSent("DeleteLogGroup", 0)
		w.wantsOrphans("tombstone Logs0 of auth")
	})
}

func TestStorySomebodyDeploysMeanwhile(t *testing.T) {
	atBothSizes(t, newWorld, func(w *world, s *screen) {
		w.deployed("shop.yaml", numbered(1, roleWith("old")))
		w.file("shop.yaml", "Resources:\n"+numbered(2, roleWith("mine")))
		colleague := &world{t: w.t, dir: w.t.TempDir(), cloud: w.cloud, env: w.env}
		colleague.file("tuning.yaml", "Resources:\n"+numbered(1, roleWith("theirs")))
		s.command("reclaim shop.yaml")
		s.shows("2 of 2 ticked")
		release := w.stall("UpdateRole")
		colleague.start("deploy", "tuning.yaml", "--stack", "shop", "--store", w.path(".reclaim"), "--yes", "--scope", scope)
		s.shows("is deploying")

		s.key("D", "Not now", " of 2 ticked")
		s.key("w", watching, "0 of 1")
		release()
		s.shows("deployed: 1 of 1")
		s.key("Escape", "CHANGED SINCE YOU PLANNED", "1 of 2 ticked", "shop.yaml")
		s.key("r", "theirs → mine", "overwrites ", "1 of 2 ticked", "planned ")
		s.key("Space", "2 of 2 ticked")
		s.confirms()
		s.shows("type shop") // it was last deployed from tuning.yaml
		s.press("shop", "Enter")
		s.shows("deployed: 2 of 2")
		w.exits(0, "plan", "shop.yaml", "--detailed-exitcode")
	})
}

func TestStoryRecoverOpensItsScreenAndLeavesTheStatus(t *testing.T) {
	t.Parallel()
	w := newSlowWorld(t)
	s := w.terminal(80, 24)
	w.crash()
	s.command("reclaim recover checkout")
	s.shows("checkout recovery", "2 need you", "P continue", "Z roll back")
	s.key("q", "uncertain create: ", "next: reclaim recover checkout")
	s.restored(3)
}
