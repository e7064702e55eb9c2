package dynamodb_test

import (
	"net/http"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/types/dynamodb"
	"reclaim/providers/providertest"
)

const tableAnswer = `"TableName":"orders","TableArn":"arn:aws:dynamodb:eu-west-1:111122223333:table/orders",` +
	`"TableStatus":"ACTIVE","CreationDateTime":1900000000.5`

// silent returns the response in full, or {}. "500" returns an HTML error page.
func silent(t *testing.T, full map[string]string) resource.Provider {
	t.Helper()
	s := providertest.Serving(t, func(w http.ResponseWriter, r *http.Request) {
		_, op, _ := strings.Cut(r.Header.Get("X-Amz-Target"), ".")
		body := full[op]
		switch body {
		case "500":
			w.WriteHeader(http.StatusInternalServerError)
			body = "<html>no such thing</html>"
		case "":
			body = "{}"
		}
		w.Write([]byte(body))
	})
	return native.Open(s, dynamodb.TableType)
}

// S2: an empty success proves neither absence nor a create.
func TestAnAnswerThatHoldsNothingProvesNothing(t *testing.T) {
	for why, body := range map[string]string{
		"an answer without a table":           `{}`,
		"another table":                       `{"Table":{"TableName":"other"}}`,
		"a table without its creation time":   `{"Table":{"TableName":"orders","TableArn":"arn","TableStatus":"ACTIVE"}}`,
		"a table that does not say its state": `{"Table":{"TableName":"orders","TableArn":"arn","CreationDateTime":1}}`,
	} {
		t.Run("read: "+why, func(t *testing.T) {
			o, err := silent(t, map[string]string{"DescribeTable": body}).Read(t.Context(), keyOf("orders"))
			if !resource.Is(err, resource.ReadInvalid) {
				t.Errorf("read: %v, %v; want read invalid", o, err)
			}
		})
	}
	t.Run("create: nothing that was made", func(t *testing.T) {
		_, err := silent(t, nil).Create(t.Context(), resource.Create{Key: keyOf("orders"), Params: plain(nil)})
		if !resource.Is(err, resource.Uncertain) || resource.DefinitelyNotExecuted(err) {
			t.Errorf("create: %v, want uncertain", err)
		}
	})
	for why, body := range map[string]string{"no list": `{}`, "pages that go round": `{"TableNames":[],"LastEvaluatedTableName":"a"}`} {
		t.Run("find: "+why, func(t *testing.T) {
			if got, err := silent(t, map[string]string{"ListTables": body}).(resource.Finder).Find(t.Context(),
				resource.Query{Nonce: "n1"}); !resource.Is(err, resource.ReadInvalid) {
				t.Errorf("find: %v, %v; want read invalid", got, err)
			}
		})
	}
}

// An empty response does not mean that the part is absent.
func TestPartsThatSayNothingAreGaps(t *testing.T) {
	o, err := silent(t, map[string]string{"DescribeTable": `{"Table":{` + tableAnswer + `}}`}).Read(t.Context(), keyOf("orders"))
	if err != nil {
		t.Fatalf("read: %v", err)
	}
	for _, param := range []value.Path{"Tags", "TimeToLiveSpecification", "PointInTimeRecoverySpecification", "ContributorInsightsSpecification",
		"ResourcePolicy", "KinesisStreamSpecification"} {
		if o.Params[string(param)].IsSet() || o.Gaps[param].Kind != resource.GapUndecodable {
			t.Errorf("%s is %v with gap %v, want unknown", param, o.Params[string(param)], o.Gaps[param])
		}
	}
	if o.Owner != nil {
		t.Errorf("the owner is %v, want unknown", o.Owner)
	}
}

// An operation that an emulator lacks affects only its own fields.
func TestAnOperationThatAnEndpointDoesNotServeIsAGap(t *testing.T) {
	o, err := silent(t, map[string]string{"DescribeTable": `{"Table":{` + tableAnswer + `}}`, "DescribeContributorInsights": "500",
		"DescribeKinesisStreamingDestination": "500"}).Read(t.Context(), keyOf("orders"))
	if err != nil {
		t.Fatalf("read: %v", err)
	}
	for _, param := range []value.Path{"ContributorInsightsSpecification", "KinesisStreamSpecification"} {
		if o.Gaps[param].Kind != resource.GapNotReturned {
			t.Errorf("the gap of %s is %v, want not returned", param, o.Gaps[param])
		}
	}
}

// The data loss warning needs the item count, if there is one.
func TestHowMuchATableHoldsIsSaidWhereItWasCounted(t *testing.T) {
	for items, want := range map[string]string{"0": "", "1204": "1204"} {
		o, err := silent(t, map[string]string{"DescribeTable": `{"Table":{` + tableAnswer + `,"ItemCount":` + items + `}}`}).Read(t.Context(),
			keyOf("orders"))
		if err != nil {
			t.Fatalf("read: %v", err)
		}
		if o.Contents != want {
			t.Errorf("%s items: it holds %q, want %q", items, o.Contents, want)
		}
	}
}
