package project

import (
	"regexp"

	"reclaim/engine/input/template"
	"reclaim/engine/support/lazy"
)

// A file with errors has no settings. A command that needs only one setting can still continue if the file's text
// cannot contain that setting. That way, a typo does not prevent a status, a destroy or a repair.

var (
	storeText        = lazy.Regexp(`(?i)\bstore["']?\s*:|(s3|file)://`)
	guardText        = lazy.Regexp(`(?i)\bprotect|\bnever\b`)
	credentialsText  = lazy.Regexp(`(?i)\b(role|profile)["']?\s*:\s*[^\s\[]`) // a list belongs to a resource named Role
	pathsText        = lazy.Regexp(`(?i)\b(ignore|omit)\b`)
	allOrNothingText = lazy.Regexp(allOrNothingKey)
)

// MayNameStore reports whether a file with errors could be meant to name a store.
func (f File) MayNameStore() bool { return f.mayContain(storeText()) }

// MayForbidRemoval reports whether a file with errors could be meant to have protect: or never:.
func (f File) MayForbidRemoval() bool { return f.mayContain(guardText()) }

// MayChooseCredentials reports whether a file with errors could be meant to have role: or profile:.
func (f File) MayChooseCredentials() bool { return f.mayContain(credentialsText()) }

// MayLimitWrites reports whether a file with errors could be meant to have ignore: or omit:.
func (f File) MayLimitWrites() bool { return f.mayContain(pathsText()) }

// MayBeAllOrNothing reports whether a file with errors could be meant to have all-or-nothing:.
func (f File) MayBeAllOrNothing() bool { return f.mayContain(allOrNothingText()) }

// mayContain reports whether the file's text matches, or was not read completely.
func (f File) mayContain(text *regexp.Regexp) bool {
	wasRead := f.source != nil && len(f.source) <= maxBytes
	return !wasRead || text.Match(template.AsUTF8(f.source))
}
