package redact

import (
	"iter"
	"strings"
	"sync"
	"unicode"

	"reclaim/engine/model/value"
	"reclaim/engine/state"
)

// alwaysPublic has the booleans, and the words that AWS and Reclaim put into values.
const alwaysPublic = "true false arn aws amazonaws com https s3 sensitive"

// vocabulary is a set of public words.
type vocabulary struct {
	mu       sync.RWMutex
	words    map[string]bool
	withheld sync.Map // the words that no source can make public

	// Only Disclose sets these fields, on a mask that no other goroutine has.
	sources []func()        // each adds more words, and runs only when a word is missing
	used    map[string]bool // the public words that were looked up
}

func isSeparator(r rune) bool { return !isWordRune(r) }

func isWordRune(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

func hasWord(text string) bool { return strings.ContainsFunc(text, isWordRune) }

func wordsOf(text string) iter.Seq[string] { return strings.FieldsFuncSeq(text, isSeparator) }

// add makes the words of some texts public. A line without a word, such as "/" or "}", counts as one word.
func (v *vocabulary) add(texts ...string) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.words == nil {
		v.words = map[string]bool{}
	}
	for _, text := range texts {
		for line := range strings.Lines(text) {
			if !hasWord(line) {
				v.words[strings.TrimSpace(line)] = true
			}
			for word := range wordsOf(line) {
				v.words[word] = true
			}
		}
	}
}

// addValue makes the words of a value public, except for its sensitive parts.
func (v *vocabulary) addValue(of value.Value) { v.add(state.Scalars(of)...) }

// withhold keeps some words hidden, whether a source has added them already or adds them later.
func (v *vocabulary) withhold(words ...string) {
	for _, word := range words {
		v.withheld.Store(word, true)
	}
}

func (v *vocabulary) has(word string) bool {
	if !v.isInSources(word) {
		return false
	}
	_, isWithheld := v.withheld.Load(word)
	if v.used != nil && !isWithheld {
		v.used[word] = true
	}
	return !isWithheld
}

// isInSources runs the remaining sources until one has added a word, and reports whether any has.
func (v *vocabulary) isInSources(word string) bool {
	for !v.contains(word) {
		if len(v.sources) == 0 {
			return false
		}
		v.sources[0]()
		v.sources = v.sources[1:]
	}
	return true
}

func (v *vocabulary) contains(word string) bool {
	v.mu.RLock()
	defer v.mu.RUnlock()
	return v.words[word]
}

// hasAll reports whether all words of a text are public. It looks up every word, so that used is complete even if the
// missing word is public in another stack.
func (v *vocabulary) hasAll(text string) bool {
	all := true
	for word := range wordsOf(text) {
		all = v.has(word) && all
	}
	return all
}

// shows reports whether a string is public, whichever property has it.
func (v *vocabulary) shows(text string) bool {
	if !hasWord(text) {
		signs := strings.TrimSpace(text)
		return signs == "" || signs == "*" || v.has(signs)
	}
	if hasPassword(text) {
		return false
	}
	return v.hasAll(text) || v.hasAll(withoutIdentifiers(text))
}
