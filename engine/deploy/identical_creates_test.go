package deploy

import (
	"slices"
	"testing"
	"testing/synctest"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// S13
func TestACreateWaitsOnlyForEqualSiblings(t *testing.T) {
	schema := &resource.Schema{Type: "Rule", Identity: resource.Assigned, Params: []resource.Field{{Name: "Port", Type: resource.TInt}}}
	synctest.Test(t, func(t *testing.T) {
		var all siblings
		ports := []int{80, 443, 80, 22, 80}
		unlocks := make([]func(), len(ports))
		for i, port := range ports {
			go func() { _, unlocks[i] = all.lock(schema, value.Map{"Port": value.Of(port)}, value.Sealer{}) }()
			synctest.Wait()
		}
		wantStarted := func(want ...int) {
			t.Helper()
			synctest.Wait()
			for i, unlock := range unlocks {
				if started := unlock != nil; started != slices.Contains(want, i) {
					t.Fatalf("create %d: started is %v, want only %v to have started", i, started, want)
				}
			}
		}
		wantStarted(0, 1, 3)
		unlocks[0]()
		wantStarted(0, 1, 2, 3)
		unlocks[2]()
		wantStarted(0, 1, 2, 3, 4)
	})
}
