package awssim

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"reclaim/providers/awssim/models"
)

// Action is an operation by a stranger. It shows in the state (MadeBy 0) but not in the log, and may set aws: tags.
type Action struct {
	Service string            `json:"service,omitempty"` // needed only where several services have the operation (TagResource, UntagResource)
	Op      string            `json:"op"`
	Account string            `json:"account,omitempty"` // default: Config.Account, or that of the request that set it off
	Region  string            `json:"region,omitempty"`  // likewise
	Params  map[string]any    `json:"params,omitempty"`  // the service's member names; their first letter in either case
	Tags    map[string]string `json:"tags,omitempty"`    // in any service's own shape, added to Params
}

// Do runs an operation as a stranger.
func (s *Server) Do(a Action) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.advanceStacks(s.cfg.Now())
	return s.act(a, &call{account: s.cfg.Account, region: s.cfg.Region})
}

// act carries an action out. The caller holds the lock.
func (s *Server) act(a Action, at *call) error {
	_, err := s.answerTo(a, at)
	return err
}

// answerTo is act for a caller who needs the operation's answer.
func (s *Server) answerTo(a Action, at *call) (any, error) {
	service, op, err := findOperation(a.Service, a.Op)
	if err != nil {
		return nil, err
	}
	params, err := actionParams(service, a)
	if err != nil {
		return nil, fmt.Errorf("act %s: %w", a.Op, err)
	}
	c := &call{
		service:  service,
		account:  at.account,
		region:   at.region,
		params:   params,
		now:      s.cfg.Now(),
		stranger: true,
		changes:  op.changing(),
	}
	c.account = cmp.Or(a.Account, c.account)
	c.region = cmp.Or(a.Region, c.region)
	answer, f := op.run(s, c)
	if f != nil {
		return nil, fmt.Errorf("act %s: %s: %s", a.Op, f.Code, f.Message)
	}
	s.save()
	return answer, nil
}

// findOperation returns an operation and its service. service may be "" if only one has the name.
func findOperation(service, name string) (string, operation, error) {
	if op, ok := services["dynamodb"].operations[name]; ok && service == "" && strings.HasSuffix(name, "Table") {
		return "dynamodb", op, nil // scripts need not name the service, although Glue has tables too
	}
	isShared := strings.HasSuffix(name, "Route") || strings.HasSuffix(name, "Deployment")
	if op, ok := services["apigateway"].operations[name]; ok && service == "" && isShared {
		return "apigateway", op, nil // and EC2 has routes, and CodeDeploy deployments
	}
	var found string
	for candidate, served := range services {
		_, serves := served.operations[name]
		asked := service == "" || service == candidate
		if !serves || !asked {
			continue
		}
		if found != "" {
			return "", operation{}, fmt.Errorf("act %s: several services have it; set service", name)
		}
		found = candidate
	}
	if found == "" {
		return "", operation{}, fmt.Errorf("act %s: no such operation", name)
	}
	return found, services[found].operations[name], nil
}

// actionParams brings an action's params into the shape that the service's wire gives.
func actionParams(service string, a Action) (map[string]any, error) {
	raw, err := json.Marshal(a.Params)
	if err != nil {
		return nil, err
	}
	in := map[string]any{}
	if a.Params != nil {
		in, err = decodeObject(raw)
		if err != nil {
			return nil, err
		}
	}
	out := make(map[string]any, len(in)+1)
	for k, v := range in {
		out[services[service].member(k)] = v
	}
	if len(a.Tags) == 0 {
		return out, nil
	}
	if !services[service].tagList {
		tags := map[string]any{}
		for k, v := range a.Tags {
			tags[k] = v
		}
		out[services[service].member("tags")] = tags
		return out, nil
	}
	var tags []any
	for _, k := range sortedKeys(a.Tags) {
		tags = append(tags, map[string]any{"Key": k, "Value": a.Tags[k]})
	}
	out["Tags"] = tags
	return out, nil
}

// SetProperties sets properties of an object, by their paths, as its service or a person in the console would.
// Unlike an update through Cloud Control, it passes no handler.
func (s *Server) SetProperties(typeName, id string, values map[string]any) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.resource(&call{account: s.cfg.Account, region: s.cfg.Region, now: s.cfg.Now()}, typeName, id)
	if r == nil {
		return fmt.Errorf("the simulated cloud has no %s %s", typeName, id)
	}
	decoded, err := models.Decode(string(mustJSON(values)))
	if err != nil {
		return err
	}
	for path, v := range decoded {
		models.Put(r.Model, path, v)
	}
	s.save()
	return nil
}
