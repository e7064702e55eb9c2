package redact

import (
	"regexp"
	"strings"

	"reclaim/engine/support/command"
	"reclaim/engine/support/lazy"
)

var (
	// passwordForms each capture the password in one form of connection string.
	passwordForms = []func() *regexp.Regexp{
		// A URL has ://USER:PASSWORD@. Generated passwords often have an unescaped slash.
		lazy.Regexp(`://[^\s:/"]*:(@*\S*?)@`),
		// PostgreSQL separates its options with spaces, and Redis clients with commas. An == is a comparison in code.
		lazy.Regexp(`(?i)(?:^|[\s,"'])(?:password|pwd)=([^\s;=][^\s,;]*)`),
		// .NET allows spaces around a name.
		lazy.Regexp(`(?i); *(?:password|pwd) *= *([^\s;=][^\s,;]*)`),
		// Go's driver for MySQL has USER:PASSWORD@tcp(HOST).
		lazy.Regexp(`:([^\s:]+:*)@(?:tcp|unix)\(`),
		// Oracle's JDBC driver has jdbc:oracle:thin:USER/PASSWORD@HOST.
		lazy.Regexp(`:thin:[^\s/@]+/(@*\S*?)@`),
	}
	// urlOption captures the name and the value of an option in a URL's query, or in an ODBC or JDBC string.
	urlOption = lazy.Regexp(`[?&;]([\w.-]+)=([^&;\s][^?&;\s]*)`)
	// dynamicReference also matches the start of a reference whose remainder is not known yet.
	dynamicReference = lazy.Regexp(`\{\{resolve:[^{}]*(?:\}\}|$)`)
)

// hasPassword reports whether a text contains a connection string with a password. Such a text is never public, even if
// a template has it, because a CDK app may have read it from a file that the repository lacks, such as .env.
func hasPassword(text string) bool {
	if !strings.ContainsAny(text, "@=") { // This saves the searches for most texts.
		return false
	}
	text = dynamicReference().ReplaceAllLiteralString(text, standIn)
	for _, form := range passwordForms {
		for _, found := range form().FindAllStringSubmatch(text, -1) {
			if isLiteral(found[1]) {
				return true
			}
		}
	}
	for _, found := range urlOption().FindAllStringSubmatch(text, -1) {
		namesSecret := command.SuggestsSecret(found[1]) || strings.EqualFold(found[1], "pwd")
		if namesSecret && isLiteral(found[2]) {
			return true
		}
	}
	return false
}

// isLiteral reports whether a password has text of its own, apart from references, private parameters and quotes.
func isLiteral(password string) bool {
	return strings.Trim(strings.ReplaceAll(password, standIn, ""), `"'{}`) != ""
}
