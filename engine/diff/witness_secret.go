package diff

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// This file decides whether a witness repeats its sources, and so their secrets. For example, a read returns a state
// machine's DefinitionString with the DefinitionSubstitutions filled in.
//
// Callers pass every set of params that the object may have: the template's, the record's and those of an unfinished
// write. The template alone is not enough, because AWS still has a secret when a plan removes it (S32).

// IsDerived reports whether path lies in a witness that the service derives from a source in one of the known params.
// A read of such a witness need not equal any value that was sent. A witness that Reclaim has computed itself, such
// as the hash of inline code, is compared like an ordinary param instead.
func IsDerived(schema *resource.Schema, path value.Path, known ...value.Map) bool {
	name := schema.Witness.Name
	if name == "" || path.Top() != name {
		return false
	}
	setsWitness := func(params value.Map) bool { return params[name].IsSet() }
	isComputed := schema.Derived[name] != nil && slices.ContainsFunc(known, setsWitness)
	return !isComputed && len(sourceValues(schema.Witness, known)) > 0
}

// HasSecretWitness reports whether the type's witness is derived, and one of the known params has a secret in the
// witness or in one of its sources.
func HasSecretWitness(schema *resource.Schema, known ...value.Map) bool {
	witness := schema.Witness
	if !IsDerived(schema, value.Path(witness.Name), known...) {
		return false
	}
	values := sourceValues(witness, known)
	for _, params := range known {
		values = append(values, params[witness.Name])
	}
	return slices.ContainsFunc(values, func(v value.Value) bool { return v.HasSensitive() || refersToSecret(v) })
}

// sourceValues returns the values that the known params set for the witness's sources. If the witness has a Member, only
// that member of an object is a source. A string or a hash is returned whole, because it may contain the member.
func sourceValues(witness resource.Witness, known []value.Map) (values []value.Value) {
	for _, params := range known {
		for _, name := range witness.Sources {
			source := params[name]
			if witness.Member != "" && source.Kind() == value.Object {
				source = source.Get(witness.Member)
			}
			if !source.IsNil() {
				values = append(values, source)
			}
		}
	}
	return values
}
