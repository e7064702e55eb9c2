package awssim

import (
	"cmp"
	"fmt"
	"maps"
	"strings"

	"reclaim/providers/awssim/models"
)

var subVariable = pattern(`\$\{[^}]+\}`)

// stackRun evaluates a stack's template. It knows Ref, Fn::GetAtt, Fn::Join, Fn::ImportValue, Fn::Sub of a text, and conditions.
type stackRun struct {
	s          *Server
	c          *call
	stack      *Resource
	template   map[string]any
	parameters map[string]any
	creates    bool     // a reference to a missing resource creates it
	deciding   []string // the conditions that are being evaluated
	err        error
}

// buildStack expands a template, and makes a stack of it.
func (s *Server) buildStack(c *call, name, original string, parameters map[string]any) (*Resource, error) {
	body, err := s.transform(c, original)
	if err != nil {
		return nil, err
	}
	r, f := s.createModel(c, stackType, map[string]any{"StackName": name, "TemplateBody": body}, nil)
	if f != nil {
		return nil, fmt.Errorf("%s", f.Message)
	}
	return r, s.fillStack(c, r, original, parameters)
}

// fillStack creates the resources of a new stack and evaluates its outputs. A stack that fails stays, as CREATE_FAILED.
func (s *Server) fillStack(c *call, r *Resource, original string, parameters map[string]any) error {
	run := s.newStackRun(c, r, stackTemplate(r), parameters)
	run.creates = true
	r.Parts = properties{"Original": original, "Parameters": run.parameters, "Resources": map[string]any{}}
	for _, id := range sortedKeys(run.section("Resources")) {
		if run.applies(asObject(run.section("Resources")[id])) {
			run.resource(id)
		}
	}
	for _, key := range sortedKeys(run.section("Outputs")) {
		if !run.applies(asObject(run.section("Outputs")[key])) {
			continue
		}
		o := asObject(run.eval(run.section("Outputs")[key]))
		name := asObject(o["Export"])["Name"]
		if name != nil && s.export(c, fmt.Sprint(name)) != nil {
			run.fail("export with name %v is already exported", name)
			break
		}
		run.note("Outputs", map[string]any{"OutputKey": key, "OutputValue": o["Value"], "ExportName": name})
	}
	r.Model["StackStatus"] = "CREATE_COMPLETE"
	if run.err != nil {
		r.Model["StackStatus"] = "CREATE_FAILED"
	}
	return run.err
}

func (s *Server) newStackRun(c *call, stack *Resource, template, given map[string]any) *stackRun {
	run := &stackRun{s: s, c: c, stack: stack, template: template, parameters: map[string]any{}}
	for name, p := range run.section("Parameters") {
		run.parameters[name] = cmp.Or(given[name], asObject(p)["Default"])
		if run.parameters[name] == nil {
			run.fail("parameter %s must have a value", name)
		}
	}
	return run
}

func (r *stackRun) section(name string) map[string]any { return asObject(r.template[name]) }

// note appends to a list that the stack keeps.
func (r *stackRun) note(list string, item any) {
	r.stack.Parts[list] = append(several(map[string]any(r.stack.Parts), list), item)
}

// fail keeps the run's first error. It returns nil, as the value of what could not be evaluated.
func (r *stackRun) fail(format string, args ...any) any {
	r.err = cmp.Or(r.err, fmt.Errorf(format, args...))
	return nil
}

// eval returns a part of the template with its intrinsic functions evaluated.
func (r *stackRun) eval(v any) any {
	switch v := v.(type) {
	case []any:
		out := make([]any, 0, len(v))
		for i := range v {
			if item := r.eval(v[i]); item != nil { // AWS::NoValue
				out = append(out, item)
			}
		}
		return out
	case map[string]any:
		if choice := several(v, "Fn::If"); len(choice) == 3 {
			return r.choose(fmt.Sprint(choice[0]), choice[1], choice[2])
		}
		out := maps.Clone(v)
		for key := range v {
			out[key] = r.eval(v[key])
			if len(v) == 1 && (key == "Ref" || strings.HasPrefix(key, "Fn::")) {
				return r.function(key, out[key])
			}
			if out[key] == nil {
				delete(out, key)
			}
		}
		return out
	}
	return v
}

// function evaluates one intrinsic function, whose argument is evaluated already.
func (r *stackRun) function(name string, arg any) any {
	text, _ := arg.(string)
	list, _ := arg.([]any)
	switch {
	case name == "Ref", name == "Fn::GetAtt":
		return r.reference(cmp.Or(text, strings.Join(texts(arg), ".")))
	case name == "Fn::Join" && len(list) == 2:
		return strings.Join(texts(list[1]), fmt.Sprint(list[0]))
	case name == "Fn::Sub" && text != "":
		return subVariable().ReplaceAllStringFunc(text, func(v string) string {
			if literal, escaped := strings.CutPrefix(v, "${!"); escaped {
				return "${" + literal
			}
			return fmt.Sprint(r.reference(v[2 : len(v)-1]))
		})
	case name == "Fn::ImportValue":
		if e := r.s.export(r.c, text); e != nil {
			if r.creates { // a change set imports nothing yet
				r.note("Imports", text)
			}
			return e["Value"]
		}
	}
	return r.fail("the simulated cloud cannot evaluate %s of %v", name, arg)
}

// reference reads a parameter of an SSM type afresh each time, as CloudFormation does in each operation.
func (r *stackRun) reference(name string) any {
	if strings.HasPrefix(models.Text(asObject(r.section("Parameters")[name]), "Type"), "AWS::SSM::Parameter::Value") {
		if p := r.s.resource(r.c, "AWS::SSM::Parameter", models.Text(r.parameters, name)); p != nil {
			return p.Model["Value"]
		}
		return r.fail("unable to fetch parameter %s", name)
	}
	if asObject(r.section("Parameters")[name])["Type"] == any("CommaDelimitedList") {
		return mapped(strings.Split(models.Text(r.parameters, name), ","), func(item string) any { return strings.TrimSpace(item) })
	}
	known := merged(r.parameters, map[string]any{
		"AWS::NoValue":   nil,
		"AWS::StackName": r.stack.Model["StackName"],
		"AWS::StackId":   r.stack.ID,
		"AWS::Region":    r.c.region,
		"AWS::AccountId": r.c.account,
		"AWS::Partition": "aws",
		"AWS::URLSuffix": "amazonaws.com",
	})
	if v, ok := known[name]; ok {
		return v
	}
	id, attribute, _ := strings.Cut(name, ".")
	made := r.resource(id)
	if attribute == "" {
		return made["Ref"]
	}
	if v := asObject(made["Attributes"])[attribute]; v != nil {
		return v
	}
	return r.fail("the simulated cloud does not know %s", name)
}

// resource returns what the stack keeps of a resource: Type, Properties, Ref and Attributes.
func (r *stackRun) resource(id string) map[string]any {
	all := asObject(r.stack.Parts["Resources"])
	declared := asObject(r.section("Resources")[id])
	if r.creates && all[id] != nil && asObject(all[id])["Ref"] == nil {
		r.fail("circular dependency between resources: %s", id)
	}
	if all[id] != nil || !r.creates {
		return asObject(all[id])
	}
	if declared == nil || !r.applies(declared) {
		return asObject(r.fail("unresolved resource dependency: %s", id))
	}
	made := map[string]any{"Type": declared["Type"]}
	all[id] = made
	for _, other := range several(declared, "DependsOn") {
		r.resource(fmt.Sprint(other))
	}
	made["Properties"] = r.eval(declared["Properties"])
	if r.err == nil {
		own := merged(asObject(r.eval(made["Properties"])), nil) // a copy, because create edits it
		made["Ref"], made["Attributes"] = r.create(id, models.Text(declared, "Type"), own)
		r.note("Order", id)
	}
	return made
}
