package template

import (
	"regexp"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// forgottenSub returns the hint for a refused text that has a variable but no Fn::Sub, or "".
func forgottenSub(n *node) string {
	if n.op == opLiteral && !n.secret && strings.Contains(n.text, "${") {
		return words.HintSub
	}
	return ""
}

// refForARN reports a Ref that stands where the field wants the resource's ARN. Before the resource exists, only its type can tell.
func (e *evaluation) refForARN(f *resource.Field, r result) bool {
	if r.at.op != opRef || !strings.Contains(f.Pattern, "arn:") || e.byID[r.at.text] == nil {
		return false
	}
	s := e.schemas[e.byID[r.at.text].typ]
	if s == nil || strings.HasPrefix(r.v.Reveal(), "arn:") || r.v.Kind() == value.Unknown && !(refIsNoARN(s) && needsARN(f)) {
		return false
	}
	_, kind := cutType(s.Type)
	for _, attr := range []string{"Arn", kind + "Arn"} {
		if s.HasOutput(attr) && attr != s.Ref {
			e.fail(r.at, words.HintGetAtt.With(r.at.text, attr).String(), words.RefIsNoARN.With(r.at.name(), r.at.text, s.Ref))
			return true
		}
	}
	return false
}

// refIsNoARN reports whether Ref surely gives a name or a URL. Other identifiers may be ARNs.
func refIsNoARN(s *resource.Schema) bool {
	return s.Name != nil && s.Name.Param == s.Ref || strings.HasSuffix(s.Ref, "Url")
}

// needsARN reports whether the field's pattern is checked and takes nothing but ARNs.
func needsARN(f *resource.Field) bool {
	re, err := regexp.Compile(strings.TrimPrefix(f.Pattern, "^"))
	if err != nil {
		return false
	}
	prefix, _ := re.LiteralPrefix()
	return strings.HasPrefix(prefix, "arn:")
}
