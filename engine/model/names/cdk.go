package names

import (
	"crypto/md5"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// This file has what is known about the CDK's logical IDs. The source is makeUniqueId in aws-cdk-lib, core/lib/private/uniqueid.ts.

// hashLength is the number of hex digits that end a generated logical ID.
const hashLength = 8

// The CDK leaves these two construct IDs out of a logical ID. Only the first is also left out of its hash.
const (
	defaultChild  = "Default"
	resourceChild = "Resource"
)

// hasGeneratedID reports whether some hash has a letter. Digits alone may be a date, as in Backup20240101.
func (t *index) hasGeneratedID() bool {
	return slices.ContainsFunc(t.ids, func(id string) bool {
		_, hash := cutHash(id[strings.LastIndex(id, "/")+1:])
		return strings.ContainsAny(hash, "ABCDEF")
	})
}

// cutHash splits a logical ID before its hash. Deployments and function versions have a longer hash of their content behind that.
func cutHash(id string) (rest, hash string) {
	const contentHashLength = 32
	rest = id
	if endsIn(rest, contentHashLength, "0123456789abcdef") {
		rest = rest[:len(rest)-contentHashLength]
	}
	if !endsIn(rest, hashLength, "0123456789ABCDEF") {
		return id, ""
	}
	return rest[:len(rest)-hashLength], rest[len(rest)-hashLength:]
}

// endsIn reports whether a text has more than n characters, and the last n are among digits.
func endsIn(text string, n int, digits string) bool {
	return len(text) > n && strings.Trim(text[len(text)-n:], digits) == ""
}

// withoutHashes shortens a logical ID, and those of the nested stacks before it.
func withoutHashes(id string) string {
	levels := strings.Split(id, "/")
	for i, level := range levels {
		level, _ = cutHash(level)
		// A nested stack called Data is the resource Data.NestedStack/Data.NestedStackResource.
		if stack, _, _ := strings.Cut(level, "NestedStack"); stack != "" && level == stack+"NestedStack"+stack+"NestedStackResource" {
			level = stack
		}
		levels[i] = level
	}
	return strings.Join(levels, "/")
}

// Former names a resource by the logical ID that it had before the one it has now. Its path of that time is not known.
func Former(was, is string) string {
	return New(maps.All(map[string]string{was: "", is: ""})).Of(was)
}

// stackPaths returns the stack's own path in its app, with a final slash. Records may show several, if the stack has moved.
// A stack in a stage has more than one level, and a template does not say how many. But a logical ID's hash covers just the rest.
func (t *index) stackPaths() []string {
	var stacks []string
	for _, id := range t.ids {
		construct := t.byID[id].construct
		nested := strings.Contains(id, "/") // its hash begins at the nested stack
		if construct == "" || nested || stackOf(construct, stacks) != "" {
			continue
		}
		if stack := stackByHash(id, construct); stack != "" {
			stacks = append(stacks, stack)
		}
	}
	return stacks
}

// stackByHash returns the start of a construct path that had no part in the logical ID, or "" if the ID was not made from the path.
func stackByHash(id, construct string) string {
	_, hash := cutHash(id)
	levels := strings.Split(construct, "/")
	for depth := 1; depth < len(levels); depth++ {
		// A resource directly in the stack has no hash.
		if own := levels[depth:]; slices.Equal(own, []string{id}) || hashOf(own) == hash {
			return strings.Join(levels[:depth], "/") + "/"
		}
	}
	return ""
}

// hashOf returns the hash in the logical ID of a path within a stack.
func hashOf(levels []string) string {
	levels = slices.DeleteFunc(slices.Clone(levels), func(level string) bool { return level == defaultChild })
	sum := md5.Sum([]byte(strings.Join(levels, "/")))
	return fmt.Sprintf("%X", sum[:hashLength/2])
}

// madeFrom reports whether the CDK has made a logical ID from a name. That finds a resource whose path is not stored.
func madeFrom(id, name string) bool {
	if stack, ownID, isNested := strings.CutLast(id, "/"); isNested {
		inner, within := strings.CutPrefix(name, withoutHashes(stack)+"/")
		return within && madeFrom(ownID, inner)
	}
	_, hash := cutHash(id)
	levels := strings.Split(name, "/")
	return hash != "" && (hashOf(levels) == hash || hashOf(append(levels, resourceChild)) == hash)
}

func stackOf(construct string, stacks []string) string {
	for _, stack := range stacks {
		if strings.HasPrefix(construct, stack) {
			return stack
		}
	}
	return ""
}

// withinStack returns a construct path without its stack, and without the last levels that the CDK's library has added.
func withinStack(construct string, stacks []string) string {
	stack := stackOf(construct, stacks)
	if stack == "" {
		stack = construct[:strings.Index(construct, "/")+1]
	}
	path := strings.TrimPrefix(construct, stack)
	path = strings.TrimSuffix(path, "/"+defaultChild)
	path = strings.TrimSuffix(path, "/"+resourceChild)
	if path == "" {
		return construct
	}
	return path
}
