package awssim

import (
	"net/http"
	"strings"

	"reclaim/providers/awssim/models"
)

const scheduleType = "AWS::Scheduler::Schedule"

var scheduleRoutes = []restRoute{
	{http.MethodPost, "schedules/{Name}", "CreateSchedule", http.StatusOK},
	{http.MethodGet, "schedules/{Name}", "GetSchedule", http.StatusOK},
	{http.MethodGet, "schedules", "ListSchedules", http.StatusOK},
	{http.MethodPut, "schedules/{Name}", "UpdateSchedule", http.StatusOK},
	{http.MethodDelete, "schedules/{Name}", "DeleteSchedule", http.StatusOK},
}

func scheduleOperations() []operation {
	name := []string{"Name"}
	return []operation{
		{"CreateSchedule", name, (*Server).createSchedule},
		{"GetSchedule", name, on((*Server).schedule, (*Server).getSchedule)},
		{"ListSchedules", nil, (*Server).listSchedules},
		{"UpdateSchedule", name, on((*Server).schedule, (*Server).updateSchedule)},
		{"DeleteSchedule", name, on((*Server).schedule, (*Server).deleteResourceNow)},
	}
}

func scheduleGroup(c *call) string {
	return orText(c.params["GroupName"], orText(c.params["groupName"], "default"))
}

// scheduleID is the name alone in the default group, where Cloud Control finds a schedule too.
func scheduleID(c *call) string {
	return strings.TrimPrefix(scheduleGroup(c)+"/"+c.str("Name"), "default/")
}

func (s *Server) schedule(c *call) (*Resource, *failure) {
	r := s.resource(c, scheduleType, scheduleID(c))
	if r == nil || !c.finds(r.Birth) {
		return nil, notFound("ResourceNotFoundException", "Schedule %s does not exist.", c.str("Name"))
	}
	return r, nil
}

// sentSchedule checks a create or an update, which has the whole schedule.
func (s *Server) sentSchedule(c *call) (properties, *failure) {
	c.need("Name", newShape(1, 64, `[0-9a-zA-Z-_.]+`))
	c.require("ScheduleExpression", "FlexibleTimeWindow", "Target")
	if f := c.violations(); f != nil {
		return nil, f
	}
	group := scheduleGroup(c)
	if group != "default" && s.resource(c, "AWS::Scheduler::ScheduleGroup", group) == nil {
		return nil, notFound("ResourceNotFoundException", "Schedule group %s does not exist.", group)
	}
	if f := s.refuseReferences(c, typeOf(scheduleType), c.params); f != nil {
		return nil, validation("The execution role you provided must allow AWS EventBridge Scheduler to assume the role.")
	}
	return merged(omit(c.params, "ClientToken"), map[string]any{
		"Arn": "arn:aws:scheduler:" + c.region + ":" + c.account + ":schedule/" + group + "/" + c.str("Name"),
	}), nil
}

func (s *Server) createSchedule(c *call) (any, *failure) {
	model, f := s.sentSchedule(c)
	if f != nil {
		return nil, f
	}
	r, isNew := s.store(c, scheduleType, scheduleID(c), nil)
	if !isNew {
		return nil, fail("ConflictException", http.StatusConflict, "Schedule %s already exists.", c.str("Name"))
	}
	r.Model = model
	return map[string]any{"ScheduleArn": model["Arn"]}, nil
}

func (s *Server) updateSchedule(c *call, r *Resource) (any, *failure) {
	model, f := s.sentSchedule(c)
	if f != nil {
		return nil, f
	}
	r.Model = model
	return map[string]any{"ScheduleArn": model["Arn"]}, nil
}

// getSchedule adds what recorded answers of AWS have beside the request.
func (s *Server) getSchedule(_ *call, r *Resource) (any, *failure) {
	shown := merged(map[string]any{
		"GroupName":                  "default",
		"State":                      "ENABLED",
		"ScheduleExpressionTimezone": "UTC",
		"ActionAfterCompletion":      "NONE",
		"CreationDate":               seconds(r.CreatedAt),
	}, r.Model)
	if models.Text(r.Model, "Target/RetryPolicy") == "" {
		shown["Target"] = merged(asObject(shown["Target"]),
			map[string]any{"RetryPolicy": map[string]any{"MaximumEventAgeInSeconds": 86400, "MaximumRetryAttempts": 185}})
	}
	return shown, nil
}

// listSchedules lists the schedules of all groups.
func (s *Server) listSchedules(c *call) (any, *failure) {
	const pageSize = 100
	nameOf := func(r *Resource) string { return orText(r.Model["Name"], "") }
	named := filter(s.visible(c, scheduleType), func(r *Resource) bool { return strings.HasPrefix(nameOf(r), c.str("NamePrefix")) })
	found, next, isValid := page(named, func(r *Resource) string { return r.ID }, c.str("NextToken"), pageSize)
	if !isValid {
		return nil, validation("The NextToken is invalid.")
	}
	summaries := []any{}
	for _, r := range found {
		summaries = append(summaries, map[string]any{"Arn": r.Model["Arn"], "Name": nameOf(r)})
	}
	return listing("Schedules", summaries, "NextToken", next), nil
}
