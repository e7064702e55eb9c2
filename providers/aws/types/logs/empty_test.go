package logs_test

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/types/logs"
	"reclaim/providers/providertest"
)

// silent answers 200 to everything, with {} or what is in full.
func silent(t *testing.T, full map[string]string) resource.Provider {
	return native.Open(providertest.Canned(t, full), logs.LogGroupType)
}

// S2: an empty success does not prove absence.
func TestAnAnswerThatHoldsNothingProvesNothing(t *testing.T) {
	for why, c := range map[string]struct {
		full map[string]string
		want resource.Kind
	}{
		"an answer without its list is invalid": {nil, resource.ReadInvalid},
		"an empty list is absence":              {map[string]string{"DescribeLogGroups": `{"logGroups":[]}`}, resource.NotFound},
		"a group without its creation time is invalid": {map[string]string{"DescribeLogGroups": `{"logGroups":[{"logGroupName":"g"}]}`},
			resource.ReadInvalid},
		"pages that go round are invalid": {map[string]string{"DescribeLogGroups": `{"logGroups":[],"nextToken":"a"}`},
			resource.ReadInvalid},
	} {
		t.Run(why, func(t *testing.T) {
			if _, err := silent(t, c.full).Read(t.Context(), keyOf("g")); !resource.Is(err, c.want) {
				t.Errorf("read: %v, want %s", err, c.want)
			}
		})
	}
	t.Run("tags that are not there leave the owner unknown", func(t *testing.T) {
		o, err := silent(t,
			map[string]string{"DescribeLogGroups": `{"logGroups":[{"logGroupName":"g","creationTime":1900000000000,` +
				`"arn":"arn:aws:logs:eu-west-1:111122223333:log-group:g:*"}]}`}).Read(t.Context(), keyOf("g"))
		if err != nil {
			t.Fatalf("read: %v", err)
		}
		if o.Owner != nil || o.Params["Tags"].IsSet() || o.Gaps["Tags"].Kind != resource.GapUndecodable {
			t.Errorf("owner %v, tags %v, gap %v; want unknown", o.Owner, o.Params["Tags"], o.Gaps["Tags"])
		}
	})
}

// The data loss warning needs the group's size, if it is known.
func TestHowMuchAGroupHoldsIsSaidWhereItWasCounted(t *testing.T) {
	for bytes, want := range map[string]string{"0": "", "1500": "1.5 kB", "3200000000": "3.2 GB", "9000000000000000": "9000.0 TB"} {
		o, err := silent(t,
			map[string]string{"DescribeLogGroups": `{"logGroups":[{"logGroupName":"g","creationTime":1900000000000,"storedBytes":` +
				bytes + `}]}`}).Read(t.Context(), keyOf("g"))
		if err != nil {
			t.Fatalf("read: %v", err)
		}
		if o.Contents != want {
			t.Errorf("%s bytes: it holds %q, want %q", bytes, o.Contents, want)
		}
	}
}
