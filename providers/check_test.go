package providers_test

import (
	"encoding/json"
	"slices"
	"testing"

	"reclaim/engine/model/value"
	"reclaim/providers"
)

// Invalid combinations of params are reported offline, before a deploy starts.
func TestSchemasCheckParamsTogether(t *testing.T) {
	const fn, table, rule, api, iam = "AWS::Lambda::Function", "AWS::DynamoDB::Table",
		"AWS::Events::Rule", "AWS::ApiGatewayV2::Api", "AWS::IAM::Policy"
	const id = `"KeySchema":[{"AttributeName":"id","KeyType":"HASH"}],"AttributeDefinitions":[{"AttributeName":"id","AttributeType":"S"}`
	const units = `"ProvisionedThroughput":{"ReadCapacityUnits":1,"WriteCapacityUnits":1}`
	const byOwner = `"GlobalSecondaryIndexes":[{"IndexName":"by-owner","KeySchema":[{"AttributeName":"owner","KeyType":"HASH"}]`
	for why, c := range map[string]struct {
		typ, params string
		at          []string // params that are shown; "" for the resource
	}{
		"an archive with all it needs": {fn, `{"Code":{"ZipFile":"x"},"Runtime":"python3.13","Handler":"index.h"}`, nil},
		"an archive without a handler": {fn, `{"Code":{"S3Bucket":"b","S3Key":"k"},"Runtime":"python3.13"}`, []string{""}},
		"an archive without both":      {fn, `{"Code":{"ZipFile":"x"}}`, []string{"", ""}},
		"an archive's path where its source belongs": {fn, `{"Code":{"ZipFile":"/srv/app.zip"},"Runtime":"python3.13","Handler":"index.h"}`,
			[]string{"Code"}},
		"an image needs neither": {fn, `{"Code":{"ImageUri":"r:1"},"PackageType":"Image"}`, nil},
		"no code":                {fn, `{"Code":{}}`, []string{"Code"}},
		"code that is not known yet": {fn, `{"Code":{"LocalPath":{"$unknown":["Bundle"]}},"Runtime":"python3.13","Handler":"index.h"}`,
			nil},
		"a table that is paid for by request":  {table, `{` + id + `],"BillingMode":"PAY_PER_REQUEST"}`, nil},
		"a table with capacity":                {table, `{` + id + `],` + units + `}`, nil},
		"a table without":                      {table, `{` + id + `]}`, []string{""}},
		"a billing mode that is not known yet": {table, `{` + id + `],"BillingMode":{"$unknown":["P"]}}`, nil},
		"an index without capacity": {table,
			`{` + id + `,{"AttributeName":"owner","AttributeType":"S"}],` + units + `,` + byOwner + `}]}`, []string{"GlobalSecondaryIndexes"}},
		"an attribute that is no key": {table, `{` + id + `,{"AttributeName":"size","AttributeType":"N"}],` + units + `}`,
			[]string{"AttributeDefinitions"}},
		"a key that is not defined": {table, `{` + id + `],` + units + `,` + byOwner + `,` + units + `}]}`,
			[]string{"AttributeDefinitions"}},
		"a local index has no capacity of its own": {table,
			`{` + id + `],` + units + `,"LocalSecondaryIndexes":[{"IndexName":"l","KeySchema":[{"AttributeName":"id","KeyType":"HASH"}]}]}`, nil},
		"a rule for events":  {rule, `{"EventPattern":{"source":["a"]},"EventBusName":"ours"}`, nil},
		"a rule for nothing": {rule, `{"EventPattern":{},"ScheduleExpression":""}`, []string{""}},
		"a schedule on another bus": {rule, `{"ScheduleExpression":"rate(1 day)","EventBusName":"ours"}`,
			[]string{"ScheduleExpression"}},
		"a schedule on the default bus, by its ARN": {rule,
			`{"ScheduleExpression":"rate(1 day)","EventBusName":"arn:aws:events:eu-west-1:111122223333:event-bus/default"}`, nil},
		"a policy on one role":                  {iam, `{"Roles":["a"]}`, nil},
		"on one that is not known yet":          {iam, `{"Roles":[{"$unknown":["Role"]}]}`, nil},
		"on a list that is not known yet":       {iam, `{"Roles":{"$unknown":["Role"]}}`, nil},
		"on two":                                {iam, `{"Roles":["a","b"]}`, nil},
		"on none":                               {iam, `{"Roles":[]}`, []string{"Roles"}},
		"a WebSocket API that chooses no route": {api, `{"ProtocolType":"WEBSOCKET"}`, []string{""}},
		"an HTTP API does by itself":            {api, `{"ProtocolType":"HTTP"}`, nil},
	} {
		t.Run(why, func(t *testing.T) {
			s, _ := providers.Lookup(c.typ)
			var params value.Value
			if err := json.Unmarshal([]byte(c.params), &params); err != nil {
				t.Fatal(err)
			}
			var at []string
			for _, p := range s.Check(params.Fields()) {
				if at = append(at, p.Param); p.Text == "" {
					t.Errorf("%q says nothing", p.Param)
				}
			}
			if !slices.Equal(at, c.at) {
				t.Errorf("problems at %q, want %q", at, c.at)
			}
		})
	}
}
