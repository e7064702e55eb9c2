package names

import (
	"slices"
	"strings"
	"unicode"

	"reclaim/engine/support/lazy"
)

// A Rename gives a construct another path within its stack. That changes the paths of two kinds of resources:
//
//   - those below the construct: Report/ServiceRole becomes Daily/ServiceRole;
//   - those that the CDK names after the construct's unique ID, wherever they are:
//     Nightly/AllowEventRuleJobsReportDEBBE8AD becomes Nightly/AllowEventRuleJobsDaily29868B1F.
type Rename struct {
	From, To     string
	fromID, toID string // as the paths appear in a unique ID
}

// NewRename returns the rename of the construct at one path to another path.
func NewRename(from, to string) Rename {
	return Rename{From: from, To: to, fromID: AsID(from), toID: AsID(to)}
}

// Outer returns the rename of the enclosing construct, if the construct has kept its own name: if Jobs/Report becomes
// Batch/Report, Jobs may have become Batch.
func (r Rename) Outer() (_ Rename, ok bool) {
	from, to := Parent(r.From), Parent(r.To)
	if from == "" || to == "" || r.From[len(from):] != r.To[len(to):] {
		return Rename{}, false
	}
	return NewRename(from, to), true
}

// Apply returns the Stem of each path that a resource may have after the rename, or nil if its path cannot change.
// There may be two, because a unique ID can contain the construct's name by chance: the function Scan may have the
// child SqsEventSource:DataScans58D14A8C.
func (r Rename) Apply(path string) (stems []string) {
	if r.From == r.To {
		return nil
	}
	var construct string
	if Within(path, r.From) {
		construct = r.To
		path = path[len(r.From):]
		stems = append(stems, Stem(construct+path))
	}
	if i := uniqueIDIndex(path, r.fromID); i >= 0 {
		stems = append(stems, Stem(construct+path[:i]+r.toID+path[i+len(r.fromID):]))
	}
	return stems
}

// Maps reports whether the rename can turn one path into the other.
func (r Rename) Maps(oldPath, newPath string) bool {
	stems := r.Apply(oldPath)
	return len(stems) > 0 && slices.Contains(stems, Stem(newPath))
}

// uniqueIDHash matches the hash that ends a unique ID. A rename changes that hash too.
var uniqueIDHash = lazy.Regexp(`[0-9A-F]{8}\b`)

// Stem returns a path without the hashes of the unique IDs in it.
func Stem(path string) string { return uniqueIDHash().ReplaceAllString(path, "") }

// Within reports whether a path is that of a construct, or lies below that construct.
func Within(path, construct string) bool {
	rest, found := strings.CutPrefix(path, construct)
	return found && (rest == "" || rest[0] == '/')
}

// Parent returns the path of the construct that contains a path. It is "" at the top of a stack.
func Parent(path string) string { return path[:max(strings.LastIndex(path, "/"), 0)] }

// AsID returns a path as the CDK spells it in a logical ID or a unique ID: with only its letters and digits.
func AsID(path string) string {
	return strings.Map(func(r rune) rune {
		if r <= unicode.MaxASCII && (unicode.IsLetter(r) || unicode.IsDigit(r)) {
			return r
		}
		return -1
	}, path)
}

// IsNamedAfter reports whether a path contains the unique ID of a construct.
func IsNamedAfter(path, construct string) bool { return uniqueIDIndex(path, AsID(construct)) >= 0 }

// uniqueIDIndex returns where a path has a construct's ID as a part of a unique ID, or -1. The unique ID may be that of
// a child, so other letters may come before the hash.
func uniqueIDIndex(path, id string) int {
	i := strings.LastIndex(path, id)
	if i < 0 || id == "" {
		return -1
	}
	restOfLevel, _, _ := strings.Cut(path[i+len(id):], "/")
	if !uniqueIDHash().MatchString(restOfLevel) {
		return -1
	}
	return i
}
