package diff_test

import (
	"slices"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// spellings has a template's value of a param, and the reads that do and do not mean the same.
type spellings struct {
	param, value    string
	same, different []string
}

func forms(values ...string) []string { return values }

func checkSpellings(t *testing.T, cases map[string]spellings, isSame func(param, a, b string) bool) {
	t.Helper()
	for name, c := range cases {
		for _, other := range slices.Concat(c.same, c.different) {
			if got := isSame(c.param, c.value, other); got != slices.Contains(c.same, other) {
				t.Errorf("%s: %s equals %s: %v", name, c.value, other, got)
			}
		}
	}
}

func isEqual(param, a, b string) bool {
	return diff.Equal(schema.Param(param), parse(a), parse(b), fakes.Sealer())
}

func TestRegistryValuesAreComparedByMeaning(t *testing.T) {
	checkSpellings(t, map[string]spellings{
		"a name": {"Text", "jobs", forms("arn:sqs:jobs", "https://sqs/jobs", "[jobs]"),
			forms("JOBS", "arn:sqs:old-jobs", "team/jobs", "team:jobs", "https://sqs/", "[jobs, mail]", "{a: jobs}", "[]")},
		"an ARN":                    {"Text", "arn:sqs:jobs", forms("jobs"), forms("mail")},
		"an empty string":           {"Text", "''", forms("[]", "{}", "null"), forms("https://sqs/", "{a: 1}", "[a, b]")},
		"words":                     {"Text", "a b c", nil, forms("a b d", "a  b c")},
		"digits in a string":        {"Text", "'1.10'", nil, forms("'1.1'")},
		"a number":                  {"Count", "5", forms("'5'", "'5.0'"), forms("6")},
		"a list of one":             {"Words", "[a]", forms("a"), forms("b", "[a, b]")},
		"a list of two":             {"Anything", "[a, b]", forms(`'["a", "b"]'`), forms("a", "[b, a]", "''", "{}")},
		"an unordered list":         {"Zones", "[a, b]", forms("[b, a]"), forms("[a, c]")},
		"a repeated item":           {"Zones", "[a, a]", forms("a"), nil},
		"a single item":             {"Zones", "a", forms("[a, a]", "a"), forms("b")},
		"an object in a string":     {"Text", `'{"a": 1}'`, forms("{a: 1}", `'{"a":1}'`), forms(`'{"a":2}'`, "'{broken'")},
		"a list in a string":        {"Text", "'[1, 2]'", forms("'[1,2]'"), forms("'[2,1]'")},
		"broken JSON":               {"Text", "'[a'", nil, forms(`'["[a"]'`, "'[b'")},
		"any case":                  {"Class", "large", forms("LARGE"), forms("small")},
		"a name without its prefix": {"Attribute", "team", forms("custom:team"), forms("steam")},
		"a name with its prefix":    {"Attribute", "custom:team", forms("team"), nil},
		"a key's comment":           {"PublicKey", "rsa AAA ann", forms("rsa AAA bob"), forms("rsa BBB ann")},
		"an added word":             {"Access", "on +get", forms("on -@all +get"), forms("on -@all +set")},
		"an object":                 {"Config", "{Port: 1}", forms("{Port: 1, Id: x}"), forms("{Port: 1, Name: x}", "a")},
		"a write-only member":       {"Config", "{Source: a}", forms("{Source: a}"), forms("{Source: b}")},
		"a disabled feature":        {"Config", "{Enabled: false, Zones: []}", forms("null"), nil},
		"a default attribute":       {"Attributes", "[{Key: a}]", nil, forms("[{Key: a}, {Key: timeout}]")},
		"a policy": {"Document", "{Statement: {Action: [a, b]}}",
			forms("{Statement: [{Action: [B, A]}]}"), nil},
		"another document": {"Document", "{a: [1]}", forms("{a: 1}"), forms("{a: 2}")},
	}, isEqual)
}

func TestNativeValuesAreComparedByTheirDeclaredEquivalence(t *testing.T) {
	checkSpellings(t, map[string]spellings{
		"a string":                 {"Plain", "'1.0'", forms("1"), forms("'1'", "[a]")},
		"a number as a string":     {"Plain", "1", forms("'1.0'"), nil},
		"an empty string":          {"Plain", "''", nil, forms("[a]", "null")},
		"a quoted number":          {"Number", "'1.0'", forms("'1'"), nil},
		"an unknown value":         {"JSON", "later", nil, forms("later", "null")},
		"a minimum":                {"Storage", "0", forms("20"), forms("many")},
		"a malformed minimum":      {"Storage", "many", nil, forms("20")},
		"a KMS key":                {"KeyId", "''", nil, forms("[a]")},
		"a document":               {"JSON", "{a: 1}", forms(`'{"a": 1}'`), forms("{a: '1'}")},
		"a map that is a document": {"Pattern", "{a: 1}", forms(`'{"a": 1}'`), forms("{a: '1'}")},
		"a map":                    {"Variables", "{a: 1}", forms("{a: '1'}"), forms("{a: 1, b: 2}", "''")},
		"an empty map":             {"Variables", "{}", nil, forms("a")},
		"an empty list":            {"Optional", "[]", forms("''"), forms("a")},
		"a list":                   {"Optional", "[a]", nil, forms("''")},
		"ARNs of log groups":       {"Groups", "['arn:a', 'arn:b']", forms("['arn:b:*', 'arn:a:*']"), nil},
		"a keyed list": {"Indexes", "[{Name: a}, {Name: b}]", forms("[{Name: b}, {Name: a}]"),
			forms("[{Name: a}, {Name: c}]")},
		"a switch that is off": {"Logging", "{Enabled: false, Port: 1}", forms("{Port: 2}"),
			forms("a", "{Enabled: later}")},
		"no policy version": {"Policy", "{}", forms("{Version: '2008-10-17'}"),
			forms("{Version: '2012-10-17'}", "{Id: '2008-10-17'}")},
	}, isEqual)
}

// S32
func TestAHashEqualsOnlyItsSecret(t *testing.T) {
	cases := map[string]spellings{
		"a string":               {"Plain", "secret:a", forms("a"), forms("b")},
		"a member of a document": {"JSON", "{a: 'secret:a'}", forms("{a: a}"), forms("{a: b}")},
		"the key of an item":     {"Indexes", "[{Name: 'secret:a'}]", forms("[{Name: a}]"), forms("[{Name: b}]")},
		"a switch":               {"Logging", "{Enabled: 'secret:true'}", forms("{Enabled: true}"), forms("null")},
		"a principal": {"Policy", "{Statement: {Principal: {AWS: 'secret:a'}}}",
			forms("{Statement: {Principal: {AWS: [a]}}}"), forms("{Statement: {Principal: {AWS: [a, b]}}}")},
		"a condition": {"Policy", "{Statement: {Condition: {Equals: {id: 'secret:a'}}}}",
			forms("{Statement: {Condition: {Equals: {id: a}}}}"), forms("{Statement: {Condition: {Equals: {id: b}}}}")},
	}
	sealer := fakes.Sealer()
	checkSpellings(t, cases, func(param, a, b string) bool {
		return diff.Equal(schema.Param(param), sealer.Seal(parse(a)), parse(b), sealer)
	})
	checkSpellings(t, cases, func(param, a, b string) bool {
		return diff.Equal(schema.Param(param), parse(b), sealer.Seal(parse(a)), sealer)
	})
	for _, text := range []string{"true", "false"} {
		if !diff.Equal(schema.Param("Switch"), sealer.Seal(parse(text).AsSensitive()), value.Of(text), sealer) {
			t.Errorf("the hash of %s does not equal that string", text)
		}
	}
}

// S29
func TestOnlyAKnownNormalizationIsNoDrift(t *testing.T) {
	checkSpellings(t, map[string]spellings{
		"a short version":     {"Text", "'8.0'", forms("8.0.45"), forms("8.1.2", "8.0.beta", "'8'")},
		"a long version":      {"Text", "1.6.22", forms("'1.6'"), forms("'1.7'")},
		"a host":              {"Text", "a.example.com", forms("A.example.com."), forms("a.example", "'3'")},
		"nothing":             {"Text", "''", nil, forms("'.5'")},
		"the latest version":  {"Text", "$Latest", forms("'3'"), forms("beta", "''")},
		"the default version": {"Text", "$Default", forms("'3'"), nil},
		"a rate":              {"Text", "rate(2 hours)", forms("rate(120 minutes)"), forms("rate(3 hours)")},
		"a masked password": {"Text", "'ann:pw@host'", forms("'ann:****@host'"),
			forms("'bob:****@host'", "'ann:****@evil'", "ann")},
		"a list in any order": {"Words", "[a, b]", forms("[b, a]"), forms("[a, c]")},
		"a command":           {"Command", "[a, b]", nil, forms("[b, a]")},
		"a key's alias":       {"KeyId", "alias/a", forms("key/1"), forms("''", "alias/b")},
		"no key":              {"KeyId", "''", nil, forms("alias/a")},
		"a document":          {"Document", "{a: 1}", nil, forms("{a: 1, b: 2}")},
		"items with defaults": {"Targets", "[{Port: 1}]", forms("[{Port: 1, Value: a}]"),
			forms("[{Port: 2}]", "[{Value: a}]")},
		"a canonical user": {"Policy", "{Statement: {Principal: {CanonicalUser: a}}}",
			forms("{Statement: {Principal: {AWS: b}}}"),
			forms("{Statement: {Principal: {AWS: [b, c]}}}", "{Statement: {Principal: {CanonicalUser: a, AWS: b}}}")},
	}, func(param, sent, read string) bool {
		return !slices.ContainsFunc(deployed(t, param+": "+sent).reads(param+": "+read).fields(), diff.Field.Changes)
	})
}

// S27
func TestTemplatesAreComparedStrictly(t *testing.T) {
	checkSpellings(t, map[string]spellings{
		"a number":              {"Count", "1", forms("'1.0'"), forms("2")},
		"a quoted number":       {"Count", "'1.0'", forms("1"), forms("'1'")},
		"digits in a string":    {"Text", "1", forms("'1'"), forms("'1.0'")},
		"an empty string":       {"Anything", "''", nil, forms("[]", "null")},
		"an empty list":         {"Anything", "[]", nil, forms("''")},
		"a document":            {"Document", "1", nil, forms("'1'")},
		"an updatable list":     {"Config", "{Zones: [a, b]}", nil, forms("{Zones: [b, a]}")},
		"a create-only list":    {"Network", "{Zones: [a, b]}", forms("{Zones: [b, a]}"), nil},
		"a create-only command": {"Network", "{Command: [a, b]}", nil, forms("{Command: [b, a]}")},
	}, func(param, a, b string) bool {
		return len(diff.Edited(schema, merged(nil, param+": "+a), merged(nil, param+": "+b), fakes.Sealer())) == 0
	})
}

func TestOnlyAnImpossibleReadIsInvalid(t *testing.T) {
	s := deployed(t, "Number: 5, Switch: true, Tier: pro, Protocol: tcp, Optional: [], Layers: [], Count: 1")
	s.when("the read is as sent").wants("")
	s.when("it has other spellings").reads("Switch: 'true', Protocol: TCP, Optional: ''").wants("")
	s.when("a switch is off").reads("Switch: 'false'").wants("write Switch")
	s.when("a switch is neither").reads("Switch: maybe").wants("invalid Switch")
	s.when("a number is too high").reads("Number: 101").wants("invalid Number")
	s.when("the case matters").reads("Tier: PRO").wants("invalid Tier")
	s.when("no case fits").reads("Protocol: udp").wants("invalid Protocol")
	s.when("lists are strings").reads("Optional: a, Layers: ''").wants("invalid Optional, invalid Layers")
	s.when("the registry may be wrong").reads("Count: many").wants("write Count")
	deployed(t, "Variables: {a: b}").when("a map is a string").reads("Variables: a").wants("invalid Variables")
	deployed(t, "Indexes: [{Name: a}]").when("an item has no key").reads("Indexes: [{Port: 1}]").wants("invalid Indexes")
}

// S20: equal params are the only evidence that an object without tags or an ID is ours.
func TestOnlyAnUnexplainedDifferenceSuggestsAnotherOwner(t *testing.T) {
	differs := func(s scenario, want bool) {
		t.Helper()
		s.equal(len(diff.Unequal(s.in)) > 0, want)
	}
	s := deployed(t, "Plain: a")
	differs(s.when("a value differs").reads("Plain: b"), true)
	differs(s.when("that value is ignored").reads("Plain: b").ignoring("Plain"), false)
	differs(s.when("the service has filled in a value").reads("Text: b"), false)
	differs(s.when("the value is write-only").cannotRead("Plain", resource.GapWriteOnly), false)
	differs(s.when("the value is not returned").cannotRead("Plain", resource.GapNotReturned), false)
	differs(s.when("the value is denied").cannotRead("Plain", resource.GapDenied), true)
	differs(s.when("a param is not in the schema").declares("Legacy: a"), true)
	differs(deployed(t, "Plain: "+reference).when("the value is a secret").reads("Plain: b"), false)
}
