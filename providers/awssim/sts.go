package awssim

import (
	"net/http"
	"time"
)

// Limits of AssumeRole, in seconds. A chained session lasts at most an hour.
const (
	minSession     = 900
	chainedSession = 3600
)

var (
	sessionNameShape = newShape(2, 64, `[\w+=,.@-]*`)
	anyARNShape      = newShape(20, 2048, `[	\n\r -~]+`)
)

func identityOperations() []operation {
	return []operation{
		{"GetCallerIdentity", nil, (*Server).getCallerIdentity},
		{"AssumeRole", []string{"RoleArn"}, (*Server).assumeRole},
		{webIdentityOperation, []string{"RoleArn"}, (*Server).assumeRoleWithWebIdentity},
	}
}

// session is an assumed role. Sessions are not saved, so callers must assume the role again after a restart.
type session struct {
	account, arn, id string
	expires          time.Time
	restriction      *restriction // nil if the session may do everything
}

// who is the caller's ARN and unique ID.
func (c *call) who() (arn, id string) {
	if c.session != nil {
		return c.session.arn, c.session.id
	}
	return callerARN(c.account), "AIDASIMULATEDCALLER00"
}

func (s *Server) getCallerIdentity(c *call) (any, *failure) {
	arn, id := c.who()
	return struct{ Arn, UserId, Account string }{arn, id, c.account}, nil
}

type (
	credentialsXML struct{ AccessKeyId, SecretAccessKey, SessionToken, Expiration string }
	assumedXML     struct{ AssumedRoleId, Arn string }
)

// assumeRole requires a role that exists and trusts the caller. Both failures get the same error.
func (s *Server) assumeRole(c *call) (any, *failure) {
	arn := c.need("RoleArn", anyARNShape)
	name := c.need("RoleSessionName", sessionNameShape)
	seconds := c.integer("DurationSeconds", defaultSession, minSession, maxSession)
	if f := c.violations(); f != nil {
		return nil, f
	}
	caller, _ := c.who()
	r := find(s.state.Roles, func(r *Role) bool { return r.ARN == arn })
	if r == nil || c.now.Before(r.VisibleAt) || !s.trustsCaller(s.trustAsRead(r), c) {
		return nil, fail("AccessDenied", http.StatusForbidden, "User: %s is not authorized to perform: sts:AssumeRole on resource: %s", caller, arn)
	}
	longest := r.MaxSession
	if c.session != nil {
		longest = chainedSession
	}
	if seconds > longest {
		return nil, reject("ValidationError", "The requested DurationSeconds exceeds the MaxSessionDuration set for this role.")
	}
	return s.startSession(c, r, name, seconds, nil), nil
}

// startSession returns the response with the credentials of a new session.
func (s *Server) startSession(c *call, r *Role, name string, seconds int, limit *restriction) any {
	key := "ASIA" + randomID(roleIDAlphabet, uniqueIDRandoms)
	made := session{
		account:     r.Account,
		arn:         "arn:aws:sts::" + r.Account + ":assumed-role/" + r.Name + "/" + name,
		id:          r.ID + ":" + name,
		expires:     c.now.Add(time.Duration(seconds) * time.Second),
		restriction: limit,
	}
	if s.sessions == nil {
		s.sessions = map[string]session{}
	}
	s.sessions[key] = made
	return struct {
		Credentials     credentialsXML
		AssumedRoleUser assumedXML
	}{credentialsXML{key, randomHex(20), randomHex(32), xmlTime(made.expires)}, assumedXML{made.id, made.arn}}
}
