package awssim

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"time"
)

// invocation is the response of Invoke, whose body is the function's own.
type invocation struct {
	status  int
	payload string
}

// invoke runs only the handlers of custom resources: a function answers null. Its first run makes its log group, if its role may do that.
func (s *Server) invoke(c *call) (any, *failure) {
	kind := c.enum("InvocationType", "RequestResponse", "RequestResponse", "Event", "DryRun")
	fn, f := s.function(c)
	if f != nil {
		return nil, f
	}
	if state, _ := fn.status(c.now); state != "Active" {
		return nil, conflict("The operation cannot be performed at this time. The function is currently in the following state: %s", state)
	}
	if kind == "DryRun" {
		return invocation{status: http.StatusNoContent}, nil
	}
	if p := c.str("Payload"); p != "" && !json.Valid([]byte(p)) {
		return nil, reject("InvalidRequestContentException", "Could not parse request body into json")
	}
	if fn.Reserved != nil && *fn.Reserved == 0 {
		return nil, fail("TooManyRequestsException", http.StatusTooManyRequests, "Rate Exceeded.")
	}
	s.run(c, fn)
	s.deliver(fn, c.str("Payload"), c.requestID)
	if kind == "Event" {
		s.lateLogs = append(s.lateLogs, lateLog{fn, c.now.Add(s.scaled(logDelay))})
		return invocation{status: http.StatusAccepted}, nil
	}
	return invocation{status: http.StatusOK, payload: "null"}, nil
}

// run records an invocation.
func (s *Server) run(c *call, fn *Function) {
	fn.Invoked++
	s.writeLog(c, fn)
}

// logDelay is how long after an invocation Lambda delivers its last lines.
const logDelay = 4 * time.Second

// A lateLog is the last lines of an asynchronous invocation, which create the log group again if it is gone by then.
type lateLog struct {
	fn *Function
	at time.Time
}

// deliverLogs delivers the lines whose time has come. The caller holds the lock.
func (s *Server) deliverLogs(now time.Time) {
	for len(s.lateLogs) > 0 && !now.Before(s.lateLogs[0].at) {
		late := s.lateLogs[0]
		s.lateLogs = s.lateLogs[1:]
		at := &call{account: late.fn.Account, region: late.fn.Region, now: late.at}
		if s.findGroup(at, late.fn.LoggingConfig.LogGroup) == nil {
			s.writeLog(at, late.fn)
		}
	}
}

// writeLog leaves an untagged log group and a stream, as far as the function's role allows that.
func (s *Server) writeLog(c *call, fn *Function) {
	group := fn.LoggingConfig.LogGroup
	at := &call{account: fn.Account, region: fn.Region, now: c.now}
	g := s.findGroup(at, group)
	if g == nil {
		if !s.roleMay(fn, "logs:CreateLogGroup", group) {
			return
		}
		g = &LogGroup{
			Birth:   Birth{CreatedAt: c.now.Truncate(time.Millisecond), VisibleAt: c.now},
			Account: fn.Account,
			Region:  fn.Region,
			Name:    group,
			Class:   "STANDARD",
			Tags:    map[string]string{},
			Streams: []*LogStream{},
		}
		s.state.LogGroups = append(s.state.LogGroups, g)
	}
	if !s.roleMay(fn, "logs:PutLogEvents", group) {
		return
	}
	name := c.now.UTC().Format("2006/01/02") + "/[$LATEST]" + strings.ReplaceAll(fn.Revision, "-", "")
	st := g.stream(name)
	if st == nil {
		st = &LogStream{Name: name, CreatedAt: c.now}
		g.Streams = append(g.Streams, st)
	}
	st.take(event{at: c.now.UnixMilli()}, c.now)
}

// logWriters are the AWS managed policies that let a function write its logs.
var logWriters = []string{"/AdministratorAccess", "/PowerUserAccess", "/CloudWatchLogsFullAccess", "/service-role/AWSLambdaBasicExecutionRole",
	"/service-role/AWSLambdaVPCAccessExecutionRole", "/service-role/AWSLambdaSQSQueueExecutionRole",
	"/service-role/AWSLambdaDynamoDBExecutionRole", "/service-role/AWSLambdaKinesisExecutionRole"}

// roleMay reports whether a function's role allows an action on its log group. A deleted role allows nothing.
func (s *Server) roleMay(fn *Function, action, group string) bool {
	r := find(s.state.Roles, func(r *Role) bool { return r.ARN == fn.Role })
	if r == nil {
		return false
	}
	writesLogs := slices.ContainsFunc(r.Attached, func(arn string) bool {
		return slices.Contains(logWriters, strings.TrimPrefix(arn, "arn:aws:iam::aws:policy"))
	})
	resource := (&LogGroup{Account: fn.Account, Region: fn.Region, Name: group}).arn() + ":log-stream:x"
	grants, denies := s.state.grantsOfRole(r, action, resource)
	return (grants || writesLogs) && !denies
}
