package awssim

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"reclaim/providers/aws/registry"
	"reclaim/providers/awssim/models"
)

const (
	stackType = "AWS::CloudFormation::Stack"
	stackPage = 100
	stackWork = 2 * time.Second // of an import, an update or a delete; scaled
)

func stackOperations() []operation {
	stack := []string{"StackName"}
	return []operation{
		{"CreateStack", stack, (*Server).createStack},
		{"UpdateStack", stack, on((*Server).stack, (*Server).updateStack)},
		{"DescribeStacks", stack, on((*Server).stack, (*Server).describeStacks)},
		{"ListStackResources", stack, on((*Server).stack, (*Server).listStackResources)},
		{"GetTemplate", stack, (*Server).getTemplate},
		{"GetTemplateSummary", stack, on((*Server).stack, (*Server).getTemplateSummary)},
		{"UpdateTerminationProtection", stack, on((*Server).stack, (*Server).protectStack)},
		{"GetStackPolicy", stack, on((*Server).stack, (*Server).getStackPolicy)},
		{"SetStackPolicy", stack, on((*Server).stack, (*Server).setStackPolicy)},
		{"DeleteStack", stack, (*Server).deleteStack},
		{"ListStacks", nil, (*Server).listStacks},
		{"DescribeStackEvents", stack, on((*Server).stack, (*Server).describeStackEvents)},
		{"DescribeStackResources", []string{"PhysicalResourceId"}, (*Server).describeStackResources},
		{"ListChangeSets", stack, on((*Server).stack, (*Server).listChangeSets)},
		{"DescribeEvents", []string{"ChangeSetName"}, (*Server).describeEvents},
		{"ListExports", nil, (*Server).listExports},
		{"ListImports", []string{"ExportName"}, (*Server).listImports},
		{"DescribeType", []string{"TypeName"}, (*Server).describeType},
	}
}

// createStack creates the resources at once. It refuses a template that it cannot carry out, and leaves the stack as CREATE_FAILED.
func (s *Server) createStack(c *call) (any, *failure) {
	name := c.need("StackName", stackNameShape)
	if f := c.violations(); f != nil {
		return nil, f
	}
	if r, _ := s.stack(c); r != nil {
		return nil, reject("AlreadyExistsException", "Stack [%s] already exists", name)
	}
	body, f := s.templateOf(c)
	f = cmp.Or(f, checkMacros(c, body), checkIAM(c, body))
	if f != nil {
		return nil, f
	}
	r, err := s.buildStack(c, name, body, stackParameters(c, nil))
	if err != nil {
		return nil, invalid(c.service, "%v", err)
	}
	guardStack(c, r)
	return tree{"StackId": r.ID}, nil
}

// getTemplateSummary returns only the names of an existing stack's parameters, which "aws cloudformation deploy" reads
// before an update.
func (s *Server) getTemplateSummary(_ *call, r *Resource) (any, *failure) {
	parameters := []any{}
	for _, name := range sortedKeys(asObject(stackTemplate(r)["Parameters"])) {
		parameters = append(parameters, tree{"ParameterKey": name})
	}
	return tree{"Parameters": parameters}, nil
}

// stackParameters returns those of a call; previous has the values that it may ask to keep.
func stackParameters(c *call, previous map[string]any) map[string]any {
	out := map[string]any{}
	for _, item := range several(c.params, "Parameters") {
		if item == "" { // The AWS CLI sends an empty list as "Parameters=".
			continue
		}
		p := asObject(item)
		key := models.Text(p, "ParameterKey")
		out[key] = p["ParameterValue"]
		if models.Text(p, "UsePreviousValue") == "true" {
			out[key] = previous[key]
		}
	}
	return out
}

// stack finds the stack that a call names. A deleted one is found only by its ID.
func (s *Server) stack(c *call) (*Resource, *failure) {
	name := c.str("StackName")
	for _, r := range s.state.Resources {
		here := r.Type == stackType && r.Account == c.account && r.Region == c.region
		// Once a stack is deleted, its name is free for another.
		byName := r.Model["StackName"] == any(name) && r.exists(c.now)
		if here && (r.ID == name || byName) {
			return r, nil
		}
	}
	return nil, invalid(c.service, "Stack with id %s does not exist", name)
}

// stackStatus returns a stack's status by the cloud's clock, since a delete takes time.
func stackStatus(r *Resource, now time.Time) string {
	switch {
	case !r.exists(now):
		return "DELETE_COMPLETE"
	case !r.GoneAt.IsZero():
		return "DELETE_IN_PROGRESS"
	case isUpdating(r, now):
		return "UPDATE_IN_PROGRESS"
	}
	return models.Text(r.Model, "StackStatus")
}

func stackTemplate(r *Resource) map[string]any {
	template, _ := models.Decode(models.Text(r.Model, "TemplateBody")) // a stack in review has none
	return template
}

// shownParameters masks the values that a template calls NoEcho.
func shownParameters(values, template map[string]any) (parameters []any) {
	declared := asObject(template["Parameters"])
	for _, key := range sortedKeys(values) {
		p := tree{"ParameterKey": key, "ParameterValue": values[key]}
		if models.Text(asObject(declared[key]), "NoEcho") == "true" {
			p["ParameterValue"] = "****"
		}
		parameters = append(parameters, p)
	}
	return parameters
}

func (s *Server) describeStacks(c *call, r *Resource) (any, *failure) {
	var outputs []any
	parameters := shownParameters(asObject(r.Parts["Parameters"]), stackTemplate(r))
	for _, o := range several(map[string]any(r.Parts), "Outputs") {
		outputs = append(outputs, tree(asObject(o)))
	}
	return tree{"Stacks": []any{tree{
		"StackId":                     r.ID,
		"StackName":                   r.Model["StackName"],
		"StackStatus":                 stackStatus(r, c.now),
		"Description":                 stackTemplate(r)["Description"],
		"Parameters":                  parameters,
		"Outputs":                     outputs,
		"ParentId":                    r.Parts["ParentId"],
		"ChangeSetId":                 r.Parts["ChangeSetId"],
		"RoleARN":                     r.Parts["RoleARN"],
		"Tags":                        tagList(asObject(r.Parts["Tags"]), "Key", "Value"),
		"EnableTerminationProtection": orText(r.Parts["Protected"], "false"),
		"RollbackConfiguration":       rollbackConfiguration(r),
	}}}, nil
}

func (s *Server) listStackResources(c *call, r *Resource) (any, *failure) {
	all := asObject(r.Parts["Resources"])
	ids, next, ok := page(sortedKeys(all), itself, c.str("NextToken"), stackPage)
	if !ok {
		return nil, invalid(c.service, "Invalid NextToken")
	}
	var summaries []any
	for _, id := range ids {
		made := asObject(all[id])
		summaries = append(summaries, tree{
			"LogicalResourceId":    id,
			"PhysicalResourceId":   made["Ref"],
			"ResourceType":         made["Type"],
			"ResourceStatus":       orText(made["Status"], "CREATE_COMPLETE"),
			"LastUpdatedTimestamp": r.CreatedAt.UTC().Format(time.RFC3339),
		})
	}
	return withNextToken(tree{"StackResourceSummaries": summaries}, next), nil
}

func withNextToken(out tree, next string) tree {
	if next != "" {
		out["NextToken"] = next
	}
	return out
}

func (s *Server) getTemplate(c *call) (any, *failure) {
	if c.str("ChangeSetName") != "" {
		return s.changeSetTemplate(c)
	}
	r, f := s.stack(c)
	if f != nil {
		return nil, f
	}
	body := models.Text(r.Model, "TemplateBody")
	if c.str("TemplateStage") == "Original" {
		body = models.Text(r.Parts, "Original")
	}
	return tree{"TemplateBody": nonASCII().ReplaceAllString(body, "?")}, nil
}

// nonASCII matches what GetTemplate loses, as the CDK's mangleLikeCloudFormation has it.
var nonASCII = pattern(`[^\x00-\x7f]`)

func (s *Server) protectStack(c *call, r *Resource) (any, *failure) {
	r.Parts = merged(r.Parts, map[string]any{"Protected": models.Text(c.params, "EnableTerminationProtection")})
	return tree{"StackId": r.ID}, nil
}

// deleteStack succeeds for a stack that does not exist, and also where an imported export cancels the delete.
func (s *Server) deleteStack(c *call) (any, *failure) {
	r, _ := s.stack(c)
	switch {
	case r == nil || !r.GoneAt.IsZero():
	case r.Parts["Protected"] == any("true"):
		return nil, invalid(c.service, "Stack [%s] cannot be deleted while TerminationProtection is enabled", r.Model["StackName"])
	case stackStatus(r, c.now) == "UPDATE_IN_PROGRESS", stackStatus(r, c.now) == "IMPORT_IN_PROGRESS":
		return nil, invalid(c.service, "Stack [%s] cannot be deleted while in status %s", r.Model["StackName"], stackStatus(r, c.now))
	case !s.isImported(c, r):
		s.dropStack(c, r)
	}
	return nil, nil
}

// isImported reports whether another stack imports one of the stack's exports.
func (s *Server) isImported(c *call, stack *Resource) bool {
	return slices.ContainsFunc(exportsOf(stack), func(export any) bool {
		return len(s.importers(c, export.(tree)["Name"])) > 0
	})
}

func exportsOf(r *Resource) (exports []any) {
	for _, item := range several(map[string]any(r.Parts), "Outputs") {
		if o := asObject(item); o["ExportName"] != nil {
			exports = append(exports, tree{"ExportingStackId": r.ID, "Name": o["ExportName"], "Value": o["OutputValue"]})
		}
	}
	return exports
}

func (s *Server) exports(c *call) []any {
	exports := []any{}
	for _, r := range s.resources(c, stackType) {
		exports = append(exports, exportsOf(r)...)
	}
	return exports
}

func (s *Server) export(c *call, name string) tree {
	for _, e := range s.exports(c) {
		if e.(tree)["Name"] == any(name) {
			return e.(tree)
		}
	}
	return nil
}

func (s *Server) listExports(c *call) (any, *failure) { return tree{"Exports": s.exports(c)}, nil }

func (s *Server) importers(c *call, export any) (names []any) {
	for _, r := range s.resources(c, stackType) {
		if slices.Contains(several(map[string]any(r.Parts), "Imports"), export) {
			names = append(names, r.Model["StackName"])
		}
	}
	return names
}

func (s *Server) listImports(c *call) (any, *failure) {
	if names := s.importers(c, c.str("ExportName")); len(names) > 0 {
		return tree{"Imports": names}, nil
	}
	return nil, invalid(c.service, "Export '%s' is not imported by any stack.", c.str("ExportName"))
}

func (s *Server) describeType(c *call) (any, *failure) {
	name := c.need("TypeName", shape{min: 1})
	if f := c.violations(); f != nil {
		return nil, f
	}
	schema := registry.Schema(name)
	if schema == nil {
		return nil, fail("TypeNotFoundException", http.StatusNotFound, "The type '%s' cannot be found.", name)
	}
	return tree{
		"Type":             "RESOURCE",
		"TypeName":         name,
		"Schema":           string(schema),
		"Visibility":       "PUBLIC",
		"ProvisioningType": provisioningType(typeOf(name)),
		"Arn":              "arn:aws:cloudformation:" + c.region + "::type/resource/" + name,
	}, nil
}

func provisioningType(t *registry.Type) string {
	if !t.Managed() {
		return "NON_PROVISIONABLE"
	}
	if _, updates := t.Handlers["update"]; !updates {
		return "IMMUTABLE"
	}
	return "FULLY_MUTABLE"
}
