package awssim

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"slices"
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
			byName := r == named && set["ChangeSetName"] == any(name) && set["Execution"] == nil
			byID := set["ChangeSetId"] == any(name) && set["Status"] != nil // The work of its execution has the ID too.
			if byName || byID {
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

// createChangeSet makes an empty stack for a change set that would create one. That stack stays until it is deleted.
func (s *Server) createChangeSet(c *call) (any, *failure) {
	name := c.need("ChangeSetName", stackNameShape)
	kind := c.enum("ChangeSetType", "UPDATE", "CREATE", "UPDATE", "IMPORT")
	r, _ := s.stack(c) // refuseChangeSet judges a missing one
	if kind == "CREATE" || (kind == "IMPORT" && r == nil) {
		c.need("StackName", stackNameShape)
	}
	if f := c.violations(); f != nil {
		return nil, f
	}
	if f := s.checkRequiredTag("cloudformation:CreateChangeSet", tagPairs(c.params["Tags"])); f != nil {
		return nil, f
	}
	body, f := s.templateOf(c)
	f = cmp.Or(f, checkIAM(c, body), refuseChangeSet(c, r, kind, name))
	if f != nil {
		return nil, f
	}
	id := fmt.Sprintf("arn:aws:cloudformation:%s:%s:changeSet/%s/%s", c.region, c.account, name, requestID())
	set := map[string]any{
		"ChangeSetName": name,
		"ChangeSetId":   id,
		"Type":          kind,
		"Original":      body,
		"Status":        "CREATE_COMPLETE",
		"CreationTime":  c.now.UTC().Format(time.RFC3339Nano),
		"Capabilities":  c.params["Capabilities"],
		"RoleARN":       c.params["RoleARN"],
	}
	if f := s.fillChangeSet(c, r, set); f != nil {
		return nil, f
	}
	if r == nil {
		r, f = s.createModel(c, stackType, map[string]any{"StackName": c.str("StackName")}, nil)
		if f != nil {
			return nil, f
		}
		r.Model["StackStatus"] = "REVIEW_IN_PROGRESS"
	}
	set["Parameters"] = stackParameters(c, asObject(r.Parts["Parameters"]))
	set["Tags"] = stackTagsOf(c, r)
	r.Parts = merged(r.Parts, map[string]any{changeSetPrefix + name: set})
	return tree{"Id": id, "StackId": r.ID}, nil
}

// refuseChangeSet refuses a change set that does not suit the stack, which is nil if there is none.
func refuseChangeSet(c *call, stack *Resource, kind, name string) *failure {
	if kind == "IMPORT" && c.str("IncludeNestedStacks") == "true" {
		return invalid(c.service, "IncludeNestedStacks is not supported for changeSet type: IMPORT")
	}
	if stack == nil && kind == "UPDATE" {
		return invalid(c.service, "Stack with id %s does not exist", c.str("StackName"))
	}
	if stack == nil {
		return nil
	}
	status := stackStatus(stack, c.now)
	awaitsFirst := status == "REVIEW_IN_PROGRESS" && kind != "UPDATE"
	switch {
	case kind == "CREATE" && !awaitsFirst:
		return invalid(c.service, "Stack [%s] already exists and cannot be created again with the changeSet [%s].", c.str("StackName"), name)
	case !awaitsFirst && !slices.Contains(updatableStatuses, status):
		return invalid(c.service, "Stack:%s is in %s state and can not be updated.", stack.ID, status)
	case stack.Parts[changeSetPrefix+name] != nil:
		return reject("AlreadyExistsException", "ChangeSet %s already exists", name)
	}
	return nil
}

var updatableStatuses = []string{"CREATE_COMPLETE", "UPDATE_COMPLETE", "UPDATE_ROLLBACK_COMPLETE", "IMPORT_COMPLETE", "IMPORT_ROLLBACK_COMPLETE"}

// fillChangeSet expands a change set's template, and works out its changes. stack is nil if there is none yet.
func (s *Server) fillChangeSet(c *call, stack *Resource, set map[string]any) *failure {
	processed, err := s.transform(c, models.Text(set, "Original"))
	if err != nil {
		failChangeSet(set, err.Error())
		return nil
	}
	set["Processed"] = processed
	if set["Type"] == any("CREATE") {
		return nil
	}
	template, _ := models.Decode(processed) // invalid JSON has no resources
	for _, name := range sortedKeys(stackParameters(c, nil)) {
		if asObject(template["Parameters"])[name] == nil {
			return invalid(c.service, "Parameters: [%s] do not exist in the template", name)
		}
	}
	if set["Type"] == any("UPDATE") {
		s.compareStack(c, stack, set, template, stackParameters(c, asObject(stack.Parts["Parameters"])))
		return nil
	}
	p, f := s.planImport(c, stack, template)
	if f != nil {
		return f
	}
	if p.problem != nil {
		failChangeSet(set, p.problem.Error())
	}
	set["Identifiers"] = p.identifiers
	set["Changes"] = p.changes
	return nil
}

func failChangeSet(set map[string]any, reason string) {
	set["Status"] = "FAILED"
	set["StatusReason"] = reason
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
		if !ok && name == any(languageExtensions) {
			macro = s.extendLanguage(c)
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
	out["Tags"] = tagList(asObject(set["Tags"]), "Key", "Value")
	out["ExecutionStatus"] = executionStatus(set)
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
