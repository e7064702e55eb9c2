package redact

import (
	"encoding/base64"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"reclaim/engine/model/exposure"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// hider applies the rule to the values of one property: it replaces private parameters with their names, and then
// hides each string that has a word which is not public.
type hider struct {
	mask           *Mask
	onlyParameters bool     // the plan is from an earlier release, and has no public words
	numbered       bool     // different strings get different placeholders, so that a diff still finds the change
	hidden         []string // the strings that were hidden, without duplicates
	encoded        []string // the Base64 strings in which something was masked
}

func (h *hider) value(at place, v value.Value) value.Value {
	switch {
	case v.Sensitive():
		return v
	case v.Kind() == value.List:
		return value.ListOf(lists.Map(v.Items(), func(item value.Value) value.Value { return h.value(at, item) })...)
	case v.Kind() == value.Object:
		return h.object(at, v.Fields())
	case v.Kind() == value.String:
		return value.Of(h.text(at, v.Reveal()))
	case v.Kind() == value.Unknown:
		return value.OfParts(lists.Map(v.Parts(), func(part value.Part) value.Part {
			if hasWord(part.Text) {
				part.Text = h.text(at, part.Text)
			}
			return part
		})...)
	}
	return h.shown(v)
}

// shown returns a scalar that only a private parameter can mask.
func (h *hider) shown(v value.Value) value.Value {
	text, _ := v.Str()
	masked := h.mask.nameParameters(text)
	if masked == text {
		return v
	}
	return value.Of(masked)
}

func (h *hider) object(at place, members value.Map) value.Value {
	names := members.Keys()
	isPair := slices.ContainsFunc(names, func(name string) bool { return name == "value" || strings.Contains(name, "Value") })
	out := make(value.Map, len(members))
	for _, name := range names {
		member := members[name]
		if isPair && member.IsScalar() && slices.Contains(nameMembers, name) {
			out[name] = h.shown(member)
		} else {
			out[h.mask.nameParameters(name)] = h.value(at.child(name), member)
		}
	}
	return value.OfMap(out)
}

func (h *hider) text(at place, text string) string {
	if script, isEncoded := h.decoded(at, text); isEncoded {
		masked := h.text(nil, script)
		if masked != script {
			h.encoded = append(h.encoded, text)
		}
		return base64.StdEncoding.EncodeToString([]byte(masked))
	}
	parameters := h.mask.findParameters(text)
	if h.onlyParameters || h.isPublic(text, parameters) || at.alwaysShows(text) {
		return replaced(text, parameters)
	}
	document, err := value.ParseJSON([]byte(text))
	if err == nil && len(document.Fields())+len(document.Items()) > 0 {
		return h.document(at, text, document)
	}
	lines := linesAround(text, parameters)
	if len(lines) == 1 {
		return h.hide(text)
	}
	return strings.Join(lists.Map(lines, func(line string) string { return h.text(nil, line) }), "\n")
}

// standIn replaces a private parameter or a dynamic reference while the rest of a text is judged. It is a public word,
// and it keeps the shape of an ARN.
const standIn = "-aws-"

// isPublic reports whether a text is public apart from the private parameters that were found in it.
func (h *hider) isPublic(text string, parameters []match) bool {
	if len(parameters) == 0 {
		return h.mask.public.shows(text)
	}
	rest := replaced(text, lists.Map(parameters, func(m match) match { return match{m.start, m.end, standIn} }))
	return h.mask.public.shows(rest) || h.mask.public.shows(text)
}

// decoded returns the text behind a Base64 string, if that is user data or needs no hiding beyond its parameters. Any
// other Base64 string is judged as it is, so that the placeholder stays readable.
func (h *hider) decoded(at place, text string) (string, bool) {
	bytes, err := base64.StdEncoding.DecodeString(text)
	if err != nil || !utf8.Valid(bytes) {
		return "", false
	}
	script := string(bytes)
	isBinary := strings.ContainsFunc(script, func(r rune) bool { return unicode.IsControl(r) && !unicode.IsSpace(r) })
	isParameter := len(h.mask.findParameters(text)) > 0
	if isBinary || isParameter || !hasWord(script) || base64.StdEncoding.EncodeToString(bytes) != text {
		return "", false
	}
	return script, h.onlyParameters || slices.Contains(at, "UserData") || h.isPublic(script, h.mask.findParameters(script))
}

// document hides the strings in a JSON text one by one. No schema describes such a text, so its numbers and keys may be
// secrets too, unless it is a policy.
func (h *hider) document(at place, text string, document value.Value) string {
	isPolicy := document.Get("Statement").IsSet()
	hasPublicKeys := true
	document.Walk("", func(_ value.Path, v value.Value) bool {
		for key := range v.Fields() {
			hasPublicKeys = h.mask.public.shows(key) && hasPublicKeys
		}
		return true
	})
	out := h.value(at, document).Rewrite(func(v value.Value) value.Value {
		if v.Kind() == value.Number && !h.mask.public.shows(v.Reveal()) {
			return value.Of(h.hide(v.Reveal()))
		}
		return v
	})
	if !isPolicy && !hasPublicKeys {
		return h.hide(text)
	}
	return out.String()
}

// linesAround splits a text into lines, but keeps a parameter of several lines in one piece.
func linesAround(text string, parameters []match) (lines []string) {
	start := 0
	for i := range len(text) {
		if text[i] == '\n' && !slices.ContainsFunc(parameters, func(m match) bool { return m.start <= i && i < m.end }) {
			lines = append(lines, text[start:i])
			start = i + 1
		}
	}
	return append(lines, text[start:])
}

// masked returns the strings that a message must not quote.
func (h *hider) masked() []string { return slices.Concat(h.hidden, h.encoded) }

func (h *hider) hide(text string) string {
	i := slices.Index(h.hidden, text)
	if i < 0 {
		i = len(h.hidden)
		h.hidden = append(h.hidden, text)
	}
	if i == 0 || !h.numbered {
		return Hidden
	}
	return Hidden + "#" + strconv.Itoa(i+1)
}

// condition hides the values of a statement's condition, such as those of "StringEquals sts:ExternalId".
func (h *hider) condition(c exposure.Condition) exposure.Condition {
	if c.Values == nil {
		return exposure.Condition{Test: h.text(nil, c.Test)}
	}
	shown := lists.Map(c.Values, func(v string) string { return h.text(place{c.Test}, v) })
	return exposure.Condition{Test: h.mask.nameParameters(c.Test), Values: shown}
}
