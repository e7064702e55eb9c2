package diff

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

func TestVerdicts(t *testing.T) {
	check(t, map[string]compareCase{
		"equal values match in any spelling": {schema: group,
			desired: `{"LogGroupName":"g","RetentionInDays":"14"}`, observed: `{"LogGroupName":"g","RetentionInDays":14}`,
			want: []string{"LogGroupName match immutable", "RetentionInDays match"}},
		"different values differ": {schema: group,
			desired: `{"RetentionInDays":14}`, observed: `{"RetentionInDays":30}`, want: []string{"RetentionInDays differs"}},
		"S28: a different immutable field is marked": {schema: group,
			desired: `{"LogGroupClass":"DELIVERY"}`, observed: `{"LogGroupClass":"STANDARD"}`,
			want: []string{"LogGroupClass differs immutable"}},
		"a missing readable field differs": {schema: group,
			desired: `{"RetentionInDays":14}`, observed: `{}`, want: []string{"RetentionInDays differs (missing)"}},
		"absent equals the service's default; 0 retention is never": {schema: group,
			desired: `{"RetentionInDays":0,"LogGroupClass":"STANDARD"}`, observed: `{}`,
			want: []string{"LogGroupClass match immutable", "RetentionInDays match"}},
		"an unknown says what it waits for": {schema: group,
			desired: `{"KmsKeyId":{"$unknown":["Key.Arn"]},"LogGroupClass":{"$unknown":["A.B"]}}`, observed: `{"LogGroupClass":"STANDARD"}`,
			want: []string{because("LogGroupClass unknown immutable", words.FieldWaits.With("A.B")),
				because("KmsKeyId unknown", words.FieldWaits.With("Key.Arn"))}},
		"a value outside its type is invalid": {schema: group,
			desired: `{"RetentionInDays":14}`, observed: `{"RetentionInDays":15}`,
			want: []string{"RetentionInDays invalid (not 0,1,3,5,7,14…)"}},
		"a value outside its bounds, enum or pattern is invalid": {schema: role,
			desired:  `{"Path":"/a/","MaxSessionDuration":3600,"AssumeRolePolicyDocument":{}}`,
			observed: `{"Path":"a","MaxSessionDuration":1,"AssumeRolePolicyDocument":"%7B"}`,
			want: []string{because("Path invalid immutable", words.FieldPattern.With("/|/.+/")), "AssumeRolePolicyDocument invalid (not-policy)",
				because("MaxSessionDuration invalid", words.FieldBelow.With("value", 3600))}},
		"a list read as something else is invalid": {schema: role, desired: `{"Tags":[{"Key":"a","Value":"b"}]}`, observed: `{"Tags":"x"}`,
			want: []string{because("Tags invalid", words.FieldWrongKind.With("a list", "a string"))}},
		"S28: an undecodable immutable field is invalid, not different": {schema: group, desired: `{"LogGroupClass":"DELIVERY"}`, observed: `{}`,
			gaps: map[value.Path]resource.Gap{"LogGroupClass": {Kind: resource.GapUndecodable, Reason: "bad UTF-8"}},
			want: []string{"LogGroupClass invalid immutable (undecodable: bad UTF-8)"}},
		"S29: write-only and equal to what was recorded is unverified": {schema: thing, desired: `{"Code":{"Bucket":"b"}}`,
			recorded: `{"Code":{"Bucket":"b"}}`, observed: `{"Code":{"Sha256":"x"}}`,
			want: []string{"Code.Bucket unverified (write-only)", "Code.Sha256 unverified by cloud folded (filled)"}},
		"S29: an edited write-only field is changed": {schema: thing, desired: `{"Code":{"Bucket":"b2"}}`,
			recorded: `{"Code":{"Bucket":"b"}}`, observed: `{}`, want: []string{"Code.Bucket changed (changed)"}},
		"S29: an unfinished write of another value makes it changed": {schema: thing, desired: `{"Code":{"Bucket":"b"}}`,
			recorded: `{"Code":{"Bucket":"b"}}`, sending: `{"Code":{"Bucket":"c"}}`, observed: `{}`,
			want: []string{"Code.Bucket changed (changed)"}},
		"S29: an unfinished create's values count as recorded": {schema: thing, desired: `{"Code":{"Bucket":"b"}}`,
			sending: `{"Code":{"Bucket":"b"}}`, observed: `{}`,
			want: []string{"Code.Bucket unverified (write-only)"}},
		"S28: an unreadable immutable field is no change unless the record has all that was deployed": {schema: thing, desired: `{"Seed":"b"}`,
			recorded: `{"Seed":"a"}`, observed: `{}`, want: []string{"Seed unverified immutable (write-only)"}},
		"S30: denied is blocked, whatever was recorded": {schema: role, desired: `{"Tags":[{"Key":"a","Value":"b"}]}`,
			recorded: `{"Tags":[{"Key":"a","Value":"b"}]}`, observed: `{}`,
			gaps: map[value.Path]resource.Gap{"Tags": {Kind: resource.GapDenied, Reason: "ListRoleTags: AccessDenied"}},
			want: []string{"Tags blocked (denied: ListRoleTags: AccessDenied)"}},
		"S30: a denied object is blocked, not empty": {schema: thing, desired: `{"Environment":{"Variables":{"K":"v"}}}`, observed: `{}`,
			gaps: map[value.Path]resource.Gap{"Environment": {Kind: resource.GapDenied, Reason: "AccessDeniedException"}},
			want: []string{"Environment blocked (denied: AccessDeniedException)"}},
		"a declared property that the reader does not return is unverified, not removed": {schema: group, desired: `{"KmsKeyId":"k"}`,
			recorded: `{"KmsKeyId":"k"}`, observed: `{}`,
			gaps: map[value.Path]resource.Gap{"KmsKeyId": {Kind: resource.GapNotReturned}}, want: []string{"KmsKeyId unverified (not returned)"}},
		"S31: a recorded field that the template drops is removed": {schema: group, desired: `{}`, recorded: `{"KmsKeyId":"k"}`,
			observed: `{"KmsKeyId":"k"}`, want: []string{"KmsKeyId removed (removed)"}},
		"S31: a pending field that the template drops is removed": {schema: group, desired: `{}`, sending: `{"KmsKeyId":"k"}`,
			observed: `{"KmsKeyId":"k"}`, want: []string{"KmsKeyId removed (removed)"}},
		"S31: an absent field needs no removal": {schema: group, desired: `{}`, recorded: `{"KmsKeyId":"k","RetentionInDays":14}`,
			observed: `{"RetentionInDays":0}`, want: []string{"RetentionInDays unverified by cloud folded (filled)"}},
		"S31: a dropped write-only field is reset": {schema: thing, desired: `{}`, recorded: `{"Secret":"secret:x"}`, observed: `{}`,
			want: []string{"Secret removed (once)"}},
		"S31: a dropped write-only field is not reset twice": {schema: thing, desired: `{}`, recorded: `{}`, observed: `{}`, want: nil},
		"filled-in values are folded unless they differ from the default": {schema: group, desired: `{"RetentionInDays":1}`,
			observed: `{"RetentionInDays":1,"LogGroupClass":"DELIVERY","KmsKeyId":"k"}`,
			want: []string{"RetentionInDays match", because("LogGroupClass unverified by cloud immutable", words.FieldNotDefault.With(`"STANDARD"`)),
				"KmsKeyId unverified by cloud folded (filled)"}},
		"a property the type does not have is never silently dropped": {schema: group, desired: `{"Nope":1}`, observed: `{}`,
			want: []string{"Nope unverified (unknown)"}},
	})
}

func TestInvalidMarksTheWholeResource(t *testing.T) {
	in := Input{Schema: group, Desired: obj(t, `{"RetentionInDays":14}`), Observed: &resource.Observation{Params: obj(t, `{"RetentionInDays":15}`)}}
	if !Compare(in).Invalid {
		t.Error("a retention of 15 days was taken as a valid read")
	}
	in.Observed.Params = obj(t, `{"RetentionInDays":30}`)
	if Compare(in).Invalid {
		t.Error("a retention of 30 days was taken as an invalid read")
	}
}

func TestReadThatReturnedNothing(t *testing.T) {
	res := Compare(Input{Schema: group, Desired: obj(t, `{"LogGroupName":"g"}`)})
	if len(res.Fields) != 1 || res.Fields[0].Verdict != Differs {
		t.Errorf("nothing read: %v", res.Fields)
	}
}

func TestEqualParams(t *testing.T) {
	s := sealer(t)
	for name, c := range map[string]struct {
		sent, observed string
		gaps           map[value.Path]resource.Gap
		because        []value.Path
	}{
		"all sent values match": {sent: `{"Name":"n","Rules":[{"Port":1}]}`, observed: `{"Name":"n","Rules":[{"Port":1,"Cidr":"x"}],"Order":[1]}`},
		"one value differs":     {sent: `{"Name":"n","Order":[1]}`, observed: `{"Name":"n","Order":[2]}`, because: []value.Path{"Order"}},
		"half made":             {sent: `{"Name":"n","Order":[1]}`, observed: `{"Name":"n"}`, because: []value.Path{"Order"}},
		"nothing returned":      {sent: `{"Name":"n"}`, observed: `{}`, because: []value.Path{"Name"}},
		"write-only values do not count, secrets do": {sent: `{"Name":"n","Secret":"secret:a","Password":"secret:b"}`,
			observed: `{"Name":"n","Password":"c"}`, because: []value.Path{"Password"}},
		"a denied field proves nothing": {sent: `{"Name":"n","Order":[1]}`, observed: `{"Name":"n"}`,
			gaps: map[value.Path]resource.Gap{"Order": {Kind: resource.GapDenied}}, because: []value.Path{"Order"}},
	} {
		t.Run(name, func(t *testing.T) {
			equal, because := EqualParams(thing, s.SealMap(obj(t, c.sent)), obj(t, c.observed), c.gaps, s)
			if d := cmp.Diff(c.because, because); d != "" || equal != (len(c.because) == 0) {
				t.Errorf("equal %v\n%s", equal, d)
			}
		})
	}
}
