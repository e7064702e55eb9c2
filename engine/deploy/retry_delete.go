package deploy

import (
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/crash"
)

// A destroy deletes an ECS service, and then its cluster. The service is gone, but ECS refuses the cluster's delete until
// the last task has stopped. Each service has its own words for such a refusal, so the run relies on what it has just
// done instead (S14).

// releaseLimit is how long AWS may count a user that has gone, unless the type has its own ReleaseTime.
const releaseLimit = 2 * time.Minute

// lastingRefusals are the kinds of error that a user's going cannot cause.
var lastingRefusals = []resource.Kind{
	resource.AccessDenied, resource.Expired, resource.Expiring, resource.Replicated, resource.Aliased, resource.IdentityMismatch,
}

// mayCountFormerUser reports whether AWS may have refused a delete because of a user of the object, which this run has
// just deleted. An error without a code comes from Reclaim itself.
func (r *retrier) mayCountFormerUser(e *resource.Error) bool {
	mayPass := e.Code != "" && !e.Final && !slices.Contains(lastingRefusals, e.Kind)
	if !mayPass || r.rec == nil || r.rec.Status != record.Deleting || r.t.isStopping() {
		return false
	}
	at, hasLostUser := r.t.usersDeleted.Load(r.rec.Ref())
	limit := max(releaseLimit, r.t.provider.Schema().ReleaseTime)
	return hasLostUser && r.t.now().Before(at.(time.Time).Add(crash.Scale(limit)))
}

// noteDeletedUser remembers that the objects which a record depends on have just lost that user.
func (t *task) noteDeletedUser(user *record.Record) {
	for _, used := range user.DependsOn {
		t.usersDeleted.Store(used, t.now())
	}
}
