package awssim

import (
	"encoding/json"
	"net/http"

	"reclaim/providers/aws/registry"
	"reclaim/providers/awssim/models"
)

const stackType = "AWS::CloudFormation::Stack"

// stackOperations are those that a deploy without CloudFormation still asks: what other stacks export, and what a type is.
func stackOperations() []operation {
	return []operation{
		{"CreateStack", []string{"StackName"}, (*Server).createStack},
		{"DescribeStacks", []string{"StackName"}, (*Server).describeStacks},
		{"GetTemplate", []string{"StackName"}, (*Server).getTemplate},
		{"DeleteStack", []string{"StackName"}, (*Server).deleteStack},
		{"ListExports", nil, (*Server).listExports},
		{"DescribeType", []string{"TypeName"}, (*Server).describeType},
	}
}

// createStack keeps a template in JSON for its exports. It makes no resources.
func (s *Server) createStack(c *call) (any, *failure) {
	a := c.args()
	name, body := a.need("StackName", stackNameShape), a.need("TemplateBody", shape{min: 1})
	if f := a.failure(); f != nil {
		return nil, f
	}
	if _, err := models.Decode(body); err != nil {
		return nil, fail("ValidationError", http.StatusBadRequest, "Template format error: the simulated cloud reads templates in JSON: %v", err)
	}
	for _, r := range s.resources(c, stackType) {
		if r.Model["StackName"] == any(name) {
			return nil, fail("AlreadyExistsException", http.StatusBadRequest, "Stack [%s] already exists", name)
		}
	}
	r, f := s.hold(c, stackType, map[string]any{"StackName": name, "TemplateBody": body}, nil)
	if f != nil {
		return nil, f
	}
	r.Model["StackStatus"] = "CREATE_COMPLETE"
	return tree{"StackId": r.ID}, nil
}

// stack finds the stack that a call names, by name or ID.
func (s *Server) stack(c *call) (*Resource, *failure) {
	name := c.str("StackName")
	for _, r := range s.resources(c, stackType) {
		if r.ID == name || r.Model["StackName"] == any(name) {
			return r, nil
		}
	}
	return nil, invalid(c.service, "Stack with id %s does not exist", name)
}

func (s *Server) describeStacks(c *call) (any, *failure) {
	r, f := s.stack(c)
	if f != nil {
		return nil, f
	}
	return tree{"Stacks": []any{tree{"StackId": r.ID, "StackName": r.Model["StackName"], "StackStatus": r.Model["StackStatus"]}}}, nil
}

func (s *Server) getTemplate(c *call) (any, *failure) {
	if c.str("ChangeSetName") != "" {
		return s.changeSetTemplate(c)
	}
	r, f := s.stack(c)
	if f != nil {
		return nil, f
	}
	return tree{"TemplateBody": r.Model["TemplateBody"]}, nil
}

// deleteStack succeeds for a stack that does not exist.
func (s *Server) deleteStack(c *call) (any, *failure) {
	if r, _ := s.stack(c); r != nil {
		return nil, s.dropResource(c, r, c.now)
	}
	return nil, nil
}

func (s *Server) listExports(c *call) (any, *failure) {
	exports := []any{}
	for _, r := range s.resources(c, stackType) {
		var template struct {
			Outputs map[string]struct {
				Value  any
				Export struct{ Name string }
			}
		}
		json.Unmarshal([]byte(models.Text(r.Model, "TemplateBody")), &template) //nolint:errcheck // a template in YAML exports nothing here
		for _, key := range sortedKeys(template.Outputs) {
			if out := template.Outputs[key]; out.Export.Name != "" {
				exports = append(exports, tree{"ExportingStackId": r.ID, "Name": out.Export.Name, "Value": out.Value})
			}
		}
	}
	return tree{"Exports": exports}, nil
}

func (s *Server) describeType(c *call) (any, *failure) {
	a := c.args()
	name := a.need("TypeName", shape{min: 1})
	if f := a.failure(); f != nil {
		return nil, f
	}
	schema := registry.Schema(name)
	if schema == nil {
		return nil, fail("TypeNotFoundException", http.StatusNotFound, "The type '%s' cannot be found.", name)
	}
	return tree{"Type": "RESOURCE", "TypeName": name, "Schema": string(schema), "Visibility": "PUBLIC", "ProvisioningType": "FULLY_MUTABLE",
		"Arn": "arn:aws:cloudformation:" + c.region + "::type/resource/" + name}, nil
}
