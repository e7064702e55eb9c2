package recovery

import (
	"context"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"reclaim/engine/model/resource"
)

// typedKey returns the key of the resource that the user means by an ID. The aws CLI often prints an ID in another form than
// the type's key has, so typedKey reads each possible form and takes the first that exists. If none exists, it returns the
// first form, and the search then reports that nothing is there.
func (s *searcher) typedKey(ctx context.Context, typed string) (resource.Key, error) {
	keys, err := possibleKeys(s.e.Schema, s.place(), s.Scope, s.Cloud.Machine(), typed)
	if err != nil {
		return nil, err
	}
	if len(keys) == 1 {
		return keys[0], nil
	}
	exists := func(key resource.Key) bool { return len(s.Read(ctx, key).Found) > 0 }
	return keys[max(slices.IndexFunc(keys, exists), 0)], nil
}

// possibleKeys returns the keys that a typed ID can stand for, the most literal first. known has the parts of the key that the
// create request named. For example, the key of a route is "ApiId|RouteId", but the aws CLI prints the RouteId alone.
func possibleKeys(schema *resource.Schema, known resource.Key, scope resource.Scope, machine, typed string) ([]resource.Key, error) {
	if !schema.Local {
		typed = strings.Trim(typed, "\"', \t") // as copied from JSON output
	}
	var keys []resource.Key
	literal, err := schema.ParsePhysical(typed, machine)
	if err == nil {
		keys = append(keys, literal)
	}
	part := identifyingPart(schema, known)
	for _, id := range spellings(typed, scope, known[part] == "") {
		if part == "" || id == "" || strings.Contains(id, "|") {
			continue
		}
		key := resource.Key{}
		for _, name := range schema.Key {
			key[name] = known[name]
		}
		key[part] = id
		if !slices.ContainsFunc(keys, key.Equal) {
			keys = append(keys, key)
		}
	}
	if len(keys) == 0 {
		return nil, err
	}
	return keys, nil
}

// identifyingPart returns the part of a key that an ID without "|" stands for: the only unknown part, or else the last part.
// It returns "" if such an ID is not enough.
func identifyingPart(schema *resource.Schema, known resource.Key) string {
	unknown := slices.DeleteFunc(slices.Clone(schema.Key), func(name string) bool { return known[name] != "" })
	switch {
	case schema.Local, len(schema.AnyOf) > 0, len(schema.Key) == 0, len(unknown) > 1:
		return ""
	case len(unknown) == 1:
		return unknown[0]
	}
	return schema.Key[len(schema.Key)-1]
}

// spellings returns a typed ID, followed by the shorter IDs that it contains: the name or ID in an ARN of this scope, or the
// end of a path such as "/hostedzone/Z123". Only an ID that AWS assigns is taken from a path, because a name may contain slashes.
func spellings(typed string, scope resource.Scope, isAssigned bool) []string {
	lastStep := func(path string) string { return path[strings.LastIndexAny(path, "/:")+1:] }
	parsed, err := arn.Parse(typed)
	if err != nil {
		if isAssigned && strings.HasPrefix(typed, "/") {
			return []string{typed, lastStep(typed)}
		}
		return []string{typed}
	}
	inOtherRegion := parsed.Region != "" && parsed.Region != scope.Region
	inOtherAccount := parsed.AccountID != "" && parsed.AccountID != scope.Account
	if inOtherRegion || inOtherAccount {
		return []string{typed}
	}
	path := strings.TrimSuffix(parsed.Resource, ":*") // The ARN of a log group ends so.
	withoutKind := path[strings.IndexAny(path, "/:")+1:]
	return []string{typed, withoutKind, lastStep(path)}
}
