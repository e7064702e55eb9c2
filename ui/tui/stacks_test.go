package tui

import (
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
)

func TestAStoredFailureNeedsTheUserAfterAPlan(t *testing.T) {
	testtool.Concurrent(t)
	for _, operation := range []string{"CreateResource", "UpdateResource"} {
		inWorld(t, func(w *world) {
			w.cloud.AddFault(awssim.Fault{Operation: operation, Target: "AWS::ECS::Service", Kind: awssim.NotStabilized})
			w.deploy("shop.yaml", service("web:1")...)
			if operation == "UpdateResource" {
				w.deploy("shop.yaml", service("web:2")...)
			}
			w.plan(w.as("dev"), "shop.yaml")
			w.open("").sees("1 needs you", "deploy failed", "Service: The resource")
		})
	}
}

func TestARollbackThatLeftAnUpdateIsMarkedAsUnfinished(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 30), role("Pay", "Description: good"))
		w.deploy("shop.yaml", logs("PayLogs", 7), role("Pay", "Description: bad"))
		u := w.open("").seesNo("two releases").press("Z").on("PayRole").press("space D Y").finish().press("esc").sees("parts of two releases")
		u.press("enter").on("PayRole").press("space D Y").finish().press("esc").sees("shop just now")
	})
}
