package template

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// This file handles dynamic references. A {{resolve:ssm:/app/image}} is looked up during planning, so that the plan
// shows its value (resolved). A {{resolve:secretsmanager:…}} or {{resolve:ssm-secure:…}} stays as text until the call
// is sent, so that no plan or record has the secret. placeSecrets refuses those where they could not stay secret.

// plainReference is a reference to an SSM parameter that is no secret: {{resolve:ssm:NAME}} or {{resolve:ssm:NAME:VERSION}}.
var plainReference = lazy.Regexp(`\{\{resolve:ssm:([^{}]+)\}\}`)

var pinnedVersion = lazy.Regexp(`:\d+$`)

// resolved replaces {{resolve:ssm:…}} in r. References to secrets stay until the call is sent.
func (e *evaluation) resolved(r result) result {
	for i, branch := range r.either {
		r.either[i] = e.resolved(branch)
	}
	if r.items != nil {
		for i, m := range r.items {
			r.items[i] = e.resolved(m)
		}
		return r
	}
	r.v = e.resolvedValue(r.at, r.v)
	return r
}

func (e *evaluation) resolvedValue(at *node, v value.Value) value.Value {
	switch v.Kind() {
	case value.List:
		if items := v.Items(); strings.Contains(join(items), "{{resolve:ssm:") {
			out := make([]value.Value, len(items))
			for i, item := range items {
				out[i] = e.resolvedValue(at, item)
			}
			return value.ListOf(out...)
		}
	case value.String:
		if strings.Contains(v.Reveal(), "{{resolve:ssm:") {
			return e.parameterIn(at, v)
		}
	}
	return v
}

// join runs a list's texts together, so that one search covers them all.
func join(items []value.Value) string {
	var b strings.Builder
	for _, v := range items {
		if v.Kind() == value.String {
			b.WriteString(v.Reveal())
		}
	}
	return b.String()
}

// parameterIn replaces the references in one text. One that is not answered yet makes all of it unknown.
func (e *evaluation) parameterIn(at *node, v value.Value) value.Value {
	var m mix
	m.sensitive = v.Sensitive()
	text := plainReference().ReplaceAllStringFunc(v.Reveal(), func(ref string) string {
		q := resource.Lookup{Kind: resource.LookupParameter, Name: plainReference().FindStringSubmatch(ref)[1]}
		if v.Sensitive() && !at.spells(ref) {
			q = q.Hidden()
		}
		return e.scalar(&m, e.lookup(at, q), "{{resolve:ssm}}")
	})
	return m.apply(value.Of(text))
}

// spells reports whether the template has the text written out, so that it is no secret even beside one.
func (n *node) spells(text string) (found bool) {
	n.walk(func(m *node) {
		if m.op == opLiteral && !m.secret && strings.Contains(m.text, text) {
			found = true
		}
	})
	return found
}

// lateName refuses an SSM reference whose name comes from a resource, as in !Sub "{{resolve:ssm:${Param}}}". The plan
// needs the value before that resource exists. before is the string up to part.
func (e *evaluation) lateName(before string, part result) {
	_, name, isReference := strings.CutLast(before, "{{resolve:ssm:")
	if !isReference || strings.Contains(name, "}}") {
		return
	}
	if id := e.awaited(part.v); id != "" {
		e.fail(part.at, words.HintOwnParameter, words.LateParameter.With(id))
	}
}

// securePlaces are the top-level properties in which CloudFormation takes {{resolve:ssm-secure:…}}.
var securePlaces = map[string]string{
	"AWS::DirectoryService::MicrosoftAD":   "Password",
	"AWS::DirectoryService::SimpleAD":      "Password",
	"AWS::ElastiCache::ReplicationGroup":   "AuthToken",
	"AWS::IAM::User":                       "LoginProfile",
	"AWS::KinesisFirehose::DeliveryStream": "RedshiftDestinationConfiguration",
	"AWS::RDS::DBCluster":                  "MasterUserPassword",
	"AWS::RDS::DBInstance":                 "MasterUserPassword",
	"AWS::Redshift::Cluster":               "MasterUserPassword",
}

// placeSecrets refuses references to secrets in a property that cannot keep them secret.
func (e *evaluation) placeSecrets(s *resource.Schema, n *node, v value.Value) {
	secure := func(ref string) bool { return strings.HasPrefix(ref, "{{resolve:ssm-secure:") }
	switch {
	case !v.HasReference():
	case s.Local:
		e.fail(n, words.HintNoEcho, words.SecretOnThisMachine.With(s.Type))
	case slices.Contains(s.Key, n.key):
		e.fail(n, words.HintNoSecret, words.SecretAsName.With(n.key))
	case securePlaces[s.Type] != n.key && slices.ContainsFunc(v.References(), secure):
		e.fail(n, "Use {{resolve:secretsmanager:…}}", words.SecureNotHere.With(n.key, s.Type))
	}
}
