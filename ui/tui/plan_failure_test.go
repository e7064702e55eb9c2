package tui

import (
	"testing"

	"reclaim/providers/awssim"
)

// S88
func TestOnlyTheUsersChoiceAcceptsAFailedUpdate(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", "Hub: {Type: AWS::EC2::TransitGateway, Properties: {Description: old}}")
		w.fault(awssim.NotStabilized, "UpdateResource", 1)
		w.deploy("shop.yaml", "Hub: {Type: AWS::EC2::TransitGateway, Properties: {Description: new}}")

		// Unticking the row withdraws the choice.
		u := w.open("shop.yaml").on("Hub").sees("last update failed", "accept it").press("<take-over> U B D")
		u.seesNo("FAILURE ACCEPTED").press("Y").sent().sees("blocked")

		w.open("shop.yaml").on("Hub").press("<take-over> D").sees("FAILURE ACCEPTED").press("Y").sent()
		if w.plan(w.as("ops"), "shop.yaml").Plan.HasChanges() {
			w.Error("the accepted failure is still on the record")
		}
	})
}
