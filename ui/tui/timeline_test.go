package tui

import (
	"testing"
	"time"

	"reclaim/engine/enginetest/library"
	"reclaim/providers/awssim"
)

func TestAFailedDeployOfAnAppFitsOneScreen(t *testing.T) {
	inWorld(t, func(w *world) {
		library.Bootstrap(w, w.cloud)
		w.release(library.First)
		w.cloud.AddFault(awssim.Fault{Operation: "CreateResource", Target: "*::DBInstance*", Kind: awssim.Refused, Status: 400,
			Code: "ServiceLimitExceededException", Message: "Cannot create more than 40 DB instances"})
		w.cloud.AddFault(awssim.Fault{Operation: "CreateResource", Target: "*::VPC", Kind: awssim.Slow, Delay: 30 * time.Second})
		// By then all that does not need the database is done, so the test does not depend on what starts first.
		w.cloud.AddFault(awssim.Fault{Operation: "CreateResource", Target: "*::DBSubnetGroup*", Kind: awssim.Slow, Delay: time.Minute})
		u := w.open("").on(library.Stack).press("enter D Y").finish().fitsEverySize().size(80, 24)
		u.sees("Catalog: Cannot create more than 40 DB instances (ServiceLimitExceededException)", "13 of 15 done").seesNo("Outputs")
		u.press("esc h enter").sees("Deploy: timeline", "did not start")
		u.press("G enter").seesNo("x shows them").press("/").enters("more than 40").sees(">✗ + Catalog")
	})
}
