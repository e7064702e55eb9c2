package redact

import (
	"maps"
	"math"
	"os"
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// A template's words are public because the repository shows them. That does not hold for all of a synthesized
// template, into which a CDK app can copy a key from its environment. Such a template withholds:
//
//   - the values in Reclaim's own environment that may be keys;
//   - the values of functions' and containers' variables whose names suggest a secret;
//   - the values of all such variables if another job may have run the app, because this job may lack the key.
//
// The Serverless Framework can put a decrypted secret anywhere, so none of its literals are public (Texts.Resolved).

// AddDeployedTemplate makes the words of a template public, with its nested stacks and pseudo parameters. The template
// is deployed, or is about to be. A new template's remaining words come from its plan; see Disclose. g may be nil.
func (m *Mask) AddDeployedTemplate(g *template.Graph) {
	if m == nil || g == nil {
		return
	}
	m.addTexts(g.Texts(), m.addAnswers(g.Answers), anyVariable)
}

func anyVariable(string) bool { return true }

// addTexts makes a template's texts public, and returns the texts from which it withheld something. It withholds the
// private values, which a macro may have copied into the template, and the possible keys of a synthesized template.
func (m *Mask) addTexts(texts template.Texts, private []string, mayContainKey func(name string) bool) (withheld []string) {
	rest := texts.Others
	for _, v := range texts.Variables {
		if texts.Synthesized && mayContainKey(v.Name) {
			withheld = append(withheld, v.Text)
		} else {
			rest = append(rest, v.Text)
		}
	}
	private = slices.Concat(private, withheld) // The app may use the same key in other properties.
	if texts.Synthesized {
		private = slices.AppendSeq(private, maps.Values(environmentKeys()))
	}
	needles := needlesOf(private)
	for _, text := range rest {
		var found []match
		for _, n := range needles {
			if len(n.text) <= len(text) {
				found = append(found, n.find(text)...)
			}
		}
		if len(found) > 0 {
			withheld = append(withheld, text)
		}
		m.public.add(replaced(text, found))
	}
	return withheld
}

// needlesOf returns the needles that blank some values. It omits short values, which would match by accident.
func needlesOf(values []string) (needles []*needle) {
	for _, v := range slices.Compact(slices.Sorted(slices.Values(values))) {
		if len(v) >= shortestMaskedInWord {
			needles = append(needles, newNeedle(v, " "))
		}
	}
	return needles
}

// shortestUnnamedKey is the length from which a value in the environment may be a key, whatever its name.
const shortestUnnamedKey = 20

// environmentKeys returns the possible keys in the environment that a CDK app inherits from this process, by the
// names of their variables. The long values that CI systems set, such as a commit's hash, are public.
func environmentKeys() map[string]string {
	keys := map[string]string{}
	for _, variable := range os.Environ() {
		name, text, _ := strings.Cut(variable, "=")
		text = strings.TrimSpace(text)
		describesJob := strings.HasPrefix(name, "GITHUB_") || strings.HasPrefix(name, "CI_")
		if command.SuggestsSecret(name) || (len(text) >= shortestUnnamedKey && !describesJob) {
			keys[name] = text
		}
	}
	return keys
}

// SuspectPasswordsIn makes Text mask a template's connection strings that contain a password. An error may quote such a
// string before any plan has it.
func (m *Mask) SuspectPasswordsIn(t *template.Template) {
	if m == nil {
		return
	}
	m.Suspect(lists.Filter(allTexts(t), hasPassword)...)
}

// SuspectKeysIn makes Text mask the keys that a CDK app has copied from the environment into a template. An error may
// quote a key before any plan has it, or without the text around it.
func (m *Mask) SuspectKeysIn(t *template.Template) {
	if m == nil {
		return
	}
	for _, key := range keysIn(allTexts(t)) {
		m.Suspect(key)
	}
}

// SuspectResolvedIn makes Text mask the literals of a Serverless Framework template where an error quotes them. Outside
// quotes, a literal such as "Allow" would match by accident.
func (m *Mask) SuspectResolvedIn(t *template.Template) {
	if m == nil || !t.IsResolved() {
		return
	}
	texts := t.Texts()
	m.public.add(texts.Others...)
	m.suspect(math.MaxInt, texts.Resolved)
}

// VariablesIn returns the names of the environment variables whose values SuspectKeysIn finds in a template.
func VariablesIn(t *template.Template) []string { return lists.SortedKeys(keysIn(allTexts(t))) }

func allTexts(t *template.Template) []string {
	texts := t.Texts()
	all := slices.Concat(texts.Others, texts.Resolved)
	for _, v := range texts.Variables {
		all = append(all, v.Text)
	}
	return all
}

// keysIn returns those of environmentKeys that occur in one of the texts.
func keysIn(texts []string) map[string]string {
	occurs := func(key *needle) bool {
		return slices.ContainsFunc(texts, func(text string) bool { return len(key.find(text)) > 0 })
	}
	keys := environmentKeys()
	maps.DeleteFunc(keys, func(_, key string) bool { return !slices.ContainsFunc(needlesOf([]string{key}), occurs) })
	return keys
}
