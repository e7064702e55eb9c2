package template

import (
	"cmp"
	"strconv"
	"strings"

	"reclaim/engine/support/lazy"
)

// decimalNumber matches a sign, the whole part without its leading zeros, the fraction and the exponent.
var decimalNumber = lazy.Regexp(`^(?:\+|(-))?0*([0-9]*)(?:\.([0-9]*))?([eE][+-]?[0-9]+)?$`)

// asJSONNumber returns a decimal number in JSON's grammar, or "" if text is no such number. CloudFormation also takes
// " 30 ", "+5", "08" and ".5", which give 30, 5, 8 and 0.5.
func asJSONNumber(text string) string {
	text = trimmed(text)
	parts := decimalNumber().FindStringSubmatch(text)
	if parts == nil {
		return ""
	}
	sign, whole, fraction, exponent := parts[1], parts[2], parts[3], parts[4]
	if !strings.ContainsAny(strings.TrimSuffix(text, exponent), "0123456789") {
		return ""
	}
	return sign + strings.TrimSuffix(cmp.Or(whole, "0")+"."+fraction, ".") + exponent
}

// mayBeOctal reports whether a literal is another number in YAML 1.1 than it seems: 014 without quotes is 12 there.
func (n *node) mayBeOctal() bool {
	octal, err := strconv.ParseInt(n.text, 8, 64)
	hasLeadingZero := strings.HasPrefix(strings.TrimLeft(n.text, "+-"), "0")
	return n.op == opLiteral && n.unquoted && hasLeadingZero && err == nil && max(octal, -octal) > 7
}
