//go:build long

package releases

import (
	"fmt"
	"testing"

	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

// eachPending runs a test on stores with two stacks. Somebody has changed the visibility timeout in "queue" to 90. AWS
// is still deleting a cluster of "clusters", for a deploy that was killed.
func eachPending(t *testing.T, test func(p *pinned)) {
	eachArchive(t, "pending", "clusters.plan", upgraded(test))
}

func TestASavedPlanStillKeepsDrift(t *testing.T) {
	eachPending(t, func(p *pinned) {
		p.wantWhole(2)
		p.deploy(p.reopen("queue.plan", "queue.yaml"))
		queue := p.live("AWS::SQS::Queue")[0].Model
		if fmt.Sprint(queue["VisibilityTimeout"]) != "90" || fmt.Sprint(queue["DelaySeconds"]) != "2" {
			p.Errorf("the queue has %v, want the kept timeout of 90 and the new delay of 2", queue)
		}
	})
}

func TestASavedPlanStillWaitsForAnAcceptedDelete(t *testing.T) {
	eachPending(t, func(p *pinned) {
		p.deploy(p.reopen("clusters.plan", "clusters.yaml"))
		p.wantChanges("CreateResource")
		if clusters := p.live("AWS::ECS::Cluster"); len(clusters) != 2 {
			p.Errorf("the cloud has %d clusters, want 2", len(clusters))
		}
		p.wantSettled(p.plan("clusters"))
	})
}

// live returns the cloud's resources of one type, without those that have been deleted.
func (p *pinned) live(typ string) []*awssim.Resource {
	return lists.Filter(p.cloud.State().Resources, func(r *awssim.Resource) bool {
		return r.Type == typ && r.GoneAt.IsZero()
	})
}
