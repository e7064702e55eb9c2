//go:build crash

package crashtest

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/apigatewayv2"
	apitypes "github.com/aws/aws-sdk-go-v2/service/apigatewayv2/types"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"
	"github.com/aws/aws-sdk-go-v2/service/dynamodb"
	"github.com/aws/aws-sdk-go-v2/service/eventbridge"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	iamtypes "github.com/aws/aws-sdk-go-v2/service/iam/types"
	"github.com/aws/aws-sdk-go-v2/service/lambda"
	"github.com/google/go-cmp/cmp"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/resource"
	"reclaim/providers/providertest"
)

// motoCloud is one moto process for all worlds. Only the program's calls are delayed.
type motoCloud struct {
	at   string // of the delaying proxy
	iam  *iam.Client
	logs *cloudwatchlogs.Client
	api  *apigatewayv2.Client
	fn   *lambda.Client
	rule *eventbridge.Client
	data *dynamodb.Client

	strangerApi string // its ID
	before      string // strangers, as they were made
}

func startMotoCloud(t *testing.T) *motoCloud {
	t.Helper()
	b := providertest.Moto(t, testtool.ManagedPolicies)
	cfg := b.Session.AWS()
	m := &motoCloud{at: withLatency(t, b.URL, 10*time.Millisecond, 40*time.Millisecond),
		iam: iam.NewFromConfig(cfg), logs: cloudwatchlogs.NewFromConfig(cfg), api: apigatewayv2.NewFromConfig(cfg),
		fn: lambda.NewFromConfig(cfg), rule: eventbridge.NewFromConfig(cfg), data: dynamodb.NewFromConfig(cfg)}
	m.seed(t)
	return m
}

func (m *motoCloud) url() string { return m.at }

func (m *motoCloud) scope() string {
	return account + "/" + region + "+" + strings.TrimPrefix(m.at, "http://")
}

// world needs the world before it to have destroyed its stack, because a reset of moto takes seconds. Time is scaled so that 30 s take 1.5 s.
func (m *motoCloud) world(t *testing.T) *world {
	t.Helper()
	w := newWorld(t, "0.05", "4")
	w.cloud = m
	for _, name := range []string{"first", "updated", "replaced"} {
		w.texts[name] = w.texts[name+" for moto"]
	}
	w.use("first")
	return w
}

// seed creates the strangers' objects. It also triggers moto's slow load of managed policies before anything is measured.
func (m *motoCloud) seed(t *testing.T) {
	t.Helper()
	ctx := t.Context()
	_, err := m.iam.CreateRole(ctx,
		&iam.CreateRoleInput{RoleName: aws.String(stranger), Tags: []iamtypes.Tag{{Key: aws.String("team"), Value: aws.String("other")}},
			AssumeRolePolicyDocument: aws.String(trustsEC2)})
	must(t, err)
	_, err = m.iam.AttachRolePolicy(ctx,
		&iam.AttachRolePolicyInput{RoleName: aws.String(stranger), PolicyArn: aws.String("arn:aws:iam::aws:policy/ReadOnlyAccess")})
	must(t, err)
	_, err = m.logs.CreateLogGroup(ctx,
		&cloudwatchlogs.CreateLogGroupInput{LogGroupName: aws.String("/someone/else"), Tags: map[string]string{"team": "other"}})
	must(t, err)
	a, err := m.api.CreateApi(ctx, &apigatewayv2.CreateApiInput{Name: aws.String("orders-dev"),
		ProtocolType: apitypes.ProtocolTypeHttp, Tags: map[string]string{"team": "other"}})
	must(t, err)
	m.strangerApi = *a.ApiId
	m.before = m.strangers(t)
}

// whole: moto does not serve GetAuthorizers.
func (m *motoCloud) whole() []string {
	return slices.DeleteFunc(slices.Clone(whole), func(kind string) bool { return kind == "authorizer" })
}

func (m *motoCloud) objects(t *testing.T) []object {
	t.Helper()
	var out []object
	roles, err := m.iam.ListRoles(t.Context(), &iam.ListRolesInput{})
	must(t, err)
	for _, r := range roles.Roles {
		if *r.RoleName == stranger {
			continue
		}
		out = append(out, object{"role", *r.RoleName, aws.ToString(r.RoleId)})
		attached, err := m.iam.ListAttachedRolePolicies(t.Context(), &iam.ListAttachedRolePoliciesInput{RoleName: r.RoleName})
		must(t, err)
		for _, p := range attached.AttachedPolicies {
			out = append(out, object{kind: "attachment", physical: *r.RoleName + "|" + *p.PolicyArn})
		}
	}
	groups, err := m.logs.DescribeLogGroups(t.Context(), &cloudwatchlogs.DescribeLogGroupsInput{})
	must(t, err)
	for _, g := range groups.LogGroups {
		if *g.LogGroupName != "/someone/else" {
			out = append(out, object{"log group", *g.LogGroupName, fmt.Sprint(aws.ToInt64(g.CreationTime))})
		}
	}
	out = append(out, m.ourAPI(t)...)
	out = append(out, m.ourFunction(t)...)
	rules, err := m.rule.ListRules(t.Context(), &eventbridge.ListRulesInput{})
	must(t, err)
	for _, r := range rules.Rules {
		if *r.Name != stranger {
			out = append(out, object{kind: "rule", physical: "default|" + *r.Name})
		}
	}
	tables, err := m.data.ListTables(t.Context(), &dynamodb.ListTablesInput{})
	must(t, err)
	for _, name := range tables.TableNames {
		table, err := m.data.DescribeTable(t.Context(), &dynamodb.DescribeTableInput{TableName: aws.String(name)})
		must(t, err)
		out = append(out, object{"table", name, aws.ToString(table.Table.TableId)})
	}
	return out
}

// ourAPI lists the stack's API and its children.
func (m *motoCloud) ourAPI(t *testing.T) []object {
	t.Helper()
	var out []object
	for _, a := range m.list(t) {
		id := *a.ApiId
		if id == m.strangerApi {
			continue
		}
		out = append(out, object{kind: "api", physical: id})
		for _, i := range m.integrations(t, id) {
			out = append(out, object{kind: "integration", physical: id + "|" + *i.IntegrationId})
		}
		routes, err := m.api.GetRoutes(t.Context(), &apigatewayv2.GetRoutesInput{ApiId: a.ApiId})
		must(t, err)
		for _, r := range routes.Items {
			out = append(out, object{kind: "route", physical: id + "|" + *r.RouteId})
		}
		stages, err := m.api.GetStages(t.Context(), &apigatewayv2.GetStagesInput{ApiId: a.ApiId})
		must(t, err)
		for _, s := range stages.Items {
			out = append(out, object{"stage", id + "|" + *s.StageName, fmt.Sprint(aws.ToTime(s.CreatedDate))})
		}
	}
	return out
}

func (m *motoCloud) integrations(t *testing.T, api string) []apitypes.Integration {
	t.Helper()
	out, err := m.api.GetIntegrations(t.Context(), &apigatewayv2.GetIntegrationsInput{ApiId: aws.String(api)})
	must(t, err)
	return out.Items
}

// ourFunction is our functions and the statements of their policies.
func (m *motoCloud) ourFunction(t *testing.T) []object {
	t.Helper()
	list, err := m.fn.ListFunctions(t.Context(), &lambda.ListFunctionsInput{})
	must(t, err)
	var out []object
	for _, f := range list.Functions {
		out = append(out, object{kind: "function", physical: *f.FunctionName})
		policy, err := m.fn.GetPolicy(t.Context(), &lambda.GetPolicyInput{FunctionName: f.FunctionName})
		if err != nil {
			continue // it has none
		}
		var doc struct{ Statement []struct{ Sid string } }
		must(t, json.Unmarshal([]byte(*policy.Policy), &doc))
		for _, s := range doc.Statement {
			out = append(out, object{kind: "permission", physical: *f.FunctionName + "|" + s.Sid})
		}
	}
	return out
}

func (m *motoCloud) list(t *testing.T) []apitypes.Api {
	t.Helper()
	apis, err := m.api.GetApis(t.Context(), &apigatewayv2.GetApisInput{})
	must(t, err)
	return apis.Items
}

func (m *motoCloud) made(t *testing.T, id string) []string {
	t.Helper()
	var out []string
	for _, a := range m.list(t) {
		if a.Tags[resource.TagResource] == id {
			out = append(out, *a.ApiId)
		}
		if *a.ApiId == m.strangerApi || id != "OrdersIntegration" {
			continue
		}
		for _, i := range m.integrations(t, *a.ApiId) {
			out = append(out, *i.IntegrationId)
		}
	}
	return out
}

// assigned counts APIs and integrations. Tests call it before any delete.
func (m *motoCloud) assigned(t *testing.T) int {
	t.Helper()
	n := 0
	for _, a := range m.list(t) {
		n += 1 + len(m.integrations(t, *a.ApiId))
	}
	return n
}

func (m *motoCloud) touched(t *testing.T) string {
	t.Helper()
	return cmp.Diff(m.before, m.strangers(t))
}

// strangers writes out all that moto says of the strangers' objects.
func (m *motoCloud) strangers(t *testing.T) string {
	t.Helper()
	ctx, name := t.Context(), aws.String(stranger)
	role, err := m.iam.GetRole(ctx, &iam.GetRoleInput{RoleName: name})
	must(t, err)
	attached, err := m.iam.ListAttachedRolePolicies(ctx, &iam.ListAttachedRolePoliciesInput{RoleName: name})
	must(t, err)
	inline, err := m.iam.ListRolePolicies(ctx, &iam.ListRolePoliciesInput{RoleName: name})
	must(t, err)
	groups, err := m.logs.DescribeLogGroups(ctx, &cloudwatchlogs.DescribeLogGroupsInput{LogGroupNamePrefix: aws.String("/someone/else")})
	must(t, err)
	if len(groups.LogGroups) != 1 {
		t.Fatalf("moto holds %d log groups of the stranger, want 1", len(groups.LogGroups))
	}
	arn := strings.TrimSuffix(aws.ToString(groups.LogGroups[0].Arn), ":*")
	tags, err := m.logs.ListTagsForResource(ctx, &cloudwatchlogs.ListTagsForResourceInput{ResourceArn: aws.String(arn)})
	must(t, err)
	api, err := m.api.GetApi(ctx, &apigatewayv2.GetApiInput{ApiId: aws.String(m.strangerApi)})
	must(t, err)
	b, err := json.MarshalIndent([]any{role.Role, attached.AttachedPolicies, inline.PolicyNames, groups.LogGroups, tags.Tags,
		api.ApiId, api.Name, api.Description, api.CorsConfiguration, api.Tags, api.CreatedDate}, "", " ")
	must(t, err)
	return string(b)
}
