package tui

import (
	"strings"
	"testing"

	"reclaim/providers/awssim"
)

func TestWhatCouldNotBeReadIsNeverUnchanged(t *testing.T) {
	const backups = "PointInTimeRecoverySpecification: {PointInTimeRecoveryEnabled: true}, "
	const denial = "dynamodb:DescribeContinuousBackups is denied"
	orders := strings.Replace(table("Orders", "id"), "BillingMode", backups+"BillingMode", 1)
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", orders, logs("Audit", 7))
		w.open("shop.yaml").sees("Nothing to change: 2 resources").seesNo("not compared")

		w.fault(awssim.Denied, "DescribeContinuousBackups", 100)
		w.open("shop.yaml").sees("Nothing to change in what could be read", "READS ARE BLOCKED 1", "DOES NOT CHANGE 1", denial)
		w.open("").size(120, 40).press("d").sees("COULD NOT BE READ 1", "1 property not compared").seesNo("no drift")

		w.write("shop.yaml", orders, logs("Audit", 7), logs("Mail", 7))
		u := w.open("shop.yaml").sees("1 resource does not change; blocked: 1 property", denial)
		u.press("D").settle().sees(denial)
	})
}
