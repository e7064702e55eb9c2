package awssim

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/providers/awssim/models"
)

// This file has CodeDeploy's deployments of Lambda aliases. Applications and groups come from Cloud Control, and codedeploy_shifts.go
// moves the traffic.

const (
	aliasType           = "AWS::Lambda::Alias"
	deploymentGroupType = "AWS::CodeDeploy::DeploymentGroup"
	deploymentsPerPage  = 100
)

func shiftOperations() []operation {
	group := []string{"deploymentGroupName"}
	id := []string{"deploymentId"}
	return []operation{
		{"CreateDeployment", group, on((*Server).deploymentGroup, (*Server).createShift)},
		{"ListDeployments", group, on((*Server).deploymentGroup, (*Server).listShifts)},
		{"GetDeployment", id, on((*Server).shift, (*Server).getShift)},
		{"StopDeployment", id, on((*Server).shift, (*Server).stopShift)},
	}
}

func (s *Server) deploymentGroup(c *call) (*Resource, *failure) {
	s.advanceShifts(c.now)
	application := c.str("applicationName")
	name := c.str("deploymentGroupName")
	switch {
	case application == "":
		return nil, reject("ApplicationNameRequiredException", "Application name is missing")
	case name == "":
		return nil, reject("DeploymentGroupNameRequiredException", "Deployment Group name is missing")
	case s.resource(c, "AWS::CodeDeploy::Application", application) == nil:
		return nil, reject("ApplicationDoesNotExistException", "No application found for name: %s", application)
	}
	group := find(s.resources(c, deploymentGroupType), func(r *Resource) bool {
		return models.Text(r.Model, "ApplicationName") == application && models.Text(r.Model, "DeploymentGroupName") == name
	})
	if group == nil {
		return nil, reject("DeploymentGroupDoesNotExistException", "No Deployment Group found for name: %s", name)
	}
	return group, nil
}

func (s *Server) shift(c *call) (*Shift, *failure) {
	s.advanceShifts(c.now)
	id := c.str("deploymentId")
	d := find(s.state.Shifts, func(d *Shift) bool { return d.ID == id && d.Account == c.account && d.Region == c.region })
	if d == nil || !c.finds(d.Birth) {
		return nil, reject("DeploymentDoesNotExistException", "The deployment %s could not be found", id)
	}
	return d, nil
}

// shiftsOf returns a group's deployments, oldest first.
func (s *Server) shiftsOf(c *call, group *Resource) []*Shift {
	return filter(s.state.Shifts, func(d *Shift) bool { return d.Group == group.ID && d.Account == c.account && d.Region == c.region })
}

// appSpec is the part of an AppSpec file that concerns Lambda.
type appSpec struct {
	Version   json.Number `json:"version"`
	Resources []map[string]struct {
		Type       string
		Properties struct{ Name, Alias, CurrentVersion, TargetVersion string }
	}
	Hooks []struct{ BeforeAllowTraffic, AfterAllowTraffic string }
}

func (s *Server) createShift(c *call, group *Resource) (any, *failure) {
	revision := asObject(c.params["revision"])
	var spec appSpec
	err := decodeStrictly([]byte(models.Text(asObject(revision["appSpecContent"]), "content")), &spec)
	hasOneTarget := len(spec.Resources) == 1 && len(spec.Resources[0]) == 1
	if revision["revisionType"] != "AppSpecContent" || err != nil || spec.Version != "0.0" || !hasOneTarget {
		return nil, reject("InvalidRevisionException", "The revision is no AppSpec of one Lambda function.")
	}
	if active := find(s.shiftsOf(c, group), (*Shift).isActive); active != nil {
		return nil, reject("DeploymentLimitExceededException", "The Deployment Group '%s' already has an active Deployment '%s'",
			c.str("deploymentGroupName"), active.ID)
	}
	d := s.addShift(c, group.ID)
	d.Description = c.str("description")
	d.Weights = weightsOf(models.Text(group.Model, "DeploymentConfigName"))
	if automatic := asObject(group.Model["AutoRollbackConfiguration"]); fmt.Sprint(automatic["Enabled"]) == "true" {
		d.RollsBackOn = texts(automatic["Events"])
	}
	for _, target := range spec.Resources[0] {
		p := target.Properties
		d.Alias = (&Function{Account: c.account, Region: c.region, Name: p.Name}).arn() + ":" + p.Alias
		d.From = p.CurrentVersion
		d.To = p.TargetVersion
	}
	for _, hook := range spec.Hooks {
		d.Hooks = append(d.Hooks, hook.BeforeAllowTraffic+hook.AfterAllowTraffic)
	}
	d.Doomed = c.neverReady
	if c.fate != nil && c.fate.Kind == Slow {
		d.Stall = s.scaled(c.fate.Delay)
	}
	return map[string]any{"deploymentId": d.ID}, nil
}

func (s *Server) addShift(c *call, group string) *Shift {
	d := &Shift{Birth: c.born(), Account: c.account, Region: c.region, Group: group, Status: "Created",
		ID: fmt.Sprintf("d-%09X", len(s.state.Shifts)+1), NextAt: c.now.Add(s.takes("shift-step"))}
	s.state.Shifts = append(s.state.Shifts, d)
	return d
}

// weightsOf returns the percentages that a deployment configuration passes through. One of the user's own counts as a canary.
func weightsOf(configuration string) []int {
	switch {
	case strings.HasSuffix(configuration, "AllAtOnce"):
		return []int{100}
	case strings.Contains(configuration, "Linear10Percent"):
		return []int{10, 20, 30, 40, 50, 60, 70, 80, 90, 100}
	}
	return []int{10, 100}
}

func (s *Server) listShifts(c *call, group *Resource) (any, *failure) {
	statuses := texts(c.params["includeOnlyStatuses"])
	start, _ := asObject(c.params["createTimeRange"])["start"].(json.Number)
	since, _ := start.Float64() // 0 if there is no start
	fitting := filter(s.shiftsOf(c, group), func(d *Shift) bool {
		hasStatus := len(statuses) == 0 || slices.Contains(statuses, d.Status)
		return c.sees(d.Birth) && hasStatus && seconds(d.CreatedAt) >= since
	})
	ids, next, ok := page(mapped(fitting, func(d *Shift) string { return d.ID }), itself, c.str("nextToken"), deploymentsPerPage)
	if !ok {
		return nil, reject("InvalidNextTokenException", "The next token is not valid.")
	}
	return listing("deployments", ids, "nextToken", next), nil
}

func (s *Server) getShift(_ *call, d *Shift) (any, *failure) {
	info := map[string]any{
		"deploymentId":              d.ID,
		"status":                    d.Status,
		"description":               d.Description,
		"creator":                   "user",
		"computePlatform":           "Lambda",
		"createTime":                seconds(d.CreatedAt),
		"autoRollbackConfiguration": map[string]any{"enabled": len(d.RollsBackOn) > 0, "events": anyList(d.RollsBackOn)},
	}
	if !d.isActive() {
		info["completeTime"] = seconds(d.NextAt)
	}
	if d.Problem != nil {
		info["errorInformation"] = map[string]any{"code": d.Problem.Code, "message": d.Problem.Message}
	}
	if d.RolledBackBy != "" {
		info["rollbackInfo"] = map[string]any{"rollbackDeploymentId": d.RolledBackBy}
	}
	if d.Undoes != "" {
		info["creator"] = "codeDeployRollback"
		info["rollbackInfo"] = map[string]any{"rollbackTriggeringDeploymentId": d.Undoes}
	}
	return map[string]any{"deploymentInfo": info}, nil
}

func (s *Server) stopShift(c *call, d *Shift) (any, *failure) {
	if !d.isActive() {
		return nil, reject("DeploymentAlreadyCompletedException", "Deployment %s has already completed.", d.ID)
	}
	d.NextAt = c.now
	s.endShift(d, "Stopped", nil, isTrue(c.boolean("autoRollbackEnabled")))
	return map[string]any{"status": "Succeeded"}, nil
}

// Shift is a deployment of CodeDeploy that moves a Lambda alias from one version to another.
type Shift struct {
	Birth
	Account     string `json:"account"`
	Region      string `json:"region"`
	ID          string `json:"id"`
	Group       string `json:"group"` // its Resource.ID
	Description string `json:"description,omitempty"`
	Status      string `json:"status"`

	Alias string   `json:"alias"` // its ARN
	From  string   `json:"from"`
	To    string   `json:"to"`
	Hooks []string `json:"hooks,omitempty"` // the functions that would test it

	Weights []int         `json:"weights,omitempty"` // the percentages that are still to come
	NextAt  time.Time     `json:"nextAt"`            // of its next step, or of its end
	Stall   time.Duration `json:"stall,omitempty"`   // how much longer its first weight lasts
	Doomed  bool          `json:"doomed,omitempty"`  // it fails after its first weight

	Problem      *failure `json:"problem,omitempty"`
	RollsBackOn  []string `json:"rollsBackOn,omitempty"` // the events of the group's automatic rollback
	RolledBackBy string   `json:"rolledBackBy,omitempty"`
	Undoes       string   `json:"undoes,omitempty"`
}

func (d *Shift) isActive() bool { return d.Status == "Created" || d.Status == "InProgress" }
