package awssim

import (
	"encoding/json"
	"slices"
	"strconv"
	"time"

	"reclaim/providers/awssim/models"
)

// advanceShifts takes the steps of all deployments that are due.
func (s *Server) advanceShifts(now time.Time) {
	changed := false
	for i := 0; i < len(s.state.Shifts); i++ { // A step may add a rollback.
		for d := s.state.Shifts[i]; d.isActive() && !now.Before(d.NextAt); {
			s.stepShift(d)
			changed = true
		}
	}
	if changed {
		s.save()
	}
}

// stepShift moves the traffic on, or ends the deployment. It is still in progress for one step after all traffic has moved,
// as it is while its last hook runs.
func (s *Server) stepShift(d *Shift) {
	c := d.asCall()
	alias := s.resource(c, aliasType, d.Alias)
	if problem := s.shiftProblem(c, d, alias); problem != nil {
		s.endShift(d, "Failed", problem, slices.Contains(d.RollsBackOn, "DEPLOYMENT_FAILURE"))
		return
	}
	if len(d.Weights) == 0 {
		d.Status = "Succeeded"
		return
	}
	percent := d.Weights[0]
	if percent == 100 {
		alias.Model["FunctionVersion"] = d.To
		delete(alias.Model, "RoutingConfig")
	} else {
		weight := json.Number(strconv.FormatFloat(float64(percent)/100, 'f', -1, 64))
		alias.Model["RoutingConfig"] = map[string]any{"AdditionalVersionWeights": []any{map[string]any{"FunctionVersion": d.To, "FunctionWeight": weight}}}
	}
	d.Status = "InProgress"
	d.Weights = d.Weights[1:]
	d.NextAt = d.NextAt.Add(s.takes("shift-step") + d.Stall)
	d.Stall = 0
}

// asCall is CodeDeploy itself at the time of the deployment's next step.
func (d *Shift) asCall() *call { return &call{account: d.Account, region: d.Region, now: d.NextAt} }

// shiftProblem returns why a deployment fails at its next step, or nil. alias may be nil.
func (s *Server) shiftProblem(c *call, d *Shift, alias *Resource) *failure {
	begins := d.Status == "Created" && d.Undoes == ""
	isMissing := func(hook string) bool {
		ref, _ := parseFunctionRef(hook)
		return s.findFunction(c.account, c.region, ref.name) == nil
	}
	switch {
	case alias == nil:
		return fail("INVALID_LAMBDA_FUNCTION", 0, "The alias %s does not exist.", d.Alias)
	case begins && (models.Text(alias.Model, "FunctionVersion") != d.From || d.From == d.To):
		return fail("INVALID_LAMBDA_CONFIGURATION", 0, "The alias cannot go from version %s to version %s.", d.From, d.To)
	case begins && slices.ContainsFunc(d.Hooks, isMissing):
		return fail("HOOK_EXECUTION_FAILURE", 0, "A function of a lifecycle hook does not exist.")
	case d.Doomed && d.Status == "InProgress":
		return fail("HOOK_EXECUTION_FAILURE", 0, "A validation function of the deployment has failed.")
	}
	return nil
}

// endShift ends a deployment that has not succeeded. Without a rollback, the traffic stays where it is.
func (s *Server) endShift(d *Shift, status string, problem *failure, rollBack bool) {
	hasMovedTraffic := d.Status == "InProgress"
	d.Status = status
	d.Problem = problem
	if !rollBack {
		return
	}
	back := s.addShift(d.asCall(), d.Group)
	back.Undoes = d.ID
	back.Description = d.Description
	back.Alias = d.Alias
	back.From = d.To
	back.To = d.From
	if hasMovedTraffic {
		back.Weights = []int{100}
	}
	d.RolledBackBy = back.ID
}

// refuseConcurrencyWithWeights refuses to change the provisioned concurrency of an alias that has weights.
// Source: hashicorp/terraform#24957.
func (s *Server) refuseConcurrencyWithWeights(c *call, model map[string]any) *failure {
	const concurrency = "ProvisionedConcurrencyConfig"
	alias := s.resource(c, aliasType, models.Text(model, "AliasArn"))
	weights, _ := asObject(model["RoutingConfig"])["AdditionalVersionWeights"].([]any)
	if alias == nil || len(weights) == 0 || model[concurrency] == nil {
		return nil
	}
	if models.Text(model, concurrency) == models.Text(alias.Model, concurrency) {
		return nil
	}
	return fail("InvalidRequest", 0, "Alias with weights can not be used with Provisioned Concurrency")
}
