package value

import "slices"

// MadeOf returns v as a value that was computed from others. It is sensitive if one of them is, and Mask then also finds their
// secrets: a service may quote only the password in a connection string.
func (v Value) MadeOf(sources ...Value) Value {
	if !slices.ContainsFunc(sources, Value.Sensitive) {
		return v
	}
	v = v.sensitiveAs(ListOf(sources...).OnlyUnmarked())
	if v.kind != String {
		return v
	}
	made := &hidden{text: v.Reveal()}
	for _, source := range sources {
		switch secrets := source.secrets(); {
		case len(secrets) > 0:
			made.secrets = append(made.secrets, secrets...)
		case source.sensitive && source.IsScalar():
			made.secrets = append(made.secrets, source.Reveal())
		}
	}
	slices.Sort(made.secrets)
	made.secrets = slices.Compact(made.secrets)
	v.data = &made
	return v
}

func (v Value) secrets() []string {
	if h, ok := v.data.(**hidden); ok {
		return (*h).secrets
	}
	return nil
}

// RevealSecrets returns the sensitive texts in v, and the secrets that they were made of.
func (v Value) RevealSecrets() []string {
	var secrets []string
	v.Walk("", func(_ Path, e Value) bool {
		if e.sensitive {
			secrets = append(secrets, e.Reveal())
			secrets = append(secrets, e.secrets()...)
		}
		return true
	})
	return slices.DeleteFunc(secrets, func(secret string) bool { return secret == "" })
}

// Mask replaces each of v's secrets in a text from outside, also where the text has them escaped; see [Needle].
func (v Value) Mask(text, mask string) string {
	secrets := v.RevealSecrets()
	// Longest first: masking a part of a longer secret would leave the rest of it readable.
	slices.SortFunc(secrets, func(a, b string) int { return len(b) - len(a) })
	for _, secret := range secrets {
		text = NewNeedle(secret).Replace(text, mask)
	}
	return text
}
