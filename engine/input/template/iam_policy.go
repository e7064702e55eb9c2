package template

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

var (
	policyMembers    = []string{"Version", "Id", "Statement"}
	statementMembers = []string{"Sid", "Effect", "Principal", "NotPrincipal", "Action", "NotAction", "Resource", "NotResource", "Condition"}
)

// policyProblems lists what breaks the grammar of every kind of policy, and in a policy of IAM also what IAM is known to
// refuse. Unknown and secret parts pass.
func policyProblems(doc value.Value, isOfIAM bool) []words.Message {
	if doc.Sensitive() {
		return nil
	}
	problems := strayMembers(doc, policyMembers)
	if isOfIAM {
		problems = append(problems, notOneOf(doc, "Version", "2012-10-17", "2008-10-17")...)
	}
	for _, st := range doc.Get("Statement").AsList() {
		problems = slices.Concat(problems, strayMembers(st, statementMembers), notOneOf(st, "Effect", "Allow", "Deny"))
		if isOfIAM {
			problems = append(problems, malformedActions(st)...)
		}
	}
	return problems
}

func malformedActions(statement value.Value) (problems []words.Message) {
	for _, action := range slices.Concat(statement.Get("Action").AsList(), statement.Get("NotAction").AsList()) {
		if text, ok := plainText(action); ok && text != "*" && strings.Count(text, ":") != 1 {
			problems = append(problems, words.PolicyAction.With(show(action)))
		}
	}
	return problems
}

// trustPolicy is the one kind of IAM's policies whose Effect may be in any case, as that of S3's policies may.
const trustPolicy = "AssumeRolePolicyDocument"

// withUsualEffects spells each Effect as Allow or Deny, so that nothing else has to know about other cases.
func withUsualEffects(doc value.Value) value.Value {
	respell := func(statement value.Value) value.Value {
		text, _ := plainText(statement.Get("Effect"))
		if usual := misspelled([]string{"Allow", "Deny"}, text); usual != "" {
			return value.OfMap(statement.Fields().With("Effect", value.Of(usual)))
		}
		return statement
	}
	statements := doc.Get("Statement")
	if doc.Sensitive() || statements.Sensitive() || !statements.IsSet() {
		return doc
	}
	if statements.Kind() != value.List {
		return value.OfMap(doc.Fields().With("Statement", respell(statements)))
	}
	var respelled []value.Value
	for _, statement := range statements.Items() {
		respelled = append(respelled, respell(statement))
	}
	return value.OfMap(doc.Fields().With("Statement", value.ListOf(respelled...)))
}

// plainText returns a text that is known and is no secret.
func plainText(v value.Value) (string, bool) {
	text, ok := v.Str()
	return text, ok && !v.HasReference()
}

func strayMembers(object value.Value, known []string) (problems []words.Message) {
	for _, name := range object.Fields().Keys() {
		if !slices.Contains(known, name) {
			problems = append(problems, words.PolicyMember.With(quote(name), strings.Join(known, ", ")))
		}
	}
	return problems
}

func notOneOf(object value.Value, member string, allowed ...string) []words.Message {
	if text, ok := plainText(object.Get(member)); ok && !slices.Contains(allowed, text) {
		return []words.Message{words.PolicyValue.With(member, quote(text), strings.Join(allowed, " or "))}
	}
	return nil
}

// distinctSids refuses two statements with one Sid, as IAM and SNS do. S3 and ECR take them.
func (e *evaluation) distinctSids(f *resource.Field, r result, doc value.Value) {
	seen := map[string]bool{}
	for _, st := range doc.Get("Statement").Items() {
		sid := st.Get("Sid")
		if sid.Kind() != value.String || sid.Reveal() == "" {
			continue
		}
		if seen[sid.Reveal()] {
			e.fail(r.at, words.HintRenameOne, words.StatementsAlike.With(f.Name, show(sid)))
		}
		seen[sid.Reveal()] = true
	}
}
