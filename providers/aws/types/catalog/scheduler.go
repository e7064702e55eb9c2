package catalog

import (
	"crypto/rand"
	"net/http"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

var scheduler = api.Service{
	ID:     "Scheduler",
	Host:   "scheduler",
	Speaks: api.RESTJSON,
	Codes: map[string]resource.Kind{
		"ResourceNotFoundException": resource.NotFound,
		"ConflictException":         resource.Busy,
	},
}

// Cloud Control finds a schedule by its name alone, and so only in the default group.
func init() { define("AWS::Scheduler::Schedule", scheduler, scheduleSchema, native.Table(schedule)) }

const defaultGroup = "default"

var scheduleDates = []string{"StartDate", "EndDate"}

// scheduleSchema leaves the group out of the key where the template does. Records made through Cloud Control have such keys.
func scheduleSchema(s *resource.Schema) {
	s.Doc = "Calls a target once or repeatedly. Its name is unique in its group."
	s.Key = []string{"GroupName", "Name"}
	s.AnyOf = []string{"Name", "GroupName"}
	s.Ref = "Name"
	s.Outputs = append(s.Outputs, resource.Output{Name: "Name", Doc: "Its name."}) // as in those records
	s.Param("GroupName").Mode = resource.KeyParam
	defaults(s, map[string]any{"GroupName": defaultGroup, "State": "ENABLED", "ScheduleExpressionTimezone": "UTC"})
	defaults(s, map[string]any{"Target.RetryPolicy": map[string]any{"MaximumEventAgeInSeconds": 86400, "MaximumRetryAttempts": 185}})
	field(s, "Target.EcsParameters.Tags").Elem = &resource.Field{
		Type:  resource.TMap,
		Loose: true,
		Elem:  &resource.Field{Type: resource.TString, Loose: true},
	}
}

func schedule(*api.Client) native.Type {
	const one = "/schedules/{Name}"
	groupInQuery := native.Rename("GroupName", "groupName")
	datesAsText := eachDate(func(at time.Time) any { return at.Format("2006-01-02T15:04:05.000Z") })
	withToken := func(m value.Map) value.Map { return m.With("ClientToken", value.Of(rand.Text())) } // as AWS's SDKs do
	return native.Type{
		SilentCreate: true,
		Created:      "CreationDate",
		Required:     []string{"Arn"},
		Renames: map[string]string{
			"AwsvpcConfiguration": "awsvpcConfiguration",
			"Base":                "base",
			"CapacityProvider":    "capacityProvider",
			"Weight":              "weight",
			"Expression":          "expression",
			"Field":               "field",
			"Type":                "type",
		},
		Create: native.Op{Name: "CreateSchedule", Method: http.MethodPost, Path: one, Members: withToken},
		Read: native.Op{
			Name:    "GetSchedule",
			Method:  http.MethodGet,
			Path:    one,
			Members: groupInQuery,
			Pick:    func(answer, at value.Map) value.Map { return answer.With("GroupName", at["GroupName"]) },
		},
		Delete: native.Op{
			Name:   "DeleteSchedule",
			Method: http.MethodDelete,
			Path:   one,
			Members: func(m value.Map) value.Map {
				return groupInQuery(m).With("clientToken", value.Of(rand.Text()))
			},
		},
		Writes: []native.Write{{
			Op:         native.Op{Name: "UpdateSchedule", Method: http.MethodPut, Path: one, Members: withToken},
			Everything: true,
		}},
		ExistsCodes: []string{"ConflictException"},
		ToAPI:       eachDate(func(at time.Time) any { return float64(at.UnixMilli()) / 1000 }),
		FromAPI:     datesAsText,
		Normalize:   datesAsText,
		Adjust: func(o *resource.Observation, _ value.Map) {
			if !o.Params["GroupName"].IsSet() {
				o.Params["GroupName"] = value.Of(defaultGroup)
			}
		},
	}
}

// eachDate converts a schedule's dates, which templates write as text and the service as seconds.
func eachDate(convert func(time.Time) any) func(value.Map) value.Map {
	return func(m value.Map) value.Map {
		for _, name := range scheduleDates {
			if at := wire.Time(m[name]); !at.IsZero() {
				m = m.With(name, wire.Like(m[name], value.Of(convert(at))))
			}
		}
		return m
	}
}
