package tui

import (
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
	"reclaim/providers/awssim/sandbox"
)

func (w *world) inspect(stack string) *user {
	env, err := w.as("dev").Inspector(w.Context())
	w.must(err)
	return w.start(Options{Theme: "dark", Inspect: &Inspect{Env: env, Stack: stack}})
}

func TestAStuckStackIsExplainedWithoutAStore(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.must(sandbox.StickStack(w.cloud, "shop"))
		u := w.inspect("").size(120, 40).sees("IN TROUBLE OR BUSY 1", "UPDATE_ROLLBACK_FAILED")
		u.press("enter").sees("WHY", "FORGOTTEN 1").seesNo("Role").on("Data/Jobs").sees("VisibilityTimeout", "gone").picture("inspect")
		u.size(120, 40).on("Worker").sees("MemorySize", "128", "512")
		u.press("/").enters("Or skip").press("n").sees("not confirmed on AWS").press("c").sees("Copied: aws cloudformation continue-update-rollback")
		u.press("esc").press("x").sees("Role")
		u.press("o").sees("DELETE FAILED 1", "shop-uploads").press("esc").sees("WHY").sent()
		if w.store != nil {
			w.Error("a store was opened")
		}
	})
}

func TestTheCommandDoesNotWaitForTheResources(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.must(sandbox.StickStack(w.cloud, "shop"))
		w.cloud.AddFault(awssim.Fault{Operation: "DescribeLogGroups", Kind: awssim.AnsweredLate, Delay: 20 * time.Second})
		u := w.inspect("").size(120, 40)
		u.send(keyPress("enter"))
		u.wait(time.Second).sees("Or skip Data/Jobs", "reading resources").seesNo("FORGOTTEN")
		u.wait(time.Minute).sees("FORGOTTEN 1")
	})
}
