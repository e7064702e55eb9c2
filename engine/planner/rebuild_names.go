package planner

import (
	"context"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// This file helps "state rebuild" find an object whose name the template does not give. For example, a role was
// imported from CloudFormation, which had named it shop-ApiRole-1A2B3C. The inventory, AWS's listing of the account's
// resources, shows roles without their tags. So each role whose name resembles the stack and the logical ID is read,
// and only its tags prove a match (S59).

// cfnNameKept is how many characters of the stack name and of the logical ID always remain in a role name that
// CloudFormation truncated.
const cfnNameKept = 16

// findUnderOtherNames searches the inventory for a resource whose name CloudFormation generated, or that came from the
// lost AWS::StackId or a custom resource.
//
// A moved resource is named after its former address, so the last resort is to read every name that looks generated.
func (su *surveyor) findUnderOtherNames(ctx context.Context, s *decide.Subject) error {
	if err := su.findAmong(ctx, s, resembles); err != nil || !s.Generated {
		return err
	}
	return su.findAmong(ctx, s, mayBeGenerated)
}

// findAmong reads each inventory object for whose name likely returns true, and stores those with s's ownership tags in
// s.Look. It does nothing if s's object was already found, or an earlier read failed.
func (su *surveyor) findAmong(ctx context.Context, s *decide.Subject, likely func(*decide.Subject, string) bool) error {
	schema := s.Provider.Schema()
	param := nameParam(schema)
	if su.search.inventory == nil || param == "" || !isMissing(s) {
		return nil
	}
	listed, failure := su.search.inventory(schema.Type)
	matches := nameMatches{failure: failure}
	for _, name := range namesIn(s, listed, likely) {
		// su.tagged has the logical ID in the tags of each object that was read, so no other resource reads that object again.
		object := schema.Type + " " + name
		if id, wasRead := su.tagged.Load(object); wasRead && id != resource.TagValueOf(s.ID) {
			continue
		}
		at, err := decide.Observe(ctx, s.AsNamed(param, name))
		if err != nil {
			return err
		}
		if obs := at.Look.Object(); obs != nil && obs.Owner != nil {
			su.tagged.Store(object, obs.Owner[resource.TagResource])
		}
		matches.add(s, at.Look)
	}
	s.Look = matches.applyTo(s.Look)
	return nil
}

// isMissing reports whether the reads so far have succeeded, and have found no object with the subject's tags.
func isMissing(s *decide.Subject) bool {
	isFoundAtKey := s.Look.Obs != nil && s.OwnTags(s.Look.Obs.Owner)
	return s.Look.Err == nil && len(s.Look.Ours) == 0 && !isFoundAtKey
}

// nameMatches collects the reads of the guessed names of one resource.
type nameMatches struct {
	ours    []resource.Candidate // the objects that have the resource's tags
	last    decide.Look          // the read of the last of those
	failure error                // the last reason why an object may have been missed
}

func (m *nameMatches) add(s *decide.Subject, look decide.Look) {
	if look.Err != nil && !resource.Is(look.Err, resource.Rejected) { // A guessed name may be invalid.
		m.failure = look.Err
	}
	obs := look.Object()
	if obs == nil {
		return
	}
	if obs.Owner == nil {
		m.failure = words.OwnerUnreadable.With()
	}
	isNew := !slices.ContainsFunc(decide.KeysOf(m.ours), obs.Key.Equal)
	if s.OwnTags(obs.Owner) && isNew {
		m.ours = append(m.ours, resource.Candidate{Observation: *obs, ByTags: true})
		m.last = look
	}
}

// applyTo returns the read that has found nothing, updated with the matches.
func (m *nameMatches) applyTo(look decide.Look) decide.Look {
	if len(m.ours) > 0 {
		look = m.last
		look.Ours = m.ours
	}
	if len(m.ours) == 1 && look.Obs != nil { // A single match is treated as a direct read by name.
		look.Ours = nil
	}
	look.Err = m.failure
	return look
}

// nameParam returns the param that holds the name of a taggable type, or "".
func nameParam(schema *resource.Schema) string {
	switch {
	case !schema.HasTags():
		return ""
	case schema.Name != nil:
		return schema.Name.Param
	case len(schema.Key) == 1 && schema.Param(schema.Key[0]) != nil:
		return schema.Key[0]
	}
	return ""
}

// namesIn guesses the subject's name from ARNs. Roles are listed without tags, so only those with a likely name are read.
func namesIn(s *decide.Subject, listed []resource.Listed, likely func(s *decide.Subject, lowerName string) bool) (names []string) {
	for _, l := range listed {
		fields := strings.SplitN(strings.TrimSuffix(l.ARN, ":*"), ":", 6)
		tail := fields[len(fields)-1] // NAME, KIND:NAME, KIND/NAME or KIND/PATH/NAME
		switch {
		case l.Resource == resource.TagValueOf(s.ID):
			name := tail[strings.IndexAny(tail, ":/")+1:]
			names = append(names, name, lastPart(tail))
			// The ARN of a parameter drops its name's first slash, which only a name of several levels needs.
			if strings.HasPrefix(tail, "parameter/") && strings.Contains(name, "/") {
				names = append(names, "/"+name)
			}
		case l.Resource == "" && likely(s, strings.ToLower(lastPart(tail))):
			names = append(names, lastPart(tail))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// resembles reports whether a lowercase name starts with the truncated stack name and contains the truncated logical
// ID.
func resembles(s *decide.Subject, name string) bool {
	start := func(text string) string { return strings.ToLower(text[:min(len(text), cfnNameKept)]) }
	return strings.HasPrefix(name, start(s.Stack.Name)) && strings.Contains(name, start(path.Base(s.ID)))
}

// generatedEnd matches the random part of a name that Reclaim has generated.
var generatedEnd = regexp.MustCompile(fmt.Sprintf(`-[0-9a-f]{%d}$`, decide.NameDigits))

// mayBeGenerated reports whether a name looks generated: it ends with Reclaim's random suffix, or starts with the stack
// name, as CloudFormation's generated names do.
func mayBeGenerated(s *decide.Subject, name string) bool {
	return generatedEnd.MatchString(name) || strings.HasPrefix(name, strings.ToLower(s.Stack.Name)+"-")
}

// namedByCloudFormation reports whether a name has CloudFormation's form STACK-ID-RANDOM. It is stricter than
// resembles, so that a plan of "shop" does not read the roles of "shop-test".
func namedByCloudFormation(s *decide.Subject, name string) bool {
	parts := strings.Split(name, "-")
	if len(parts) < 3 || !resembles(s, name) {
		return false
	}
	stack := strings.Join(parts[:len(parts)-2], "-")
	id := parts[len(parts)-2]
	nested := strings.Contains(s.ID, "/") // Then its stack's name has a random part too.
	return strings.HasPrefix(strings.ToLower(path.Base(s.ID)), id) && (nested || strings.HasPrefix(strings.ToLower(s.Stack.Name), stack))
}
