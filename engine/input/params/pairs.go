package params

import (
	"regexp"
	"strings"
)

// The forms below are those of sam's --parameter-overrides and --tags. The source is samcli/cli/types.py in aws/aws-sam-cli.
const (
	quotedText = `"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'`
	pairKey    = `(` + quotedText + `|[^\s="']+)`
	pairValue  = `(` + quotedText + `|(?:\\.|[^\s"\\])*)`
)

var (
	pairForms = []*regexp.Regexp{
		regexp.MustCompile(`^ParameterKey=([^\s,]+),ParameterValue=` + pairValue + `(?:\s+|$)`),
		regexp.MustCompile(`^Key=([^\s,]+),Value=` + pairValue + `(?:\s+|$)`),
		regexp.MustCompile(`^` + pairKey + `=` + pairValue + `(?:\s+|$)`),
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

func firstPair(text string) []string {
	for _, form := range pairForms {
		if match := form.FindStringSubmatch(text); match != nil {
			return match
		}
	}
	return nil
}

func unquote(text string) string {
	if isQuoted(text) {
		text = text[1 : len(text)-1]
	}
	return unescape.Replace(text)
}
