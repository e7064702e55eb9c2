package awssim

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/providers/awssim/models"
)

// Alarms are made through Cloud Control or PutMetricAlarm. No metric moves them: only SetAlarmState does.

const (
	metricAlarmType = "AWS::CloudWatch::Alarm"
	alarmsInPage    = 50
)

// alarmKinds has the type of each value of AlarmTypes.
var alarmKinds = map[string]string{
	"MetricAlarm": metricAlarmType, "CompositeAlarm": "AWS::CloudWatch::CompositeAlarm", "LogAlarm": "AWS::CloudWatch::LogAlarm",
}

func alarmOperations() []operation {
	return []operation{
		{"PutMetricAlarm", []string{"AlarmName"}, (*Server).putMetricAlarm},
		{"DescribeAlarms", nil, (*Server).describeAlarms},
		{"SetAlarmState", []string{"AlarmName"}, (*Server).setAlarmState},
	}
}

// putMetricAlarm keeps only the name, which is all that a watch needs of somebody else's alarm.
func (s *Server) putMetricAlarm(c *call) (any, *failure) {
	name := c.need("AlarmName", shape{min: 1, max: 255})
	if f := c.violations(); f != nil {
		return nil, f
	}
	r, _ := s.store(c, metricAlarmType, name, nil)
	r.Model["AlarmName"] = name
	return tree{}, nil
}

// describeAlarms lists only metric alarms, unless the request asks for other kinds.
func (s *Server) describeAlarms(c *call) (any, *failure) {
	kinds := texts(c.params["AlarmTypes"])
	if len(kinds) == 0 {
		kinds = []string{"MetricAlarm"}
	}
	names := texts(c.params["AlarmNames"])
	limit := c.integer("MaxRecords", alarmsInPage, 1, 100)
	if f := c.violations(); f != nil {
		return nil, f
	}
	if len(names) > 100 || slices.ContainsFunc(kinds, func(kind string) bool { return alarmKinds[kind] == "" }) {
		return nil, reject("ValidationError", "AlarmNames takes at most 100 names, and AlarmTypes only the kinds of alarms.")
	}
	var all []*Resource
	for _, kind := range kinds {
		all = append(all, filter(s.visible(c, alarmKinds[kind]), func(r *Resource) bool { return len(names) == 0 || slices.Contains(names, r.ID) })...)
	}
	found, next, ok := page(all, func(r *Resource) string { return r.ID }, c.str("NextToken"), limit)
	if !ok {
		return nil, reject("InvalidNextToken", "The next token is not valid.")
	}
	out := tree{}
	for _, kind := range kinds {
		ofKind := filter(found, func(r *Resource) bool { return r.Type == alarmKinds[kind] })
		out[kind+"s"] = mapped(ofKind, func(r *Resource) any { return s.describeAlarm(c, r) })
	}
	return withNextToken(out, next), nil
}

// describeAlarm suppresses the actions of a composite alarm without a wait period or an extension period.
func (s *Server) describeAlarm(c *call, r *Resource) tree {
	created := r.CreatedAt.UTC().Format(time.RFC3339Nano)
	out := tree{
		"AlarmName":                  r.ID,
		"AlarmArn":                   "arn:aws:cloudwatch:" + r.Region + ":" + r.Account + ":alarm:" + r.ID,
		"ActionsEnabled":             fmt.Sprint(r.Model["ActionsEnabled"]) != "false",
		"StateValue":                 orText(r.Parts["StateValue"], "INSUFFICIENT_DATA"),
		"StateReason":                orText(r.Parts["StateReason"], "Unchecked: Initial alarm creation"),
		"StateUpdatedTimestamp":      orText(r.Parts["StateUpdatedTimestamp"], created),
		"StateTransitionedTimestamp": orText(r.Parts["StateTransitionedTimestamp"], created),
	}
	for _, name := range []string{"AlarmActions", "OKActions", "InsufficientDataActions", "Dimensions", "Metrics"} {
		if r.Model[name] != nil {
			out[name] = r.Model[name]
		}
	}
	suppressor := models.Text(r.Model, "ActionsSuppressor")
	if _, name, isARN := strings.Cut(suppressor, ":alarm:"); isARN {
		suppressor = name
	}
	if other := s.alarm(c, suppressor); other != nil && other.Parts["StateValue"] == "ALARM" {
		out["ActionsSuppressedBy"] = "Alarm"
	}
	return out
}

// alarm returns the alarm of any kind with a name, or nil.
func (s *Server) alarm(c *call, name string) *Resource {
	for _, typeName := range alarmKinds {
		if r := s.resource(c, typeName, name); r != nil {
			return r
		}
	}
	return nil
}

func (s *Server) setAlarmState(c *call) (any, *failure) {
	state := models.Text(c.params, "StateValue")
	if !slices.Contains([]string{"OK", "ALARM", "INSUFFICIENT_DATA"}, state) {
		return nil, reject("ValidationError", "StateValue must be one of OK, ALARM and INSUFFICIENT_DATA.")
	}
	r := s.alarm(c, c.str("AlarmName"))
	if r == nil {
		return nil, notFound("ResourceNotFound", "The alarm was not found.")
	}
	now := s.cfg.Now().UTC().Format(time.RFC3339Nano)
	update := map[string]any{"StateValue": state, "StateReason": c.str("StateReason"), "StateUpdatedTimestamp": now}
	if r.Parts["StateValue"] != state {
		update["StateTransitionedTimestamp"] = now
	}
	r.Parts = merged(r.Parts, update)
	return tree{}, nil
}
