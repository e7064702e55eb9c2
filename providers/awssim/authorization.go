package awssim

import (
	"slices"
	"strings"
)

// credentialScope is the part of a Signature Version 4 header that routes a request.
type credentialScope struct{ key, region, service string }

// parseAuthorization checks the form of an Authorization header, but not its signature. A regular expression would take
// a sixth of the time of an average request.
func parseAuthorization(header string) (credentialScope, bool) {
	parts := strings.Split(header, ",")
	if len(parts) != 3 {
		return credentialScope{}, false
	}
	scope := strings.Split(wordAfter(parts[0], "AWS4-HMAC-SHA256 Credential="), "/")
	if len(scope) != 5 || slices.Contains(scope, "") || scope[4] != "aws4_request" {
		return credentialScope{}, false
	}
	hasDate := len(scope[1]) == len("YYYYMMDD") && consistsOf(scope[1], "0123456789")
	hasHeaders := wordAfter(parts[1], "SignedHeaders=") != ""
	hasSignature := consistsOf(wordAfter(parts[2], "Signature="), "0123456789abcdef")
	return credentialScope{key: scope[0], region: scope[2], service: scope[3]}, hasDate && hasHeaders && hasSignature
}

// wordAfter returns the rest of a header's part, or "" if the part lacks the prefix or the rest contains white space.
func wordAfter(part, prefix string) string {
	word, found := strings.CutPrefix(strings.TrimPrefix(part, " "), prefix)
	if !found || strings.ContainsAny(word, " \t") {
		return ""
	}
	return word
}

func consistsOf(text, characters string) bool {
	return text != "" && strings.Trim(text, characters) == ""
}
