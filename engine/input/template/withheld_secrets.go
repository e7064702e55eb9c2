package template

import (
	"bytes"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// This file keeps secrets out of the templates that are stored for a rollback (source.go). For example:
//
//	the template has   MasterUserPassword: hunter2
//	the Source has     MasterUserPassword: "{{reclaim:secret:HASH}}", called a mark
//
// When a rollback binds that Source, the secret is "withheld": an unknown value that never becomes known, so no request
// can be built from it (S64). Its hash still shows whether the password has changed since.
//
// secretTexts finds the secret literals, withoutSecrets writes the marks, and withholdMarks reads them.

const (
	markStart = "{{reclaim:secret:"
	markEnd   = "}}"
	// withheldWait begins what a withheld value waits for. No logical ID has a space.
	withheldWait = "secret "
)

// Withheld is a secret that a stored source lacks.
type Withheld struct {
	Parameter string // that can give it again; "" if the template had it as text
	Hash      value.Value
}

// WithheldIn returns the secrets that a value waits for.
func WithheldIn(v value.Value) (secrets []Withheld) {
	for _, wait := range v.Waits() {
		if rest, ok := strings.CutPrefix(wait, withheldWait); ok {
			hash, parameter, _ := strings.Cut(rest, " ")
			secrets = append(secrets, Withheld{Parameter: parameter, Hash: value.HashOf(hash)})
		}
	}
	return secrets
}

// wait is what the secret's value waits for.
func (w Withheld) wait() string { return withheldWait + w.Hash.Reveal() + " " + w.Parameter }

// withholdMarks makes the marks of a stored template unknown.
func (t *Template) withholdMarks() {
	t.walk(func(n *node) {
		if hash, ok := markedHash(n.text); ok && n.op == opLiteral {
			n.op = opUnread
			n.text = Withheld{Hash: hash}.wait()
		}
	})
}

func (n *node) isWithheld() bool { return n.op == opUnread && strings.HasPrefix(n.text, withheldWait) }

// walk visits all nodes, some of them twice: only the resources have those that loops made.
func (t *Template) walk(visit func(*node)) {
	t.root.walk(visit)
	for _, d := range t.resources {
		d.props.walk(visit)
		d.creationPolicy.walk(visit)
		d.updatePolicy.walk(visit)
	}
}

// mark returns what a Source has in place of a secret.
func mark(secret string, sealer value.Sealer) string {
	return markStart + sealer.Seal(value.Of(secret).AsSensitive()).Reveal() + markEnd
}

func isMark(text string) bool { return strings.HasPrefix(text, markStart) }

// markedHash returns the hash of a text that is a mark.
func markedHash(text string) (hash value.Value, ok bool) {
	rest, ok := strings.CutPrefix(text, markStart)
	return value.HashOf(strings.TrimSuffix(rest, markEnd)), ok
}

// withheldParameter returns the hash of a parameter that was not given, if a stored source lacks its value.
func (b *binder) withheldParameter(p *parameter) (hash value.Value, ok bool) {
	if hash := b.Withheld[p.Name]; hash.IsSet() && b.parent == nil {
		return hash, true
	}
	return p.Default, p.Default.Kind() == value.Hash
}

// Hashes reports whether a text is the secret value of which a hash was kept.
func (p Parameter) Hashes(text string, hash value.Value, sealer value.Sealer) bool {
	forms := []value.Value{value.Of(trimmed(text)), value.Of(p.split(text)), value.Of(text)} // Before 0.9, nothing was trimmed.
	return slices.ContainsFunc(forms, func(v value.Value) bool { return value.Equal(sealer.Seal(v.AsSensitive()), hash) })
}

// checkDecided stops the binding if a condition depends on a withheld secret, since nobody knows then which resources exist.
func (b *binder) checkDecided(condition string) {
	if secrets := WithheldIn(b.conds[condition]); len(secrets) > 0 && b.err == nil && !b.Lenient {
		b.err = SecretDecidesError{words.SecretDecides.With(secrets[0].Parameter, condition), secrets[0].Parameter}
	}
}

// secretTexts returns the literal texts that reach only sensitive properties and secret parameters.
// One that a template also has in the open is no secret: the records have it anyway.
func (g *Graph) secretTexts() map[string]bool {
	secret := map[string]bool{}
	open := map[string]bool{}
	g.bound.sortTexts(secret, open)
	maps.DeleteFunc(secret, func(text string, _ bool) bool { return open[text] })
	return secret
}

// mayBeSecretText reports whether a literal in a sensitive place can be the secret itself, and not just text around it.
func (n *node) mayBeSecretText() bool {
	return !n.isArgument() && !n.namesSecret() && !isBoilerplate(n.text)
}

// sortTexts adds each text of a template and its nested stacks to secret or open.
func (b *bound) sortTexts(secret, open map[string]bool) {
	hidden := b.sensitiveNodes()
	for _, child := range b.children {
		child.bound.sortTexts(secret, open)
		for name, arg := range child.bound.args {
			if p := child.bound.paramByName[name]; p != nil && p.NoEcho {
				arg.walk(func(n *node) { hidden[n] = true })
			}
		}
	}
	for _, n := range slices.Collect(maps.Keys(hidden)) {
		b.hideSelected(n, hidden)
	}
	for _, p := range b.Template.parameters {
		if p.NoEcho || b.impliesSecret(p, hidden) {
			p.node.get("Default").walk(func(n *node) { hidden[n] = true })
			p.node.get("AllowedValues").walk(func(n *node) { hidden[n] = true })
		}
	}
	b.walk(func(n *node) {
		hiddenLiteral := hidden[n] && n.op == opLiteral
		if hiddenLiteral && n.mayBeSecretText() {
			secret[n.text] = true
		} else {
			open[n.text] = true
		}
	})
}

// jsonFrame matches a literal that has only JSON's punctuation, white space and member names, such as `{"key": "`.
var jsonFrame = lazy.Regexp(`^(?:[{,]\s*"(?:[^"\\]|\\.)*"\s*:|[{}\[\]:,"\s])*$`)

// boilerplateWords are the schemes of an Authorization header, and the units in Cognito's TokenValidityUnits, whose
// members are sensitive only because of their names.
var boilerplateWords = []string{"Bearer ", "Basic ", "seconds", "minutes", "hours", "days"}

// isBoilerplate reports whether all of a literal in a sensitive property is known to be no secret. Any other literal
// could be a password, even the value in `"username": "admin"`.
func isBoilerplate(text string) bool {
	return slices.Contains(boilerplateWords, text) || jsonFrame().MatchString(text)
}

// hideSelected hides the entries of the mappings that a hidden Fn::FindInMap may select.
func (b *bound) hideSelected(call *node, hidden map[*node]bool) {
	if call.op != opFindInMap {
		return
	}
	mayBe := func(argument *node, key string) bool { return !argument.isText() || argument.text == key }
	for name, mapping := range b.mappings {
		for _, group := range mapping.members() {
			for _, entry := range group.members() {
				if mayBe(call.items[0], name) && mayBe(call.items[1], group.key) && mayBe(call.items[2], entry.key) {
					entry.walk(func(n *node) { hidden[n] = true })
				}
			}
		}
	}
}

// isArgument reports whether a literal only steers its function, such as the index of Fn::Select.
func (n *node) isArgument() bool {
	for up := n.up; up != nil; up = up.up {
		at := slices.Index(up.items, n)
		switch {
		case at < 0:
		case up.op == opFindInMap:
			return at < 3
		case up.op == opJoin, up.op == opSelect, up.op == opSplit, up.op == opImport:
			return at == 0
		case up.op == opOutputOf:
			return true
		}
	}
	return false
}

// namesSecret reports whether a literal is part of a dynamic reference, which is no secret itself. The CDK joins those from parts.
func (n *node) namesSecret() bool {
	whole := n
	for up := n.up; up != nil; up = up.up {
		if up.op == opJoin || up.op == opSub {
			whole = up
		}
	}
	found := false
	whole.walk(func(part *node) { found = found || strings.Contains(part.text, "{{resolve:") })
	return found
}

// subVariable matches what Fn::Sub does not take literally.
var subVariable = lazy.Regexp(`\$\{[^}]*\}`)

// withoutSecrets writes a file again with marks in place of its secrets. Comments go too, since nobody knows what is in them.
func withoutSecrets(f readFile, secrets map[string]bool, sealer value.Sealer) string {
	if f.allInTree && len(secrets) == 0 { // This saves parsing a large, generated template twice.
		return string(AsUTF8(f.text))
	}
	root := (&parser{path: f.path}).read(f.text)
	root.walk(func(n *node) {
		if n.op != opLiteral {
			return
		}
		copied := f.copiedSecrets[n.text]
		hide := func(text string) string {
			if text == "" || !(copied || secrets[text]) {
				return text
			}
			n.kind = value.String
			return mark(text, sealer)
		}
		if n.isSubText() {
			n.text = aroundVariables(n.text, hide)
		} else {
			n.text = hide(n.text)
		}
		if n.kind == value.Bool {
			n.kind = value.Number // so that it is written as it was read: a condition may be called Yes
		}
	})
	var text bytes.Buffer
	root.writeJSON(&text)
	return text.String()
}

// isSubText reports whether a literal that is not compiled is the text of an Fn::Sub.
func (n *node) isSubText() bool {
	isSub := func(n *node) bool { return n.tag == "!Sub" || n.key == "Fn::Sub" }
	firstInList := n.up.op == opList && n.up.items[0] == n
	return isSub(n) || (firstInList && isSub(n.up))
}

// aroundVariables rewrites the literal parts of an Fn::Sub's text. The variables stay, because they make dependencies.
func aroundVariables(text string, rewrite func(string) string) string {
	var out strings.Builder
	variables := subVariable().FindAllString(text, -1)
	for i, part := range subVariable().Split(text, -1) {
		out.WriteString(rewrite(part))
		if i < len(variables) {
			out.WriteString(variables[i])
		}
	}
	return out.String()
}

// SecretDecidesError means that a condition depends on a withheld value.
type SecretDecidesError struct {
	words.Message
	Parameter string
}

// Unwrap returns the sentence.
func (e SecretDecidesError) Unwrap() error { return e.Message }
