package lambda

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// This file keeps a function's variables until the code that reads them is replaced (S98). For example, a rollback
// restores code that does not know AUDIT_TABLE, and drops that variable. Lambda takes the configuration and the code in
// separate calls. If the variable went with the first call, the running code would fail until the second has finished.

const environment = "Environment"

// Sync implements resource.Provider. An update that sends code and drops a variable writes the old and the new variables
// together, then the code, and then only the new variables.
func (p *function) Sync(c resource.Change) ([]resource.Call, error) {
	joint, mustKeep := jointVariables(c)
	if !mustKeep {
		return p.Provider.Sync(c)
	}
	withCode := c
	withCode.Desired = c.Desired.With(environment, value.OfMap(value.Map{"Variables": joint}))
	if value.Equal(joint, c.Observed.Params[environment].Get("Variables")) {
		withCode.Write = slices.DeleteFunc(slices.Clone(c.Write), func(param string) bool { return param == environment })
	}
	calls, err := p.Provider.Sync(withCode)
	if err != nil {
		return nil, err
	}
	afterCode := resource.Change{Key: c.Key, Desired: c.Desired, Recorded: c.Recorded, Observed: c.Observed, Write: []string{environment}}
	last, err := p.Provider.Sync(afterCode)
	return append(calls, last...), err
}

// jointVariables returns the wanted variables together with those that the update drops. mustKeep is false if the update
// drops none or sends no code, or if Lambda has no room for both sets.
func jointVariables(c resource.Change) (joint value.Value, mustKeep bool) {
	wanted := c.Desired[environment].Get("Variables")
	isUnknown := c.Desired[environment].Kind() == value.Unknown || wanted.Kind() == value.Unknown
	if isUnknown || !slices.Contains(c.Write, environment) || !sendsCode(c) {
		return value.Value{}, false
	}
	variables := wanted.Fields()
	for name, live := range c.Observed.Params[environment].Get("Variables").Fields() {
		if variables[name].IsNil() {
			variables = variables.With(name, live.AsSensitive()) // Only the record knows whether it is a secret.
			mustKeep = true
		}
	}
	joint = value.OfMap(variables)
	return joint, mustKeep && sizeOfVariables(joint) <= maxVariables
}
