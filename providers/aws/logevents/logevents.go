// Package logevents reads the events of a log group in CloudWatch Logs.
package logevents

import (
	"context"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// Service is CloudWatch Logs.
var Service = api.Service{
	ID:     "CloudWatch Logs",
	Host:   "logs",
	Speaks: api.JSON("1.1", "Logs_20140328"),
	Codes: map[string]resource.Kind{
		"ResourceNotFoundException": resource.NotFound,
		"OperationAbortedException": resource.Busy,
	},
}

// attemptTimeout keeps a connection that has died, as after a laptop's sleep, from stopping a follower for good.
const attemptTimeout = time.Minute

// Read returns one page of a search.
func Read(ctx context.Context, s *session.Session, q resource.LogQuery) (resource.LogPage, error) {
	const operation = "FilterLogEvents"
	members := value.Map{"logGroupName": value.Of(q.Group), "startTime": value.Of(max(q.Since.UnixMilli(), 0))}
	if !q.Until.IsZero() {
		members["endTime"] = value.Of(q.Until.UnixMilli())
	}
	if q.Pattern != "" {
		members["filterPattern"] = value.Of(q.Pattern)
	}
	if q.Token != "" {
		members["nextToken"] = value.Of(q.Token)
	}
	request := api.Request{Operation: operation, Members: members, Timeout: attemptTimeout}
	response, reply, err := api.Open(s, Service).Call(ctx, request)
	page := resource.LogPage{Token: response.Text("nextToken"), ServedAt: reply.ServedAt}
	if page.Token == q.Token { // A repeated token leads to no further page.
		page.Token = ""
	}
	for _, item := range response["events"].Items() {
		event := item.Fields()
		at, _ := event["timestamp"].Int()
		page.Events = append(page.Events, resource.LogEvent{
			ID: event.Text("eventId"), At: time.UnixMilli(at), Stream: event.Text("logStreamName"), Message: event.Text("message"),
		})
	}
	return page, err
}
