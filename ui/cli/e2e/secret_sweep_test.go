package e2e

import (
	"flag"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers"
)

// The sweep plants a secret in each string property of the sample stacks, and searches all that Reclaim prints or
// stores (S32). Each trial plants one secret, because a secret also masks its neighbours.

var sweepAll = flag.Bool("sweep-all", false, "plant a secret in every property of the samples, instead of in a random few")

const sampledProperties = 30

// visibleNames are the properties that cannot be secret, because they identify a resource or a part of one.
// docs/how-to/parameters.md lists them for users.
var visibleNames = []string{
	"AWS::ApiGateway::Deployment.StageName",
	"AWS::AppSync::FunctionConfiguration.ApiId",
	"AWS::AppSync::Resolver.ApiId",
	"AWS::AppSync::Resolver.FieldName",
	"AWS::AppSync::Resolver.TypeName",
	"AWS::DynamoDB::Table.GlobalSecondaryIndexes.IndexName",
	"AWS::DynamoDB::Table.TimeToLiveSpecification.AttributeName",
	"AWS::ECS::TaskDefinition.Family",
	"AWS::Events::Rule.Targets.Id",
	"AWS::IAM::Role.Policies.PolicyName",
	"AWS::Route53::RecordSetGroup.RecordSets.Type",
}

func TestASecretStaysHiddenWhereAReadRepeatsIt(t *testing.T) {
	properties := sampleProperties(t, repeatedSamples+"/*")
	for _, name := range repeatedProperties {
		i := slices.IndexFunc(properties, func(p sampleProperty) bool { return p.String() == name })
		if i < 0 {
			t.Fatalf("no sample has %s", name)
		}
		for _, way := range plantings {
			t.Run(name+"/"+way.name, func(t *testing.T) {
				isEveryday := way.name == "reference" && slices.Contains(repeatedProperties[:2], name)
				if !isEveryday {
					testtool.Long(t)
				}
				runSecretTrial(t, properties[i], way, func(trial *secretTrial) {
					trial.mustSucceed = true
					if !trial.create() || !trial.wasSent() {
						trial.t.Fatal("the secret was not deployed")
					}
					trial.inspect()
					if testtool.Short(t) {
						return
					}
					trial.rebuild()
					trial.failUpdate(way.second)
					trial.deploy(way.second)
					trial.failUpdate(noSecret)
					trial.deploy(noSecret)
					trial.failUpdate(way.first)
					trial.destroy()
				})
			})
		}
	}
}

// repeatedProperties are those that a read returns in another place. `make test` plays the start of two trials.
var repeatedProperties = []string{
	"AWS::StepFunctions::StateMachine.DefinitionSubstitutions.InString",
	"AWS::SNS::Subscription.Endpoint",
	"AWS::StepFunctions::StateMachine.DefinitionString",
	"AWS::StepFunctions::StateMachine.DefinitionSubstitutions.InObject",
	"AWS::StepFunctions::StateMachine.Definition.States.Bill.Result",
	"AWS::ApiGateway::RestApi.Body.x-amazon-apigateway-policy.Statement.Condition.StringEquals.aws:Referer",
	"AWS::AppSync::Resolver.CodeS3Location",
}

func TestASecretStaysHiddenInAnyProperty(t *testing.T) {
	testtool.Long(t)
	properties := allSampleProperties(t)
	testtool.WantPlayed(t, "properties in the samples", len(properties), 240)
	if !*sweepAll {
		dice := rand.New(rand.NewPCG(testtool.Seed(), 0))
		chosen := dice.Perm(len(properties))[:sampledProperties]
		properties = lists.Map(chosen, func(i int) sampleProperty { return properties[i] })
	}
	played := 0
	for _, p := range properties {
		for _, way := range plantings {
			t.Run(p.String()+"/"+way.name, func(t *testing.T) {
				played++
				runSecretTrial(t, p, way, (*secretTrial).sweep)
			})
		}
	}
	t.Logf("%d trials; RAPID_SEED=%d repeats them", played, testtool.Seed())
}

// sweep deploys a secret, changes it, replaces it with a literal, and destroys the stack. Many properties reject an
// arbitrary string, and then only the first deploy is searched.
func (s *secretTrial) sweep() {
	name := s.property.String()
	s.mayLeak = slices.Contains(visibleNames, name)
	if strings.HasSuffix(name, "Status") { // A trace shows every status value.
		s.stopTracing()
	}
	if !s.create() {
		s.wantValueRejected()
		return
	}
	s.inspect()
	if !strings.HasSuffix(name, "Tags.Key") { // A tag that the record lacks is listed by its key.
		s.rebuild()
	}
	s.deploy(s.way.second)
	s.deploy(noSecret)
	s.stopTracing() // The stack has no secret now, but a shared list may have kept one in AWS.
	s.destroy()
}

// rejectedValue matches a service's validation error, and a template's error at a property.
var rejectedValue = regexp.MustCompile(
	`\((Validation|MalformedPolicy|InvalidParameter|InvalidChangeBatch|BadRequest|NoSuchEntity)\w*\)|` +
		`app\.yaml:\d+:\d+: Resources\.\w+\.Properties`)

// wantValueRejected checks why a deploy has failed. Either the property is a name, which cannot be secret, or the
// property rejects a literal in the same way as the secret.
func (s *secretTrial) wantValueRejected() {
	failure := s.lastOutput
	for _, refusal := range []words.Code{words.SecretName, words.SecretAsName, words.NoEchoAsName} {
		if testtool.Says(failure, refusal.With()) {
			return
		}
	}
	if !rejectedValue.MatchString(failure) {
		s.t.Fatalf("the deploy failed, but not because of the value:\n%s", failure)
	}
	s.plant(noSecret)
	if s.change(0, "deploy", "app.yaml", "--allow-replace", "*") {
		s.t.Errorf("the property accepts a literal, but not a secret:\n%s", failure)
	}
}

func TestTheSamplesHaveEverySourceOfAWitness(t *testing.T) {
	testtool.Long(t)
	names := lists.Map(allSampleProperties(t), sampleProperty.String)
	for _, typ := range providers.Names() {
		schema, ok := providers.Lookup(typ)
		if !ok {
			continue
		}
		for _, source := range schema.Witness.Sources {
			property := strings.TrimSuffix(typ+"."+source+"."+schema.Witness.Member, ".")
			if !slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(name+".", property+".") }) {
				t.Errorf("no sample has a string in %s; add one to testdata/stacks/%s", property, repeatedSamples)
			}
		}
	}
}
