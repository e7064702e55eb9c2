package awssim

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/providers/awssim/models"
)

const languageExtensions = "AWS::LanguageExtensions"

var notAlphanumeric = pattern(`[^A-Za-z0-9]`)

// extendLanguage imitates AWS::LanguageExtensions. It expands loops, and evaluates the functions that need no resource.
func (s *Server) extendLanguage(c *call) Macro {
	return func(body string, parameters map[string]string) (string, error) {
		template, err := models.Decode(body)
		if err != nil {
			return "", err
		}
		given := map[string]any{}
		for name, text := range parameters {
			given[name] = text
		}
		stack := &Resource{Model: properties{"StackName": c.str("StackName")}}
		x := extender{stackRun: s.newStackRun(c, stack, template, given)}
		for _, section := range []string{"Conditions", "Globals", "Resources", "Outputs"} {
			if template[section] != nil {
				template[section] = x.extend(template[section])
			}
		}
		delete(template, "Transform")
		return string(mustJSON(template)), x.err
	}
}

// extender rewrites a part of a template.
type extender struct {
	*stackRun
	loopItems map[string]string // the current item of each loop around the part, by the loop's variable
}

// extend returns a part of the template with the extensions applied, or nil for AWS::NoValue.
func (x extender) extend(v any) any {
	if function, arg := functionOf(v); function != "" {
		return x.extendCall(function, arg)
	}
	switch v := v.(type) {
	case []any:
		return slices.DeleteFunc(mapped(v, x.extend), func(item any) bool { return item == nil })
	case map[string]any:
		out := map[string]any{}
		for key, member := range v {
			if strings.HasPrefix(key, "Fn::ForEach::") {
				maps.Copy(out, x.loop(key, several(v, key)))
			} else if extended := x.extend(member); extended != nil {
				out[x.withLoopItems(key)] = extended
			}
		}
		return out
	case string:
		return x.withLoopItems(v)
	}
	return v
}

// functionOf returns the name and the argument of the function that v calls, or "" if v is plain data or a loop.
func functionOf(v any) (function string, arg any) {
	for key, arg := range asObject(v) {
		isFunction := key == "Ref" || (strings.HasPrefix(key, "Fn::") && !strings.HasPrefix(key, "Fn::ForEach::"))
		if isFunction && len(asObject(v)) == 1 {
			return key, arg
		}
	}
	return "", nil
}

// isLiteral reports whether v is a scalar, or a list without maps and therefore without functions.
func isLiteral(v any) bool {
	items, _ := v.([]any)
	return asObject(v) == nil && len(filter(items, isLiteral)) == len(items)
}

func (x extender) loop(name string, args []any) map[string]any {
	if len(args) != 3 || !isLiteral(x.extend(args[1])) {
		return asObject(x.fail("%s needs a variable, a known list and a map", name))
	}
	out := map[string]any{}
	items, _ := x.extend(args[1]).([]any)
	for _, item := range items {
		inner := extender{x.stackRun, merged(x.loopItems, map[string]string{fmt.Sprint(args[0]): fmt.Sprint(item)})}
		maps.Copy(out, asObject(inner.extend(args[2])))
	}
	return out
}

func (x extender) withLoopItems(text string) string {
	for variable, item := range x.loopItems {
		text = strings.ReplaceAll(text, "${"+variable+"}", item)
		text = strings.ReplaceAll(text, "&{"+variable+"}", notAlphanumeric().ReplaceAllString(item, ""))
	}
	return text
}

// extendCall returns the value of a function, or the call itself if only a deploy can evaluate it.
func (x extender) extendCall(function string, arg any) any {
	if choice, _ := arg.([]any); function == "Fn::If" && len(choice) == 3 {
		if x.holds(fmt.Sprint(x.extend(choice[0]))) {
			return x.extend(choice[1])
		}
		return x.extend(choice[2])
	}
	arg = x.extend(arg)
	args, isList := arg.([]any)
	switch {
	case function == "Ref":
		return x.extendRef(fmt.Sprint(arg))
	case function == "Fn::Sub":
		return x.extendSub(arg)
	case function == "Fn::Length" && isList:
		return len(args)
	case function == "Fn::ToJsonString":
		return x.extendCall("Fn::Join", []any{"", jsonParts(arg)})
	case function == "Fn::FindInMap" && len(args) == 4 && isLiteral(args[:3]):
		if v := x.evalIfPossible(function, args[:3]); v != nil {
			return v
		}
		return asObject(args[3])["DefaultValue"]
	case slices.Contains([]string{"Fn::FindInMap", "Fn::Join", "Fn::Select", "Fn::Split"}, function) && isLiteral(arg):
		if v := x.evalIfPossible(function, arg); v != nil {
			return v
		}
	}
	return map[string]any{function: arg}
}

// evalIfPossible returns nil instead of failing, because the call may belong to a resource whose condition is false.
func (x extender) evalIfPossible(function string, arg any) any {
	attempt := *x.stackRun
	return attempt.function(function, arg)
}

// extendRef returns the value of a loop variable, or of a parameter without NoEcho. Any other Ref stays.
func (x extender) extendRef(name string) any {
	if item, isVariable := x.loopItems[name]; isVariable {
		return item
	}
	parameter := asObject(x.section("Parameters")[name])
	isPlainParameter := parameter != nil && fmt.Sprint(parameter["NoEcho"]) != "true"
	isKnownPseudo := strings.HasPrefix(name, "AWS::") && name != "AWS::StackId" && name != "AWS::NotificationARNs"
	if isPlainParameter || isKnownPseudo {
		return x.reference(name)
	}
	return map[string]any{"Ref": name}
}

// extendSub replaces the known variables of an Fn::Sub, and returns a plain string if no variable is left.
func (x extender) extendSub(arg any) any {
	text := fmt.Sprint(arg)
	var variables map[string]any
	if args, _ := arg.([]any); len(args) == 2 {
		text = fmt.Sprint(args[0])
		variables = asObject(args[1])
	}
	text = subVariable().ReplaceAllStringFunc(text, func(variable string) string {
		name := strings.Trim(variable, "${}")
		v, isOwn := variables[name]
		if !isOwn {
			v = x.extendRef(name)
		}
		if !isLiteral(v) {
			return variable
		}
		return strings.ReplaceAll(fmt.Sprint(v), "${", "${!")
	})
	switch {
	case !subVariable().MatchString(text):
		return text
	case variables == nil:
		return map[string]any{"Fn::Sub": text}
	}
	return map[string]any{"Fn::Sub": []any{text, variables}}
}

// jsonParts returns the strings and the functions that, when joined, give v as JSON.
func jsonParts(v any) []any {
	if function, _ := functionOf(v); function != "" {
		return []any{`"`, v, `"`}
	}
	switch v := v.(type) {
	case []any:
		return enclose("[", mapped(v, jsonParts), "]")
	case map[string]any:
		member := func(key string) []any { return append([]any{string(mustJSON(key)), ":"}, jsonParts(v[key])...) }
		return enclose("{", mapped(sortedKeys(v), member), "}")
	}
	return []any{string(mustJSON(v))}
}

// enclose puts commas between the items of a JSON list or object, and brackets around them.
func enclose(opening string, items [][]any, closing string) []any {
	parts := []any{opening}
	for i, item := range items {
		if i > 0 {
			parts = append(parts, ",")
		}
		parts = append(parts, item...)
	}
	return append(parts, closing)
}
