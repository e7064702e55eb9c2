package resource

import (
	"cmp"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/value"
)

// Output is an attribute whose value the service assigns. The value is constant for the life of the object, unless
// Follows, Unstable or FilledBy is set.
type Output struct {
	Name, Doc string
	// Follows names the params whose update can change the output, as a file's content changes its hash. Dependents wait for such an
	// update.
	Follows []value.Path
	// IsRenewed is set if every update of a param in Follows produces a new value.
	IsRenewed bool `json:"-"`
	// Expires is set if an update that changes the output also ends what its old value names, as a job definition's
	// update deregisters the old revision.
	Expires bool `json:"-"`
	// Unstable marks a version, a state or a count, which the service or any update except of tags may change.
	Unstable bool `json:",omitempty"`
	// FilledBy lists the types whose objects change this output. For example, a CIDR block adds itself to its VPC.
	FilledBy []string `json:",omitempty"`
	// Needs names a param without which the object does not have the output; see IsOff. It may be "".
	Needs string `json:"-"`
	// Once is set for a secret that only the create returns: see KeepOnce and Recall.
	Once bool `json:",omitempty"`
	// OfCreate is set if the create decides the value, and a read can only stand in for a lost one: see Recall.
	OfCreate bool `json:"-"`
}

// IsOff reports whether the param that an output Needs is unset or false.
func IsOff(param value.Value) bool { return !param.IsSet() || param.IsFalse() }

// Stable reports whether nothing but a replacement changes the output.
func (o Output) Stable() bool { return len(o.Follows) == 0 && !o.Unstable && len(o.FilledBy) == 0 }

// Output returns the named output, nil when the type has none of that name.
func (s *Schema) Output(name string) *Output {
	at := slices.IndexFunc(s.Outputs, func(o Output) bool { return o.Name == name })
	if at < 0 {
		return nil
	}
	return &s.Outputs[at]
}

// Alias is an attribute that is computed from another attribute, which must be constant for the life of the object.
type Alias struct {
	Name string
	Of   string // a param or an output, or "" for what Ref gives
	// Without is a suffix to remove from the other attribute's value.
	Without string
}

// Alias returns the named alias, nil when the type has none of that name.
func (s *Schema) Alias(name string) *Alias {
	at := slices.IndexFunc(s.Aliases, func(a Alias) bool { return a.Name == name })
	if at < 0 {
		return nil
	}
	return &s.Aliases[at]
}

// From returns the alias's value, given that of the other attribute.
func (a *Alias) From(other value.Value) value.Value {
	text, hasEnding := strings.CutSuffix(other.Reveal(), a.Without)
	if a.Without == "" || !hasEnding {
		return other
	}
	return other.Rewrite(func(value.Value) value.Value { return value.Of(text) })
}

// Attributes lists the outputs and the aliases, for display.
func (s *Schema) Attributes() []Output {
	all := slices.Clone(s.Outputs)
	for _, a := range s.Aliases {
		doc := "The same as " + cmp.Or(a.Of, "Ref")
		if a.Without != "" {
			doc += ", without " + strconv.Quote(a.Without)
		}
		all = append(all, Output{Name: a.Name, Doc: doc + "."})
	}
	return all
}

// Moves reports whether an update at a path can change an output. An output with a param's name changes with the param.
func (s *Schema) Moves(o Output, updated value.Path) bool {
	if o.Unstable && updated.Top() != s.TagParam {
		return true
	}
	return updated.Overlaps(value.Path(o.Name)) || slices.ContainsFunc(o.Follows, updated.Overlaps)
}

// No read returns an output that is marked Once, yet a dependent may need it in any later run. So the record has it encrypted, as a
// further output beside its hash (S32).

func encryptedName(output string) string { return output + " (encrypted)" }

// KeepOnce returns a create's outputs with an encrypted copy of each Once output. It adds none if sealer has no key.
func (s *Schema) KeepOnce(created value.Map, sealer value.Sealer) value.Map {
	for _, o := range s.Outputs {
		if !o.Once || !created[o.Name].IsScalar() {
			continue
		}
		if encrypted := sealer.Encrypt(created[o.Name].Reveal()); encrypted != nil {
			created = created.With(encryptedName(o.Name), value.Of(base64.StdEncoding.EncodeToString(encrypted)))
		}
	}
	return created
}

// Recall returns a read's outputs with the Once outputs that KeepOnce stored in the object's record. If sealer cannot
// decrypt one, Recall still copies the encrypted form, so that the record does not lose it. The recorded value of an
// OfCreate output stays too.
func (s *Schema) Recall(read, recorded value.Map, sealer value.Sealer) value.Map {
	for _, o := range s.Outputs {
		if o.OfCreate && recorded[o.Name].IsScalar() {
			read = read.With(o.Name, recorded[o.Name])
		}
		if !o.Once {
			continue
		}
		kept := recorded[encryptedName(o.Name)]
		encrypted, err := base64.StdEncoding.DecodeString(kept.Reveal())
		if err != nil || !kept.IsSet() {
			continue
		}
		read = read.With(encryptedName(o.Name), kept)
		if secret, ok := sealer.Decrypt(encrypted); ok {
			read = read.With(o.Name, value.Of(secret).AsSensitive())
		}
	}
	return read
}
