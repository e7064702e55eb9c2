package resource

import (
	"cmp"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/value"
)

// Output is one attribute only the cloud knows. It stays as it is for the life of the object, unless a field here says otherwise.
type Output struct {
	Name, Doc string
	// Follows names the params whose update can change the output, as a file's content changes its hash. Dependents wait for such an
	// update.
	Follows []value.Path
	// IsRenewed is set if each such update is certain to give it a new value.
	IsRenewed bool `json:"-"`
	// Unstable is set for a version, a state or a count: any update but one of tags may change it, and so may the service.
	Unstable bool `json:",omitempty"`
	// FilledBy names the types that change the output of an object that they refer to, as an address block adds itself to its network.
	FilledBy []string `json:",omitempty"`
	// Needs names a param without which the object does not have the output. It may be "".
	Needs string `json:"-"`
	// Once is set for a secret that only the create returns: see KeepOnce and Recall.
	Once bool `json:",omitempty"`
}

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

// Alias is an attribute that follows from another one, which must stay as it is for the life of the object.
type Alias struct {
	Name string
	Of   string // a param or an output, or "" for what Ref gives
	// Without is an ending that the other attribute has and this one lacks.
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

// Attributes lists the outputs and the aliases, for a reader.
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

// Moves reports whether an update of the param at a path can change an output. One that repeats a param always follows it.
func (s *Schema) Moves(o Output, updated value.Path) bool {
	if o.Unstable && updated.Top() != s.TagParam {
		return true
	}
	return updated.Overlaps(value.Path(o.Name)) || slices.ContainsFunc(o.Follows, updated.Overlaps)
}

// No read returns an output that is marked Once, yet a dependent may need it in any later run. So the record has it encrypted, as a
// further output beside its hash (S32).

func encryptedName(output string) string { return output + " (encrypted)" }

// KeepOnce adds to the outputs of a create the encrypted form of those that no read returns. Without a key it cannot.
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

// Recall adds to the outputs of a read what KeepOnce put into the same object's record.
// Under another key it passes on only the encrypted form, so that the record does not lose it.
func (s *Schema) Recall(read, recorded value.Map, sealer value.Sealer) value.Map {
	for _, o := range s.Outputs {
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
