//go:build long

package values

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/providers/awssim"
)

func TestAnItemThatAWSRespellsIsOursAndIsSentOnce(t *testing.T) {
	const stream = `
  It:
    Type: AWS::KinesisFirehose::DeliveryStream
    Properties:
      HttpEndpointDestinationConfiguration:
        EndpointConfiguration: {Url: "https://example.org"}
        S3Configuration: {BucketARN: "arn:aws:s3:::logs", RoleARN: "arn:aws:iam::222233334444:role/deliver"}
        ProcessingConfiguration: {Processors: [{Type: Lambda, Parameters: [{ParameterName: LambdaArn, ParameterValue: clean}%s]}]}`
	for name, c := range map[string]struct {
		template string
		edits    []string
	}{
		"renamed": {"\n  It: {Type: AWS::Cognito::UserPool, Properties: {Schema: [{Name: tenant}, {Name: email}%s]}}",
			[]string{"", ", {Name: plan}", ", {Name: plan}, {Name: debt, DeveloperOnlyAttribute: true}"}},
		"shortened": {"\n  It: {Type: AWS::ElastiCache::CacheCluster, Properties: " +
			"{Engine: memcached, CacheNodeType: cache.t3.micro, NumCacheNodes: 1, EngineVersion: %s}}", []string{"1.6.17", "1.6.22"}},
		"added": {stream, []string{"", `, {ParameterName: NumberOfRetries, ParameterValue: "5"}`, ""}},
	} {
		t.Run(name, func(t *testing.T) {
			withStack(t, func(s *stack) {
				for _, edit := range c.edits {
					text := fmt.Sprintf(c.template, edit)
					s.deploy(text)
					for _, f := range s.wantAction(s.plan(text), "It", action.Noop).Fields {
						if f.StoredDifferently() {
							s.Errorf("with %q, %s is not recognized", edit, f.Path)
						}
					}
				}
			})
		})
	}
}

// globalTable has an index for each of the keys, which its replica names too. "day/2" is a second index on the key day.
func globalTable(keys ...string) string {
	attributes := []string{"{AttributeName: id, AttributeType: S}"}
	var indexes, inReplica []string
	for _, key := range keys {
		name := "by-" + strings.ReplaceAll(key, "/", "-")
		key, _, _ = strings.Cut(key, "/")
		attributes = append(attributes, fmt.Sprintf("{AttributeName: %s, AttributeType: S}", key))
		inReplica = append(inReplica, fmt.Sprintf("{IndexName: %s}", name))
		indexes = append(indexes,
			fmt.Sprintf("{IndexName: %s, KeySchema: [{AttributeName: %s, KeyType: HASH}], Projection: {ProjectionType: ALL}}", name, key))
	}
	list := func(items []string) string {
		if len(items) == 0 {
			return `!Ref "AWS::NoValue"`
		}
		return "[" + strings.Join(slices.Compact(items), ", ") + "]"
	}
	return fmt.Sprintf(`
  Table:
    Type: AWS::DynamoDB::GlobalTable
    Properties:
      BillingMode: PAY_PER_REQUEST
      KeySchema: [{AttributeName: id, KeyType: HASH}]
      AttributeDefinitions: %s
      GlobalSecondaryIndexes: %s
      Replicas: [{Region: eu-west-1, GlobalSecondaryIndexes: %s}]`, list(attributes), list(indexes), list(inReplica))
}

func TestAGlobalTableGetsOneIndexAtATime(t *testing.T) {
	const stream = "\n      StreamSpecification: {StreamViewType: KEYS_ONLY}"
	for name, c := range map[string]struct {
		before, after string
		calls         int
	}{
		"one more":                 {globalTable("day"), globalTable("day", "user"), 1},
		"three more, and a stream": {globalTable(), globalTable("day", "day/2", "user") + stream, 3},
		"none left":                {globalTable("day", "user"), globalTable(), 2},
		"fewer, and a stream":      {globalTable("day", "user", "shop"), globalTable("user") + stream, 3},
		"another on the same key":  {globalTable("day"), globalTable("day/2"), 2},
	} {
		t.Run(name, func(t *testing.T) {
			withStack(t, func(s *stack) {
				s.deploy(c.before)
				change := s.plan(c.after)
				if calls := s.wantAction(change, "Table", action.Update).Calls; len(calls) != c.calls {
					s.Errorf("the plan has %v, want %d calls", calls, c.calls)
				}
				s.apply(change)
			})
		})
	}
}

func TestTheNextDeployAddsTheIndexesThatAreLeft(t *testing.T) {
	withStack(t, func(s *stack) {
		s.deploy(globalTable())
		s.cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.Denied, Skip: 1})
		all := globalTable("day", "user", "shop")
		if result := s.run(s.plan(all)); result.Exit != deploy.ExitError {
			s.Fatalf("exit %d: %s", result.Exit, result.Summary)
		}
		s.deploy(all)
	})
}
