package scenarios

import (
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
)

func TestWhatReclaimsOwnDeleteRemovedIsCreatedAgain(t *testing.T) {
	testtool.Long(t)
	const day = 24 * time.Hour // longer than a deploy waits
	const typ = "AWS::ECS::Cluster"
	const cluster = "\n  Cluster: {Type: AWS::ECS::Cluster, Properties: {ClusterName: web}}"
	inDriftWorld(t, keep, role+cluster, func(w *driftWorld) {
		w.Cloud.AddFault(awssim.Fault{Operation: "DeleteResource", Target: typ, Kind: awssim.Slow, Delay: day})
		w.resources = role
		removal := w.plan()
		_, err := rig.Apply(w.Context(), w.App, removal, rig.Approved(removal), prepare.Control{})
		w.Must(err)
		w.Cloud.ClearFaults()
		time.Sleep(2 * day)

		w.resources = role + cluster
		it := w.deploy().Item("Cluster", 0)
		w.want("the record's status", it.Status, "deleting")
		w.want("the action", it.Action, "create")
	})
}
