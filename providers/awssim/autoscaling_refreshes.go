package awssim

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"time"
)

// Refresh is an instance refresh. It takes one step at a time: it begins, replaces each batch, bakes and ends.
type Refresh struct {
	ID          string     `json:"id"`
	Strategy    string     `json:"strategy"`
	Preferences properties `json:"preferences"`
	Status      string     `json:"status"`
	Reason      string     `json:"reason,omitempty"`
	StartedAt   time.Time  `json:"startedAt"`
	NextAt      time.Time  `json:"nextAt"` // of its next step, or of its last one once it has ended
	Batch       int        `json:"batch"`
	Total       int        `json:"total"`
	Left        []string   `json:"left,omitempty"`  // the instances that it has yet to replace
	Fails       bool       `json:"fails,omitempty"` // its first batch never becomes healthy
}

func (r *Refresh) ended() bool {
	return slices.Contains([]string{"Successful", "Failed", "Cancelled"}, r.Status)
}

// active returns the one refresh that has not ended, or nil.
func (f *Fleet) active() *Refresh {
	return find(f.Refreshes, func(r *Refresh) bool { return !r.ended() })
}

func (s *Server) startRefresh(c *call, group *Resource) (any, *failure) {
	strategy := c.enum("Strategy", "Rolling", "Rolling", "ReplaceRootVolume")
	preferences, f := refreshPreferences(c, group)
	if f != nil {
		return nil, f
	}
	if strategy == "ReplaceRootVolume" && asObject(c.params["DesiredConfiguration"])["MixedInstancesPolicy"] == nil {
		return nil, invalid(c.service, "ReplaceRootVolume needs a desired configuration with a mixed instances policy.")
	}
	if preferences["SkipMatching"] == true && s.takesImageFromParameter(c, group) {
		return nil, invalid(c.service, "SkipMatching is not supported with a launch template whose image is a Systems Manager parameter.")
	}
	if group.Fleet.active() != nil {
		return nil, reject("InstanceRefreshInProgress", "An Instance Refresh is already in progress and blocks the execution of this Instance Refresh.")
	}
	r := &Refresh{ID: requestID(), Strategy: strategy, Preferences: preferences, Status: "Pending", StartedAt: c.now,
		NextAt: c.now.Add(s.takes("refresh-step")), Fails: c.neverReady}
	if c.fate != nil {
		r.NextAt = r.NextAt.Add(s.scaled(c.fate.Delay))
	}
	now := newInstance(group, c.now)
	for _, i := range group.Fleet.Instances {
		if preferences["SkipMatching"] != true || !i.matches(now) {
			r.Left = append(r.Left, i.ID)
		}
	}
	r.Total = len(r.Left)
	size := len(group.Fleet.Instances)
	mustStay := (size*number(preferences["MinHealthyPercentage"]) + 99) / 100
	r.Batch = max(1, size*number(preferences["MaxHealthyPercentage"])/100-mustStay)
	group.Fleet.Refreshes = append(group.Fleet.Refreshes, r)
	return tree{"InstanceRefreshId": r.ID}, nil
}

// matches is the test of SkipMatching, which looks at launch templates and instance types alone.
func (i *Instance) matches(other *Instance) bool {
	same := func(name string) bool { return reflect.DeepEqual(i.Launch[name], other.Launch[name]) }
	return same("LaunchTemplate") && same("MixedInstancesPolicy")
}

// refreshPreferences checks a start's preferences, and adds the defaults that AWS shows.
func refreshPreferences(c *call, group *Resource) (properties, *failure) {
	sent := asObject(c.params["Preferences"])
	in := &call{service: c.service, params: merged(asObject(group.Model["InstanceMaintenancePolicy"]), sent), broken: c.broken}
	least := in.integer("MinHealthyPercentage", 90, 0, 100)
	most := in.integer("MaxHealthyPercentage", 100, 100, 200)
	in.integer("InstanceWarmup", 0, 0, math.MaxInt32)
	in.integer("CheckpointDelay", 0, 0, 172800)
	in.integer("BakeTime", 0, 0, 172800)
	all := merged(sent, properties{
		"MinHealthyPercentage":      least,
		"MaxHealthyPercentage":      most,
		"SkipMatching":              isTrue(in.boolean("SkipMatching")),
		"AutoRollback":              isTrue(in.boolean("AutoRollback")),
		"ScaleInProtectedInstances": in.enum("ScaleInProtectedInstances", "Wait", "Refresh", "Ignore", "Wait"),
		"StandbyInstances":          in.enum("StandbyInstances", "Wait", "Terminate", "Ignore", "Wait"),
	})
	switch f := in.violations(); {
	case f != nil:
		return nil, f
	case sent["MaxHealthyPercentage"] != nil && sent["MinHealthyPercentage"] == nil:
		return nil, invalid(c.service, "MaxHealthyPercentage needs MinHealthyPercentage.")
	case most-least > 100:
		return nil, invalid(c.service, "The difference between MaxHealthyPercentage and MinHealthyPercentage cannot be greater than 100.")
	case in.has("CheckpointDelay") && !in.has("CheckpointPercentages"):
		return nil, invalid(c.service, "CheckpointDelay needs CheckpointPercentages.")
	case all["AutoRollback"] == true && !c.has("DesiredConfiguration"):
		return nil, invalid(c.service, "AutoRollback needs a desired configuration.")
	}
	return all, nil
}

// stepRefresh takes the step that is due at r.NextAt.
func (s *Server) stepRefresh(group *Resource, r *Refresh) {
	switch r.Status {
	case "Pending":
		r.Status = "InProgress"
	case "InProgress":
		r.replaceBatch(group)
	case "Baking":
		r.Status = "Successful"
	case "Cancelling":
		r.Status = "Cancelled"
		r.Reason = "Cancelled due to user request."
	}
	if !r.ended() {
		r.NextAt = r.NextAt.Add(s.takes("refresh-step"))
	}
}

func (r *Refresh) replaceBatch(group *Resource) {
	batch := r.Left[:min(r.Batch, len(r.Left))]
	for at, old := range group.Fleet.Instances {
		if slices.Contains(batch, old.ID) {
			group.Fleet.Instances[at] = newInstance(group, r.NextAt)
		}
	}
	if r.Fails {
		r.Status = "Failed"
		r.Reason = "New instances did not pass their health checks."
		return
	}
	r.Left = r.Left[len(batch):]
	switch {
	case len(r.Left) > 0:
	case number(r.Preferences["BakeTime"]) > 0:
		r.Status = "Baking"
	default:
		r.Status = "Successful"
	}
}

func (s *Server) describeRefreshes(c *call, group *Resource) (any, *failure) {
	ids := c.list("InstanceRefreshIds", shape{min: 1, max: 255})
	token := c.opt("NextToken", shape{})
	limit := c.integer("MaxRecords", 50, 1, 100)
	if f := c.violations(); f != nil {
		return nil, f
	}
	all := group.Fleet.Refreshes
	asked := filter(all, func(r *Refresh) bool {
		return c.sees(Birth{CreatedAt: r.StartedAt}) && (len(ids) == 0 || slices.Contains(ids, r.ID))
	})
	newestFirst := func(r *Refresh) string { return fmt.Sprint(math.MaxInt32 - slices.Index(all, r)) }
	found, next, ok := page(asked, newestFirst, orEmpty(token), limit)
	if !ok {
		return nil, reject("InvalidNextToken", "The token is not valid.")
	}
	shown := mapped(found, func(r *Refresh) any { return r.show(group) })
	return tree(listing("InstanceRefreshes", shown, "NextToken", next)), nil
}

func (r *Refresh) show(group *Resource) tree {
	shown := tree{"InstanceRefreshId": r.ID, "AutoScalingGroupName": group.ID, "Status": r.Status, "Strategy": r.Strategy,
		"Preferences": tree(r.Preferences)}
	if r.Status != "Pending" { // One that has not begun has no time and no progress.
		shown["StartTime"] = xmlTime(r.StartedAt)
		shown["InstancesToUpdate"] = len(r.Left)
		shown["PercentageComplete"] = 100 - 100*len(r.Left)/max(1, r.Total)
	}
	if r.ended() {
		shown["EndTime"] = xmlTime(r.NextAt)
	}
	if r.Reason != "" {
		shown["StatusReason"] = r.Reason
	}
	return shown
}

// cancelRefresh takes no ID: it hits whichever refresh is running.
func (s *Server) cancelRefresh(c *call, group *Resource) (any, *failure) {
	r := group.Fleet.active()
	if r == nil {
		return nil, reject("ActiveInstanceRefreshNotFound", "No in progress or pending Instance Refresh found for Auto Scaling group %s", group.ID)
	}
	if r.Status != "Cancelling" {
		r.Status = "Cancelling"
		r.NextAt = c.now.Add(s.takes("refresh-step"))
	}
	return tree{"InstanceRefreshId": r.ID}, nil
}
