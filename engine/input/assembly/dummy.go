package assembly

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"

	"reclaim/engine/support/fileutil"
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
