package params

import (
	"errors"
	"maps"
	"regexp"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
)

// The forms below are those of sam's --parameter-overrides and --tags. The source is samcli/cli/types.py in aws/aws-sam-cli.
const (
	quotedText = `"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'`
	pairKey    = `(` + quotedText + `|[^\s="']+)`
	pairValue  = `(` + quotedText + `|(?:\\.|[^\s"\\])*)`
)

var (
	pairForms = []func() *regexp.Regexp{
		lazy.Regexp(`^ParameterKey=([^\s,]+),ParameterValue=` + pairValue + `(?:\s+|$)`),
		lazy.Regexp(`^Key=([^\s,]+),Value=` + pairValue + `(?:\s+|$)`),
		lazy.Regexp(`^` + pairKey + `=` + pairValue + `(?:\s+|$)`),
	}
	unescape = strings.NewReplacer(`\ `, " ", `\"`, `"`, `\'`, "'")
)

// Pairs reads assignments that spaces separate, such as: Stage=prod Title="Our shop". ok is false if the text has anything else.
// A text with only one equals sign is one pair, whose value needs no quotes.
func Pairs(text string) (pairs map[string]string, ok bool) {
	pairs = map[string]string{}
	text = strings.TrimSpace(text)
	if key, v, _ := strings.Cut(text, "="); strings.Count(text, "=") == 1 {
		pairs[unquote(key)] = unquote(v)
		return pairs, key != ""
	}
	for text != "" {
		match := firstPair(text)
		if match == nil {
			return nil, false
		}
		pairs[unquote(match[1])] = unquote(match[2])
		text = text[len(match[0]):]
	}
	return pairs, true
}

// Assignments reads a setting that has names and values: a text for Pairs, a map, or a list of those.
// An item of a list may also be one pair in the form of AWS's APIs. No error quotes a value.
func Assignments(v value.Value) (map[string]string, error) {
	all := map[string]string{}
	for _, item := range v.AsList() {
		found, err := assignmentsOf(item, v.Kind() == value.List)
		if err != nil {
			return nil, err
		}
		maps.Copy(all, found)
	}
	return all, nil
}

func assignmentsOf(item value.Value, inList bool) (map[string]string, error) {
	set := parsed{}
	key, hasKey := item.Get("Key").Str()
	switch {
	case item.Get("ParameterKey").IsSet():
		return set, set.addItem(1, item)
	case inList && hasKey && item.Get("Value").IsSet():
		return set, set.add(key, item.Get("Value"))
	case item.Kind() == value.Object:
		return set, takeParameters(set, nil, item)
	}
	text, _ := item.Str()
	found, ok := Pairs(text)
	if !ok || item.Kind() != value.String {
		return nil, errors.New(`expected "NAME=VALUE NAME=VALUE", names with their values, or a list of those`)
	}
	return found, nil
}

func firstPair(text string) []string {
	for _, form := range pairForms {
		if match := form().FindStringSubmatch(text); match != nil {
			return match
		}
	}
	return nil
}

func unquote(text string) string {
	if whollyQuoted().MatchString(text) {
		text = text[1 : len(text)-1]
	}
	return unescape.Replace(text)
}
