// Package words defines the messages that Reclaim prints.
//
// The engine reports a [Message], which is a [Code] with its arguments. Programs and tests match the code. People read
// [Message.String], or [Message.Row] in a list. To add a message, define a code in the file for its topic and call its With
// method. [Banned] lists the terms that no message may use.
//
// Codes are stored in plans and matched by scripts, so a code must never change its value or the order of its arguments.
// A code's sentence may change, but see earlier_releases.go for the sentences that plans store. Start at message.go.
package words

import (
	"fmt"
	"slices"
	"strings"
)

// Plural is "1 resource", "2 resources", "0 resources".
func Plural(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}

// Count is Plural for a noun that takes an s.
func Count(n int, noun string) string { return Plural(n, noun, noun+"s") }

// Join joins the parts that are not empty.
func Join(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(parts), func(s string) bool { return s == "" }), separator)
}

// Short is the part of a fingerprint that people see.
func Short(fingerprint string) string { return fingerprint[:min(len(fingerprint), 12)] }

// Some lists at most limit names and counts the rest: "a, b and 3 more".
func Some[S ~string](names []S, limit int) string {
	var shown []string
	for _, name := range names[:min(len(names), limit)] {
		shown = append(shown, string(name))
	}
	if len(names) > limit {
		return fmt.Sprintf("%s and %d more", strings.Join(shown, ", "), len(names)-limit)
	}
	return strings.Join(shown, ", ")
}

// All says that a type's data is meant as a whole: "all items", but "the key".
func All(data string) string {
	switch first, _, _ := strings.Cut(data, " "); first {
	case "the", "its", "a", "what", "whatever", "any", "everything":
		return data
	}
	return "all " + data
}
