package redact

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// Nothing says which parts of a text came from a private value, so the mask searches for the values. These lengths keep
// a value such as "1" or "prod" from garbling unrelated text.
const (
	shortestMasked       = 4
	shortestMaskedInWord = 8
	shortestFilledIn     = 12 // of a value that the service may have filled in, such as "default" or "Enabled"
)

// needle is a string to search for, with its replacement.
type needle struct {
	value.Needle
	text, label string
}

func newNeedle(text, label string) *needle { return &needle{value.NewNeedle(text), text, label} }

// match is a part of a text, with its replacement.
type match struct {
	start, end int
	label      string
}

func (n *needle) find(text string) (found []match) {
	isShortWord := len(n.text) < shortestMaskedInWord && !strings.ContainsFunc(n.text, isSeparator)
	for _, at := range n.Find(text) {
		before, _ := utf8.DecodeLastRuneInString(text[:at[0]])
		after, _ := utf8.DecodeRuneInString(text[at[1]:])
		isInWord := isWordRune(before) || isWordRune(after)
		if !isShortWord || !isInWord {
			found = append(found, match{at[0], at[1], n.label})
		}
	}
	return found
}

// findCut finds the start of the string where a message has cut off the rest with an ellipsis.
func (n *needle) findCut(text string) (found []match) {
	if !strings.Contains(text, "…") {
		return nil
	}
	inJSON := strings.TrimPrefix(value.Of(n.text).String(), `"`)
	for end, r := range text {
		if r != '…' {
			continue
		}
		for start := max(0, end-len(inJSON)); start <= end-shortestMasked; start++ {
			if strings.HasPrefix(n.text, text[start:end]) || strings.HasPrefix(inJSON, text[start:end]) {
				found = append(found, match{start, end, n.label})
				break
			}
		}
	}
	return found
}

// replaced returns a text with its matches replaced. Of two matches at one position, the longer or else the first wins.
func replaced(text string, matches []match) string {
	if len(matches) == 0 {
		return text
	}
	slices.SortStableFunc(matches, func(a, b match) int { return cmp.Or(a.start-b.start, b.end-a.end) })
	var out strings.Builder
	done := 0
	for _, m := range matches {
		if m.end > done {
			out.WriteString(text[done:max(done, m.start)] + m.label)
			done = m.end
		}
	}
	return out.String() + text[done:]
}

// Text masks the private parameters and the hidden values in free text, such as an error.
func (m *Mask) Text(text string) string {
	if m == nil || text == "" {
		return text
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	var matches []match
	for _, n := range m.parameters {
		matches = slices.Concat(matches, n.find(text), n.findCut(text))
	}
	for suspect, n := range m.suspects {
		found := append(n.find(text), n.findCut(text)...)
		if len(found) > 0 && !m.public.shows(suspect) {
			matches = append(matches, found...)
		}
	}
	for _, n := range m.names {
		for _, name := range n.find(text) {
			matches = slices.DeleteFunc(matches, func(m match) bool { return name.start <= m.start && m.end <= name.end })
		}
	}
	return bothHidden.Replace(replaced(text, matches))
}

// bothHidden rewords the report of a change between two hidden values, which would otherwise look like no change.
var bothHidden = strings.NewReplacer(
	words.Moved.With("", quotedHidden, quotedHidden).String(), words.HiddenMoved.With("").String())

const quotedHidden = `"` + Hidden + `"`

// Suspect makes Text mask some values, unless their words turn out to be public.
func (m *Mask) Suspect(texts ...string) { m.suspect(shortestMasked, texts) }

// suspect implements Suspect. A value below the minimum length is masked only in quotes, as Reclaim's messages have it.
func (m *Mask) suspect(shortest int, texts []string) {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, text := range texts {
		text = strings.TrimSpace(text)
		known := m.suspects[text]
		switch {
		case text == "", known != nil && known.text == text:
		case len(text) < shortest:
			m.suspects[text] = newNeedle(`"`+text+`"`, quotedHidden)
		default:
			m.suspects[text] = newNeedle(text, Hidden)
		}
	}
}

// AddRead makes Text mask the values that the rule would hide in a read. declared has the template's properties.
func (m *Mask) AddRead(typ string, read, declared value.Map) {
	if m == nil {
		return
	}
	m.addProperties(typ, read)
	for name, v := range read {
		h := hider{mask: m}
		h.value(place{name}, v)
		if declared[name].IsSet() {
			m.Suspect(h.masked()...)
		} else {
			m.suspect(shortestFilledIn, h.masked())
		}
	}
}
