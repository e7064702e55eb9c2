package assembly

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"

	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// libraryDummies has a pattern for the dummy values of aws-cdk-lib, by provider. A manifest never declares the dummy of
// a VPC, and earlier versions of the library declare no dummy at all.
var libraryDummies = map[string]string{
	VPCProvider:        `(vpc|s|p)-(12345|67890)\b|rtb-\d{5}[sp]|1\.2\.3\.4/5|dummy1[a-c]`,
	HostedZoneProvider: `DUMMY`,
	ZonesProvider:      `dummy1[a-c]`,
	ImageProvider:      `ami-1234\b`,
	ParameterProvider:  `(?i)dummy[-_]value[-_]for[-_]`,
	KeyProvider:        `1234abcd-12ab-34cd-56ef-1234567890ab`,
}

// dummyID matches the dummy values that an app passes on to a further lookup.
var dummyID = lazy.Regexp(`\b(vpc-12345|sg-(1234|12345|12345678|123456789012))\b|dummy-value-for-|:loadbalancer/\w+/my-load-balancer/`)

// usesDummy reports whether the lookup searches for another lookup's dummy value. For example, without the result for a
// load balancer, the CDK asks for that load balancer's VPC, vpc-12345. Only the first lookup is the user's to supply.
func (a *Assembly) usesDummy(l Lookup) bool {
	hasDummy := func(l Lookup) bool {
		var query map[string]any
		optional.Step(json.Unmarshal(l.Query, &query)) // Props that are no object have no dummy.
		delete(query, "dummyValue")
		return slices.ContainsFunc(stringsIn(query), dummyID().MatchString)
	}
	return hasDummy(l) && slices.ContainsFunc(a.Missing, func(other Lookup) bool { return !hasDummy(other) })
}

// blamed returns the lookups that the user has to supply, so that some missing lookups get their results.
func (a *Assembly) blamed(lookups []Lookup) []Lookup {
	isOriginal := func(l Lookup) bool { return !a.usesDummy(l) }
	if own := lists.Filter(lookups, isOriginal); len(own) > 0 || len(lookups) == 0 {
		return own
	}
	return lists.Filter(a.Missing, isOriginal)
}

// dummyMatcher returns a function that reports whether a string contains the lookup's dummy value. It returns nil if
// that value cannot be recognized.
//
// The library's own dummies are matched by their pattern, even if the manifest declares them. The rest of such a dummy
// is a real name: any stack may use a hosted zone's domain, and an app may rewrite the slashes of a parameter's path.
func (l Lookup) dummyMatcher() func(text string) bool {
	dummies := stringsIn(l.Props.DummyValue)
	if pattern, isKnown := libraryDummies[l.Provider]; isKnown {
		hasLibraryDummy := regexp.MustCompile(pattern).MatchString
		if l.Props.DummyValue == nil || slices.ContainsFunc(dummies, hasLibraryDummy) {
			return hasLibraryDummy
		}
	}
	if len(dummies) == 0 {
		return nil
	}
	return func(text string) bool {
		return slices.ContainsFunc(dummies, func(dummy string) bool { return containsDummy(text, dummy) })
	}
}

func containsDummy(text, dummy string) bool {
	if dummy == "[]" || dummy == "{}" { // These defaults are also a part of most JSON and most code.
		return text == dummy
	}
	return strings.Contains(text, dummy)
}

// searchableText returns the stack's name, parameters, tags and templates, in which a dummy value could appear.
func (s *Stack) searchableText() ([]string, error) {
	texts := []string{s.Name}
	texts = slices.AppendSeq(texts, maps.Values(s.Parameters))
	texts = slices.AppendSeq(texts, maps.Values(s.Tags))
	for _, file := range s.TemplateFiles() {
		content, err := fileutil.ReadAtMost(file, maxFileSize)
		if err != nil {
			return nil, err
		}
		var template any
		err = json.Unmarshal(content, &template)
		if err != nil {
			return nil, err
		}
		texts = append(texts, string(content)) // It includes the keys and numbers, but its strings are escaped.
		texts = append(texts, stringsIn(template)...)
	}
	return texts, nil
}

// stringsIn returns the non-empty strings in a JSON value, without the keys of objects.
func stringsIn(v any) (found []string) {
	switch v := v.(type) {
	case string:
		if v != "" {
			found = append(found, v)
		}
	case []any:
		for _, item := range v {
			found = append(found, stringsIn(item)...)
		}
	case map[string]any:
		for _, member := range v {
			found = append(found, stringsIn(member)...)
		}
	}
	return found
}
