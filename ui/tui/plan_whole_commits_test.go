package tui

import (
	"strings"
	"testing"
)

// S97: one tick never brings the release along, and sends no part of its commit either.
func TestAHeldStackDeploysOnlyWithAllItsRows(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", "Description: good"), logs("Other", 7))
		w.deploy("shop.yaml", role("Pay", "Description: bad"), logs("Other", 7))
		w.open("").press("Z").settle().press("D Y").finish()

		w.write("shop.yaml", role("Pay", "Description: bad"), logs("Other", 30))
		u := w.open("shop.yaml").size(200, 50).on("Other").press("space").sees("1 of 2 ticked")
		u.press("D").sees("only a whole commit deploys. Not ticked: PayRole").sent()
	})
}

// S98
func TestARemovedGrantIsNotSentWithoutItsUser(t *testing.T) {
	inWorld(t, func(w *world) {
		app := func(action, code string) []string {
			grant := `Policies: [{PolicyName: files, PolicyDocument: {Statement: [{Effect: Allow, Action: [ACTIONS], Resource: "arn:aws:s3:::files/*"}]}}]`
			sharingRole := strings.Replace(function("Web", 128, code), "WebRole", "PayRole", 1)
			return []string{role("Pay", strings.Replace(grant, "ACTIONS", action, 1)), function("Pay", 128, code), sharingRole}
		}
		w.deploy("shop.yaml", app(`"s3:GetObject", "s3:PutObject"`, "old")...)
		w.write("shop.yaml", app(`"s3:GetObject", "s3:DeleteObject"`, "new")...)
		u := w.open("shop.yaml").size(200, 50).on("WebFn").press("space")
		u.press("D").sees("the live code of WebFn may need").sent()
	})
}

// S24
func TestARollbackNamesTheHotfixThatItUndoesToo(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", "Description: good"), role("Web", "Path: /, Description: slow"))
		w.deploy("shop.yaml", role("Pay", "Description: bad"), role("Web", "Path: /, Description: slow"))
		bad := w.statusOf("shop").Last.ID
		w.write("shop.yaml", role("Pay", "Description: bad"), role("Web", "Path: /, Description: fixed"))
		w.deployOnly("shop.yaml", "WebRole")
		hotfix := w.statusOf("shop").Last.ID

		u := w.open("").size(200, 50).press("h down Z").settle().sees("also undoes", hotfix)
		u.press("D Y").sent("UpdateRole", "UpdateRole")
		if held := w.heldRun("shop"); held != bad {
			w.Errorf("%s is held, want %s", held, bad)
		}
	})
}
