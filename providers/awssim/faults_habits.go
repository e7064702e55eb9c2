package awssim

import (
	"net/http"
	"time"
)

const (
	changeTime   = 5 * time.Millisecond // long enough for parallel calls to collide
	tableTagsLag = time.Second          // less than the table takes to become active, so it delays nothing
)

// habit returns the fault that AWS always has for a request; the zero Fault for most.
func habit(x *exchange) Fault {
	service := x.call.service
	op := x.op.name
	switch {
	case service == "apigateway" && x.op.changing() && x.call.str("apiId") != "":
		return Fault{Kind: OverlapRefused, Delay: changeTime}
	case service == "lambda" && (op == "AddPermission" || op == "RemovePermission"):
		return Fault{Kind: OverlapLost, Delay: changeTime}
	case service == "dynamodb" && op == "ListTagsOfResource":
		return Fault{Kind: Untagged, Delay: tableTagsLag}
	}
	return Fault{}
}

// parents names the params that identify a parent. Services change one of its children at a time.
var parents = []string{"apiId", "FunctionName", "RoleName", "TopicArn", "QueueUrl", "Id"}

// overlapping refuses or loses a change while another on the same parent is running. The first takes the fault's delay.
func (s *Server) overlapping(x *exchange, f Fault) answer {
	key := x.call.service + " " + x.entry.Target
	for _, name := range parents {
		if parent := x.call.str(name); parent != "" {
			key = x.call.service + " " + nameOf(parent)
			break
		}
	}
	key = x.call.account + " " + x.call.region + " " + key
	now := time.Now() // the answer waits in real time, whatever the cloud's clock says
	if until, ok := s.underWay[key]; !ok || !now.Before(until) {
		if s.underWay == nil {
			s.underWay = map[string]time.Time{}
		}
		s.underWay[key] = now.Add(s.cfg.Latency + s.scaled(f.Delay))
		a := s.answer(x)
		a.wait = s.scaled(f.Delay)
		return a
	}
	if f.Kind == OverlapRefused {
		x.refused = overlapFailure(x.call.service)
		if f.Code != "" {
			x.refused = f.failure(x)
		}
		return s.answer(x)
	}
	// The change is lost: answer as if it was made, then put the earlier state back.
	before := clone(s.state)
	a := s.answer(x)
	s.state = before
	x.entry.Executed = false
	s.save()
	return a
}

func overlapFailure(service string) *failure {
	switch service {
	case "apigateway":
		return fail("ConflictException", http.StatusConflict, "Unable to complete operation due to concurrent modification. Please try again later.")
	case "lambda":
		return fail("ResourceConflictException", http.StatusConflict, "The function could not be updated due to a concurrent update operation.")
	case "s3":
		return fail("OperationAborted", http.StatusConflict, "Another operation on this bucket is in progress. Try again.")
	case "iam":
		return fail("ConcurrentModification", http.StatusConflict,
			"The request was rejected because multiple requests to change this object were submitted simultaneously.")
	}
	return reject("ConcurrentModificationException", "Another change is in progress.")
}

// untagged answers a request as if whatever is younger than the delay had no tags yet.
func (s *Server) untagged(x *exchange, f Fault) answer {
	since := x.call.now.Add(-s.scaled(f.Delay))
	var undo []func()
	hide := func(b Birth, tags *map[string]string) {
		if has := *tags; b.CreatedAt.After(since) {
			*tags = map[string]string{}
			undo = append(undo, func() { *tags = has })
		}
	}
	for _, r := range s.state.Roles {
		hide(r.Birth, &r.Tags)
	}
	for _, p := range s.state.Policies {
		hide(p.Birth, &p.Tags)
	}
	for _, g := range s.state.LogGroups {
		hide(g.Birth, &g.Tags)
	}
	for _, a := range s.state.Apis {
		hide(a.Birth, &a.Tags)
	}
	for _, r := range s.state.Rules {
		hide(r.Birth, &r.Tags)
	}
	for _, t := range s.state.Tables {
		hide(t.Birth, &t.Tags)
	}
	for _, fn := range s.state.Functions {
		hide(fn.Birth, &fn.Tags)
	}
	for _, r := range s.state.Resources {
		if has := r.Model["Tags"]; has != nil && r.CreatedAt.After(since) {
			delete(r.Model, "Tags")
			undo = append(undo, func() { r.Model["Tags"] = has })
		}
	}
	a := s.answer(x)
	for _, back := range undo {
		back()
	}
	return a
}
