//go:build long

package releases

import (
	"testing"

	"reclaim/engine/deploy"
)

// eachMoved runs a test on stores that were moved after their only stack was imported from CloudFormation.
func eachMoved(t *testing.T, test func(p *pinned)) {
	eachArchive(t, "moved", "shop.plan", upgraded(test))
}

func TestAnImportedStackHasNoChangeAfterItsStoreWasMoved(t *testing.T) {
	eachMoved(t, func(p *pinned) {
		p.wantWhole(1)
		p.wantSettled(p.plan("shop"))
	})
}

func TestAnImportedStackIsDestroyedAfterItsStoreWasMoved(t *testing.T) {
	eachMoved(t, func(p *pinned) {
		p.approved(deploy.ExitDone, "destroy", "shop", "--allow-delete", "*", "--allow-data-loss", "Files", "--allow-data-loss", "Jobs")
		for _, r := range p.cloud.State().Resources {
			if r.Type == "AWS::S3::Bucket" && r.GoneAt.IsZero() {
				p.Errorf("the bucket %s is left", r.ID)
			}
		}
	})
}
