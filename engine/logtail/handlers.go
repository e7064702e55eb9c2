package logtail

import (
	"path"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
)

// This file finds the handlers of custom resources, whose logs are never shown (S49).
//
// For example, a handler creates a database user, and returns the password with NoEcho. The cfn-response module logs
// that whole response. The store may have no hash of the password, so nothing could hide it in the log.

// handlers are the functions and state machines that see the requests or the responses of custom resources.
type handlers struct {
	functions, machines map[scopedName]bool
	groups              map[groupID]bool
}

type scopedName struct {
	scope resource.Scope
	name  string
}

// findHandlers covers all stacks, because a custom resource may import its handler from another stack. It includes the
// handlers of removed custom resources, whose logs still have the responses.
func (t *Tail) findHandlers() handlers {
	h := handlers{functions: map[scopedName]bool{}, machines: map[scopedName]bool{}, groups: map[groupID]bool{}}
	records := t.records()
	for id, stack := range t.stacks {
		for _, token := range lists.Unique(slices.Concat(record.HandlersOf(stack.records), record.HandlersIn(stack.runs))) {
			h.addToken(id.Scope, token, records)
		}
	}
	for _, r := range records {
		if r.Type == functionType {
			h.addCDKProvider(r)
		}
	}
	for function := range h.functions { // The store may lack the function, but have its default group.
		h.groups[groupID{function.scope, defaultGroupOf(function.name)}] = true
	}
	for _, r := range records {
		if h.has(r) {
			for _, d := range destinationsOf(r) {
				h.groups[groupID{r.Stack.Scope, d.group}] = true
			}
		}
	}
	return h
}

func (h handlers) has(r *record.Record) bool {
	switch r.Type {
	case functionType:
		return h.functions[scopedName{r.Stack.Scope, r.Physical}]
	case machineType:
		return h.machines[scopedName{r.Stack.Scope, r.Physical}]
	}
	return false
}

func (h handlers) addFunction(scope resource.Scope, nameOrARN string) {
	h.functions[scopedName{scope, nameIn(nameOrARN, "function")}] = true
}

// addToken adds the function that a ServiceToken names, or the subscribers of that topic.
func (h handlers) addToken(scope resource.Scope, token string, records []*record.Record) {
	h.addFunction(scope, token)
	for _, r := range records {
		switch {
		case r.Type == "AWS::SNS::Subscription" && r.Params.Text("TopicArn") == token:
			h.addFunction(scope, r.Params.Text("Endpoint"))
		case r.Type == "AWS::SNS::Topic" && r.Physical == token:
			for _, subscription := range r.Params["Subscription"].Items() {
				h.addFunction(scope, subscription.Fields().Text("Endpoint"))
			}
		}
	}
}

// addCDKProvider adds a function of the CDK's provider framework, with the user's functions and the state machine to
// which that function passes each request.
func (h handlers) addCDKProvider(function *record.Record) {
	scope := function.Stack.Scope
	variables := function.Params["Environment"].Get("Variables").Fields()
	if template.IsCDKHandler(path.Base(function.ID)) {
		h.addFunction(scope, function.Physical)
	}
	if onEvent := variables.Text("USER_ON_EVENT_FUNCTION_ARN"); onEvent != "" {
		h.addFunction(scope, function.Physical)
		h.addFunction(scope, onEvent)
		h.addFunction(scope, variables.Text("USER_IS_COMPLETE_FUNCTION_ARN"))
		h.machines[scopedName{scope, variables.Text("WAITER_STATE_MACHINE_ARN")}] = true
	}
}
