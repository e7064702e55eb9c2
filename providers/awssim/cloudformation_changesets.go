package awssim

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"time"

	"reclaim/providers/awssim/models"
)

const (
	changeSetPrefix = "change set "
	maxTemplateBody = 51200
	maxTemplateFile = 1 << 20
)

var stackNameShape = newShape(1, 128, `[a-zA-Z][-a-zA-Z0-9]*`)

// Macro expands a whole template, given as JSON. It must not call the server.
type Macro func(template string, parameters map[string]string) (string, error)

// AddMacro registers a transform for change sets.
func (s *Server) AddMacro(name string, m Macro) { s.macros.Store(name, m) }

func changeSetOperations() []operation {
	stack := []string{"StackName"}
	return []operation{
		{"CreateChangeSet", stack, (*Server).createChangeSet},
		{"ExecuteChangeSet", stack, (*Server).executeChangeSet},
		{"DeleteChangeSet", stack, (*Server).deleteChangeSet},
		{"DescribeChangeSet", stack, (*Server).describeChangeSet},
	}
}

// changeSet finds the change set that a call names, and its stack.
func (s *Server) changeSet(c *call) (*Resource, map[string]any, *failure) {
	name := c.str("ChangeSetName")
	named, f := s.stack(c)
	if f != nil && !strings.HasPrefix(name, "arn:") {
		return nil, nil, f
	}
	for _, r := range s.resources(c, stackType) {
		for _, part := range r.Parts {
			set := asObject(part)
			byName := r == named && set["ChangeSetName"] == any(name)
			if byName || set["ChangeSetId"] == any(name) {
				return r, set, nil
			}
		}
	}
	return nil, nil, notFound("ChangeSetNotFound", "ChangeSet [%s] does not exist", c.str("ChangeSetName"))
}

// templateOf returns the template that a call sends, or points to in S3.
func (s *Server) templateOf(c *call) (string, *failure) {
	if c.str("TemplateURL") == "" {
		body := c.need("TemplateBody", shape{min: 1, max: maxTemplateBody})
		return body, c.violations()
	}
	if at, err := url.Parse(c.str("TemplateURL")); err == nil {
		name, key, _ := strings.Cut(strings.TrimPrefix(at.Path, "/"), "/")
		if r := s.anyBucket(c, name); r != nil && r.Account == c.account {
			if v, ok := r.object(key, ""); ok && len(v.body()) <= maxTemplateFile {
				return string(v.body()), nil
			}
		}
	}
	return "", invalid(c.service, "TemplateURL must reference a valid S3 object to which you have access.")
}

// createChangeSet of type CREATE also makes an empty stack, which stays until it is deleted.
func (s *Server) createChangeSet(c *call) (any, *failure) {
	name := c.need("ChangeSetName", stackNameShape)
	kind := c.enum("ChangeSetType", "UPDATE", "CREATE", "UPDATE")
	if kind == "CREATE" {
		c.need("StackName", stackNameShape)
	}
	if f := c.violations(); f != nil {
		return nil, f
	}
	body, f := s.templateOf(c)
	f = cmp.Or(f, checkIAM(c, body))
	if f != nil {
		return nil, f
	}
	r, f := s.stack(c)
	switch {
	case kind == "CREATE" && r == nil:
		r, f = s.createModel(c, stackType, map[string]any{"StackName": c.str("StackName")}, nil)
		if f == nil {
			r.Model["StackStatus"] = "REVIEW_IN_PROGRESS"
		}
	case kind == "CREATE" && r.Model["StackStatus"] != "REVIEW_IN_PROGRESS":
		f = invalid(c.service, "Stack [%s] already exists and cannot be created again with the changeSet [%s].", c.str("StackName"), name)
	case kind == "UPDATE" && r != nil && !takesUpdate(r, c.now):
		f = invalid(c.service, "Stack:%s is in %s state and can not be updated.", r.ID, stackStatus(r, c.now))
	case r != nil && r.Parts[changeSetPrefix+name] != nil:
		f = reject("AlreadyExistsException", "ChangeSet %s already exists", name)
	}
	if f != nil {
		return nil, f
	}
	id := fmt.Sprintf("arn:aws:cloudformation:%s:%s:changeSet/%s/%s", c.region, c.account, name, requestID())
	set := map[string]any{"ChangeSetName": name, "ChangeSetId": id, "Original": body, "Status": "CREATE_COMPLETE"}
	processed, err := s.transform(c, body)
	if err != nil {
		set["Status"] = "FAILED"
		set["StatusReason"] = err.Error()
	} else {
		set["Processed"] = processed
	}
	if kind == "CREATE" {
		set["Parameters"] = stackParameters(c, nil)
		set["Capabilities"] = c.params["Capabilities"]
	}
	if err == nil && kind == "UPDATE" {
		template, _ := models.Decode(processed) // invalid JSON has no resources
		s.compareStack(c, r, set, template, stackParameters(c, asObject(r.Parts["Parameters"])))
	}
	set["Parameters"] = stackParameters(c, asObject(r.Parts["Parameters"]))
	r.Parts = merged(r.Parts, map[string]any{changeSetPrefix + name: set})
	return tree{"Id": id, "StackId": r.ID}, nil
}

// takesUpdate reports whether a stack is at rest, in a state that allows an update.
func takesUpdate(stack *Resource, now time.Time) bool {
	status := stackStatus(stack, now)
	return status == "CREATE_COMPLETE" || status == "UPDATE_COMPLETE" || status == "UPDATE_ROLLBACK_COMPLETE"
}

// transform runs a template's macros: the inner ones first, then those of its Transform section.
func (s *Server) transform(c *call, body string) (string, error) {
	body, err := templateJSON(body)
	if err != nil {
		return "", fmt.Errorf("template format error: %w", err)
	}
	template, err := models.Decode(body)
	if err != nil {
		return "", fmt.Errorf("template format error: %w", err)
	}
	parameters := map[string]string{}
	for _, p := range several(c.params, "Parameters") {
		if p, ok := p.(map[string]any); ok {
			parameters[models.Text(p, "ParameterKey")] = models.Text(p, "ParameterValue")
		}
	}
	for _, name := range append(innerMacros(template), several(template, "Transform")...) {
		if m, ok := name.(map[string]any); ok {
			name = m["Name"]
		}
		macro, ok := s.macros.Load(fmt.Sprint(name))
		if !ok && name == any(SAM) {
			macro = translateSAM(c.region)
			ok = true
		}
		if !ok {
			return "", fmt.Errorf("the simulated cloud has no transform named %v", name)
		}
		body, err = macro.(Macro)(body, parameters)
		if err != nil {
			return "", fmt.Errorf("transform %v failed with: %w", name, err)
		}
	}
	if f := checkIAM(c, body); f != nil { // a macro may add IAM resources
		return "", errors.New(f.Message)
	}
	return body, nil
}

// innerMacros returns what each Fn::Transform in a template names, the innermost first.
func innerMacros(v any) (names []any) {
	switch v := v.(type) {
	case []any:
		for _, item := range v {
			names = append(names, innerMacros(item)...)
		}
	case map[string]any:
		for _, key := range sortedKeys(v) {
			names = append(names, innerMacros(v[key])...)
		}
		names = append(names, several(v, "Fn::Transform")...)
	}
	return names
}

// describeChangeSet always answers the first call with CREATE_IN_PROGRESS, so callers have to poll.
func (s *Server) describeChangeSet(c *call) (any, *failure) {
	r, set, f := s.changeSet(c)
	if f != nil {
		return nil, f
	}
	out := tree{
		"ChangeSetName":   set["ChangeSetName"],
		"ChangeSetId":     set["ChangeSetId"],
		"StackId":         r.ID,
		"StackName":       r.Model["StackName"],
		"Status":          "CREATE_IN_PROGRESS",
		"ExecutionStatus": "UNAVAILABLE",
	}
	if set["Polled"] == nil {
		set["Polled"] = true
		return out, nil
	}
	out["Status"] = set["Status"]
	out["StatusReason"] = set["StatusReason"]
	template, _ := models.Decode(models.Text(set, "Processed")) // a failed one has none
	out["Parameters"] = shownParameters(asObject(set["Parameters"]), template)
	if set["Status"] == "CREATE_COMPLETE" {
		out["ExecutionStatus"] = "AVAILABLE"
	}
	return withChanges(c, out, set)
}

// changeSetTemplate is GetTemplate with a ChangeSetName.
func (s *Server) changeSetTemplate(c *call) (any, *failure) {
	_, set, f := s.changeSet(c)
	if f != nil {
		return nil, f
	}
	if c.str("TemplateStage") == "Original" || set["Processed"] == nil || set["Polled"] == nil {
		return tree{"TemplateBody": set["Original"]}, nil
	}
	return tree{"TemplateBody": set["Processed"]}, nil
}
