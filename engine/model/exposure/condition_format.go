package exposure

import (
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/support/lists"
)

// Plans store a statement's conditions as one string, such as "StringLike a:sub = x or y and Bool b = true". Only this
// file knows that format. A part that contains a separator is quoted, so that a value cannot pass for another condition.

// A Condition holds if a request's key matches one of some values.
type Condition struct {
	// Test is the operator and the key, such as "ArnLike aws:SourceArn". A property of a Grant has no operator.
	Test string
	// Values is nil if the condition is not known yet. Test then stands for all of it.
	Values []string
}

const (
	and    = " and "
	or     = " or "
	equals = " = "
)

// operatorAndKey returns the parts of the test, in lower case.
func (c Condition) operatorAndKey() (operator, key string) {
	operator, key, hasOperator := strings.Cut(strings.ToLower(c.Test), " ")
	if !hasOperator {
		return "", operator
	}
	return operator, key
}

func (c Condition) equal(o Condition) bool {
	return c.Test == o.Test && slices.Equal(c.Values, o.Values)
}

func (c Condition) String() string {
	if c.Values == nil {
		return quoted(c.Test)
	}
	return quoted(c.Test) + equals + strings.Join(lists.Map(c.Values, quoted), or)
}

// quoted puts quotes around a part that could be misread.
func quoted(part string) string {
	_, separator, _ := cutAtSeparator(" " + part + " ")
	if separator != "" || strings.HasPrefix(part, `"`) {
		return strconv.Quote(part)
	}
	return part
}

// FormatConditions returns the value of Change.Condition for conditions that must all hold.
func FormatConditions(conditions []Condition) string {
	return strings.Join(lists.Map(conditions, Condition.String), and)
}

// Conditions returns the change's conditions. It is the inverse of FormatConditions.
func (c Change) Conditions() (conditions []Condition) {
	if c.Condition == "" {
		return nil
	}
	for separator, rest := and, c.Condition; separator != ""; {
		startsCondition := separator == and
		var part string
		part, separator, rest = cutPart(rest)
		if startsCondition {
			conditions = append(conditions, Condition{Test: part})
			continue
		}
		last := &conditions[len(conditions)-1]
		last.Values = append(last.Values, part)
	}
	return conditions
}

// cutPart returns the first test or value of a text, the separator after it, and the rest.
func cutPart(text string) (part, separator, rest string) {
	inQuotes, err := strconv.QuotedPrefix(text)
	if err != nil || text[0] != '"' {
		return cutAtSeparator(text)
	}
	part, err = strconv.Unquote(inQuotes)
	gap, separator, rest := cutAtSeparator(text[len(inQuotes):])
	if err != nil || gap != "" { // Plans before version 0.5 quote nothing, so these quotes belong to the part.
		return cutAtSeparator(text)
	}
	return part, separator, rest
}

// cutAtSeparator splits a text at its first separator, which is "" if there is none.
func cutAtSeparator(text string) (before, separator, after string) {
	before = text
	for _, candidate := range []string{and, or, equals} {
		head, tail, found := strings.Cut(text, candidate)
		if found && len(head) < len(before) {
			before = head
			separator = candidate
			after = tail
		}
	}
	return before, separator, after
}
