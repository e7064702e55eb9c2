package awssim

import (
	"maps"
	"slices"
	"time"

	"reclaim/providers/awssim/models"
)

const scalingGroupType = "AWS::AutoScaling::AutoScalingGroup"

// Fleet is what an Auto Scaling group has beside its properties. A group gets it when a call first looks at it.
type Fleet struct {
	Instances []*Instance `json:"instances"`
	Refreshes []*Refresh  `json:"refreshes,omitempty"` // oldest first
	Suspended []string    `json:"suspended,omitempty"`
}

// Instance is a machine of a group.
type Instance struct {
	ID      string     `json:"id"`
	Launch  properties `json:"launch"` // the group's launchSettings when it was started
	ReadyAt time.Time  `json:"readyAt"`
}

// launchSettings are the properties of a group that only new instances follow.
var launchSettings = []string{"LaunchTemplate", "MixedInstancesPolicy", "LaunchConfigurationName", "VPCZoneIdentifier", "PlacementGroup"}

var scalingGroupName = shape{min: 1, max: 255}

func scalingOperations() []operation {
	group := []string{"AutoScalingGroupName"}
	return []operation{
		{"DescribeAutoScalingGroups", nil, (*Server).describeScalingGroups},
		{"SuspendProcesses", group, on((*Server).scalingGroup, (*Server).suspendProcesses)},
		{"ResumeProcesses", group, on((*Server).scalingGroup, (*Server).resumeProcesses)},
		{"StartInstanceRefresh", group, on((*Server).scalingGroup, (*Server).startRefresh)},
		{"DescribeInstanceRefreshes", group, on((*Server).scalingGroup, (*Server).describeRefreshes)},
		{"CancelInstanceRefresh", group, on((*Server).scalingGroup, (*Server).cancelRefresh)},
	}
}

func (s *Server) scalingGroup(c *call) (*Resource, *failure) {
	name := c.need("AutoScalingGroupName", scalingGroupName)
	if f := c.violations(); f != nil {
		return nil, f
	}
	group := s.resource(c, scalingGroupType, name)
	if group == nil || !c.finds(group.Birth) {
		return nil, invalid(c.service, "AutoScalingGroup name not found - %s", name)
	}
	s.advanceFleet(group, c.now)
	return group, nil
}

// advanceFleet lets a group do what it would have done by now, since nothing here runs by itself.
func (s *Server) advanceFleet(group *Resource, now time.Time) {
	if group.Fleet == nil {
		group.Fleet = &Fleet{}
		s.resizeFleet(group, group.CreatedAt)
	}
	s.resizeFleet(group, now)
	for r := group.Fleet.active(); r != nil && !now.Before(r.NextAt); r = group.Fleet.active() {
		s.stepRefresh(group, r)
	}
}

// advanceBeforeUpdate keeps the instances that were started before an update from getting its settings.
func (s *Server) advanceBeforeUpdate(c *call, model map[string]any) *failure {
	if group := s.resource(c, scalingGroupType, models.Text(model, "AutoScalingGroupName")); group != nil {
		s.advanceFleet(group, c.now)
	}
	return nil
}

// maxInstances bounds what one group keeps in memory.
const maxInstances = 1000

func desiredCapacity(group *Resource) int {
	least := number(group.Model["MinSize"])
	return max(0, least, min(number(group.Model["DesiredCapacity"]), number(group.Model["MaxSize"])))
}

func (s *Server) resizeFleet(group *Resource, at time.Time) {
	fleet := group.Fleet
	wanted := min(desiredCapacity(group), maxInstances)
	for len(fleet.Instances) < wanted && !slices.Contains(fleet.Suspended, "Launch") {
		fleet.Instances = append(fleet.Instances, newInstance(group, at.Add(s.takes("instance-launch"))))
	}
	fleet.Instances = fleet.Instances[max(0, len(fleet.Instances)-wanted):] // the oldest go first
}

func newInstance(group *Resource, readyAt time.Time) *Instance {
	launch := models.Copy(group.Model)
	maps.DeleteFunc(launch, func(name string, _ any) bool { return !slices.Contains(launchSettings, name) })
	return &Instance{ID: "i-" + randomHex(9)[:17], Launch: launch, ReadyAt: readyAt}
}

func (s *Server) describeScalingGroups(c *call) (any, *failure) {
	names := c.list("AutoScalingGroupNames", scalingGroupName)
	token := c.opt("NextToken", shape{})
	limit := c.integer("MaxRecords", 50, 1, 100)
	if f := c.violations(); f != nil {
		return nil, f
	}
	asked := filter(s.visible(c, scalingGroupType), func(r *Resource) bool { return len(names) == 0 || slices.Contains(names, r.ID) })
	groups, next, ok := page(asked, func(r *Resource) string { return r.ID }, orEmpty(token), limit)
	if !ok {
		return nil, reject("InvalidNextToken", "The token is not valid.")
	}
	shown := mapped(groups, func(group *Resource) any {
		s.advanceFleet(group, c.now)
		return s.showScalingGroup(c, group)
	})
	return tree(listing("AutoScalingGroups", shown, "NextToken", next)), nil
}

func (s *Server) showScalingGroup(c *call, group *Resource) tree {
	shown := tree{
		"DesiredCapacity":        desiredCapacity(group),
		"HealthCheckGracePeriod": s.gracePeriod(group),
		"CreatedTime":            xmlTime(group.CreatedAt),
		"Instances":              mapped(group.Fleet.Instances, func(i *Instance) any { return showInstance(c, i) }),
		"SuspendedProcesses":     mapped(group.Fleet.Suspended, func(name string) any { return tree{"ProcessName": name} }),
	}
	for _, name := range []string{"AutoScalingGroupName", "AutoScalingGroupARN", "MinSize", "MaxSize", "HealthCheckType", "LaunchTemplate",
		"LaunchConfigurationName", "MixedInstancesPolicy", "DefaultInstanceWarmup", "InstanceMaintenancePolicy"} {
		shown[name] = group.Model[name]
	}
	return shown
}

// gracePeriod is in seconds. A client waits for it by its own clock, so a quick cloud shows a short one.
func (s *Server) gracePeriod(group *Resource) int {
	return min(number(group.Model["HealthCheckGracePeriod"]), int(s.takes("longest-grace")/time.Second))
}

func showInstance(c *call, i *Instance) tree {
	shown := tree{
		"InstanceId":              i.ID,
		"LifecycleState":          "InService",
		"HealthStatus":            "Healthy",
		"LaunchTemplate":          i.Launch["LaunchTemplate"],
		"LaunchConfigurationName": i.Launch["LaunchConfigurationName"],
	}
	if c.now.Before(i.ReadyAt) {
		shown["LifecycleState"] = "Pending"
	}
	if c.neverReady {
		shown["HealthStatus"] = "Unhealthy"
	}
	return shown
}

var scalingProcesses = []string{"AddToLoadBalancer", "AlarmNotification", "AZRebalance", "HealthCheck", "InstanceRefresh", "Launch",
	"ReplaceUnhealthy", "ScheduledActions", "Terminate"}

// namedProcesses returns the processes of a call. One that names none means all.
func namedProcesses(c *call) ([]string, *failure) {
	names := c.list("ScalingProcesses", shape{})
	for _, name := range names {
		c.oneOf("ScalingProcesses", name, scalingProcesses...)
	}
	if len(names) == 0 {
		names = scalingProcesses
	}
	return names, c.violations()
}

func (s *Server) suspendProcesses(c *call, group *Resource) (any, *failure) {
	names, f := namedProcesses(c)
	if f != nil {
		return nil, f
	}
	all := slices.Concat(group.Fleet.Suspended, names)
	slices.Sort(all)
	group.Fleet.Suspended = slices.Compact(all)
	return nil, nil
}

func (s *Server) resumeProcesses(c *call, group *Resource) (any, *failure) {
	names, f := namedProcesses(c)
	if f != nil {
		return nil, f
	}
	group.Fleet.Suspended = filter(group.Fleet.Suspended, func(name string) bool { return !slices.Contains(names, name) })
	return nil, nil
}
