package awssim

import (
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"math/big"
	"net/netip"
	"strings"

	"reclaim/providers/awssim/models"
)

var subVariable = pattern(`\$\{[^}]+\}`)

// stackRun evaluates a stack's template. It knows conditions, and the functions that [stackRun.function] lists.
type stackRun struct {
	s          *Server
	c          *call
	stack      *Resource
	template   map[string]any
	parameters map[string]any
	creates    bool           // a reference to a missing resource creates it
	deciding   []string       // the conditions that are being evaluated
	imports    map[string]any // the identifiers of the missing resources that exist already
	work       map[string]any // of the change set that is being executed; nil while a stack is created
	err        error
	culprit    string // the resource that has caused err, if any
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
	run.addResources()
	run.setOutputs()
	run.setStackTags(stackTagsOf(c, r), nil)
	r.Model["StackStatus"] = "CREATE_COMPLETE"
	if run.err != nil {
		r.Model["StackStatus"] = "CREATE_FAILED"
	}
	return run.err
}

// addResources creates or imports the resources that the stack lacks.
func (r *stackRun) addResources() {
	for _, id := range sortedKeys(r.section("Resources")) {
		if r.applies(asObject(r.section("Resources")[id])) {
			r.resource(id)
		}
	}
}

// setOutputs evaluates the outputs. An export must have a free name, and keeps its value while another stack imports it.
func (r *stackRun) setOutputs() {
	former := exportsOf(r.stack)
	delete(r.stack.Parts, "Outputs")
	for _, key := range sortedKeys(r.section("Outputs")) {
		if !r.applies(asObject(r.section("Outputs")[key])) {
			continue
		}
		o := asObject(r.eval(r.section("Outputs")[key]))
		name := asObject(o["Export"])["Name"]
		if name != nil && r.s.export(r.c, fmt.Sprint(name)) != nil {
			r.fail("export with name %v is already exported", name)
			break
		}
		r.note("Outputs", map[string]any{"OutputKey": key, "OutputValue": o["Value"], "ExportName": name})
	}
	for _, item := range former {
		was := item.(tree)
		stays := fmt.Sprint(r.s.export(r.c, fmt.Sprint(was["Name"]))["Value"]) == fmt.Sprint(was["Value"])
		if users := r.s.importers(r.c, was["Name"]); len(users) > 0 && !stays {
			r.fail("export %v cannot be updated as it is in use by %v", was["Name"], users[0])
		}
	}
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
		items, _ := list[1].([]any)
		return strings.Join(mapped(items, func(item any) string { return fmt.Sprint(item) }), fmt.Sprint(list[0]))
	case name == "Fn::Sub" && text != "":
		return r.substitute(text, nil)
	case name == "Fn::Sub" && len(list) == 2:
		return r.substitute(fmt.Sprint(list[0]), asObject(list[1]))
	case name == "Fn::Split" && len(list) == 2:
		return anyList(strings.Split(fmt.Sprint(list[1]), fmt.Sprint(list[0])))
	case name == "Fn::Select" && len(list) == 2:
		if items, _ := list[1].([]any); number(list[0]) >= 0 && number(list[0]) < len(items) {
			return items[number(list[0])]
		}
	case name == "Fn::FindInMap" && len(list) == 3:
		mapping := asObject(r.section("Mappings")[fmt.Sprint(list[0])])
		if v := asObject(mapping[fmt.Sprint(list[1])])[fmt.Sprint(list[2])]; v != nil {
			return v
		}
	case name == "Fn::GetAZs":
		return []any{r.c.region + "a", r.c.region + "b", r.c.region + "c"}
	case name == "Fn::Cidr" && len(list) == 3:
		if ranges := splitRange(fmt.Sprint(list[0]), number(list[1]), number(list[2])); ranges != nil {
			return ranges
		}
	case name == "Fn::Base64":
		return base64.StdEncoding.EncodeToString([]byte(text))
	case name == "Fn::GetStackOutput":
		if v := r.outputOfOther(asObject(arg)); v != nil {
			return v
		}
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

// outputOfOther is Fn::GetStackOutput within one account. It returns nil if there is no such output.
func (r *stackRun) outputOfOther(reference map[string]any) any {
	asking := &call{service: r.c.service, account: r.c.account, region: orText(reference["Region"], r.c.region), now: r.c.now, params: reference}
	other, f := r.s.stack(asking)
	if f != nil {
		return nil
	}
	for _, o := range mapped(several(map[string]any(other.Parts), "Outputs"), asObject) {
		if o["OutputKey"] == reference["OutputName"] {
			return o["OutputValue"]
		}
	}
	return nil
}

// splitRange is Fn::Cidr. It returns nil unless the whole range has room for count parts with that many host bits.
func splitRange(text string, count, hostBits int) (parts []any) {
	const mostParts = 256
	whole, err := netip.ParsePrefix(text)
	partFits := hostBits >= 0 && hostBits <= whole.Addr().BitLen()-whole.Bits()
	if err != nil || count > mostParts || !partFits {
		return nil
	}
	first := whole.Masked().Addr().AsSlice()
	for i := range count {
		offset := new(big.Int).Lsh(big.NewInt(int64(i)), uint(hostBits))
		if offset.BitLen() > whole.Addr().BitLen()-whole.Bits() {
			return nil
		}
		start, _ := netip.AddrFromSlice(offset.Add(offset, new(big.Int).SetBytes(first)).FillBytes(make([]byte, len(first)))) // it has the same length
		parts = append(parts, netip.PrefixFrom(start, start.BitLen()-hostBits).String())
	}
	return parts
}

// substitute is Fn::Sub.
func (r *stackRun) substitute(text string, variables map[string]any) string {
	return subVariable().ReplaceAllStringFunc(text, func(v string) string {
		if literal, escaped := strings.CutPrefix(v, "${!"); escaped {
			return "${" + literal
		}
		name := v[2 : len(v)-1]
		if own, given := variables[name]; given {
			return fmt.Sprint(own)
		}
		return fmt.Sprint(r.reference(name))
	})
}

// reference reads a parameter of an SSM type afresh each time, as CloudFormation does in each operation.
func (r *stackRun) reference(name string) any {
	typ := models.Text(asObject(r.section("Parameters")[name]), "Type")
	text := models.Text(r.parameters, name)
	fromSSM := strings.HasPrefix(typ, "AWS::SSM::Parameter::Value")
	if fromSSM {
		p := r.s.resource(r.c, "AWS::SSM::Parameter", text)
		if p == nil {
			return r.fail("unable to fetch parameter %s", name)
		}
		text = models.Text(p.Model, "Value")
	}
	if strings.Contains(typ, "CommaDelimitedList") || strings.Contains(typ, "List<") {
		return mapped(strings.Split(text, ","), func(item string) any { return strings.TrimSpace(item) })
	}
	if fromSSM {
		return text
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
		// A change set has yet to create its new resources. A nil would drop the reference, as AWS::NoValue does.
		return cmp.Or(made["Ref"], any("{{changeSet:KNOWN_AFTER_APPLY}}"))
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
		r.provide(id, made)
	}
	if r.err != nil && r.culprit == "" {
		r.culprit = id
	}
	if errors.Is(r.err, errAwaitsHandler) { // the next round begins this resource again
		delete(all, id)
	}
	return made
}

// provide imports or creates the object of a resource whose properties are evaluated.
func (r *stackRun) provide(id string, made map[string]any) {
	typ := models.Text(made, "Type")
	switch {
	case r.imports[id] != nil:
		r.adopt(made, models.Text(r.imports, id))
	case r.work != nil && isCustom(typ):
		r.createCustom(id, made)
	default:
		own := merged(asObject(r.resolveSSM(r.eval(made["Properties"]))), nil) // a copy, because create edits it
		made["Ref"], made["Attributes"] = r.create(id, typ, own)
	}
	// A stack that fails to be created stays, and its delete removes what was half made. An update rolls back instead.
	if r.err == nil || r.work == nil {
		r.note("Order", id)
	}
}
