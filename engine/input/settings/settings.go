// Package settings says what can become of a key in another tool's settings. The tables of keys are in packages assembly and samconfig.
package settings

import (
	"maps"
	"slices"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// A Key is one row of a tool's table. The zero Key is a harmless one, which plans name. So is any that the table lacks.
type Key[T any] struct {
	// Take stores the value of a key that is followed, or that can refuse a command.
	Take func(into *T, v value.Value) error
	// Named is set for a key with Take that Reclaim does not carry out.
	Named bool
	// Silent is set for a key that asks nothing of Reclaim.
	Silent bool
	// Rollback is set for a key that chooses whether to roll back. A rollback deletes, so it needs consent by its own flags.
	Rollback bool
}

// Table has the keys of one tool.
type Table[T any] map[string]Key[T]

// Read takes the keys of a file, and returns those that a plan must name.
func (t Table[T]) Read(file value.Map, into *T) (unused []string, _ error) {
	for _, name := range slices.Sorted(maps.Keys(file)) {
		key := t[name]
		v := file[name]
		if v.IsNil() || key.Silent {
			continue
		}
		if key.Take != nil {
			if err := key.Take(into, v); err != nil {
				return nil, words.SettingInvalid.With(name, err)
			}
		}
		switch {
		case IsEmpty(v), key.Named && v.Reveal() == "false":
		case key.Rollback:
			unused = append(unused, words.SettingRollback.With(name).String())
		case key.Named || key.Take == nil:
			unused = append(unused, name)
		}
	}
	return unused, nil
}

// IsEmpty reports whether a value asks for nothing, like the empty lists that "sam deploy --guided" writes.
func IsEmpty(v value.Value) bool {
	if text, isScalar := v.Str(); isScalar {
		return text == ""
	}
	return len(v.Items())+len(v.Fields()) == 0
}

// Text reads a key that takes text.
func Text(into *string, v value.Value) error {
	if v.Kind() != value.String {
		return words.SettingWants.With("a quoted string")
	}
	*into = v.Reveal()
	return nil
}

// Switch reads a key that is on or off, in the spellings of JSON, TOML and YAML.
func Switch(into *bool, v value.Value) error {
	text, _ := v.Str()
	switch text {
	case "true", "True", "TRUE", "yes", "on":
		*into = true
	case "false", "False", "FALSE", "no", "off":
		*into = false
	default:
		return words.SettingWants.With("true or false")
	}
	return nil
}
