//go:build long

package month

import (
	"encoding/json"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
	"reclaim/providers/awssim/models"
)

// A configuration is what a function or a version runs with.
type configuration struct {
	MemorySize  int
	Environment struct{ Variables map[string]string }
}

// A view is what the cloud gives the app's callers.
type view struct {
	worker, alias  configuration
	aliasCode      string // a hash, as is workerCode
	workerCode     string
	authorization  string
	queues, tables []string
	delays         map[string]string // by queue
	topics         []string          // to which the functions may publish
	path, label    string
}

func (m *month) view() view {
	state := m.cloud.State()
	v := view{delays: map[string]string{}, tables: lists.Map(state.Tables, func(t *awssim.Table) string { return t.Name })}
	v.topics = grantedTopics(state.Roles[0])
	for _, f := range state.Functions {
		if f.Name == "worker" {
			m.convert(f.FunctionConfig, &v.worker)
			v.workerCode = f.CodeSha256
		}
	}
	for _, r := range state.Resources {
		switch {
		case !r.GoneAt.IsZero():
		case r.Type == "AWS::SQS::Queue":
			v.queues = append(v.queues, path.Base(r.ID))
			v.delays[path.Base(r.ID)] = fmt.Sprint(r.Model["DelaySeconds"])
		case r.Type == "AWS::Lambda::Alias":
			served := m.servedBy(state, r)
			m.convert(served["configuration"], &v.alias)
			v.aliasCode = fmt.Sprint(served["codeSha256"])
			v.label = models.Text(r.Model, "Description")
		case r.Type == "AWS::ElasticLoadBalancingV2::TargetGroup":
			v.path = models.Text(r.Model, "HealthCheckPath")
		case r.Type == "AWS::ApiGateway::Stage":
			var method struct{ AuthorizationType string }
			m.convert(m.servedBy(state, r)["GET /"], &method)
			v.authorization = method.AuthorizationType
		}
	}
	return v
}

const topicARN = "arn:aws:sns:eu-west-1:123456789012:"

var topicInPolicy = regexp.MustCompile(topicARN + `([\w-]+)`)

// grantedTopics returns the names of the topics in a role's inline policies.
func grantedTopics(role *awssim.Role) []string {
	matches := topicInPolicy.FindAllStringSubmatch(fmt.Sprint(role.Inline), -1)
	return lists.Map(matches, func(match []string) string { return match[1] })
}

func (tm *team) servedBy(state awssim.State, pointer *awssim.Resource) map[string]any {
	served := state.ServedBy(pointer)
	if served == nil {
		tm.Fatalf("%s serves nothing", pointer.ID)
	}
	return served.Frozen
}

func (tm *team) convert(from, into any) {
	text, err := json.Marshal(from)
	tm.must(err)
	tm.must(json.Unmarshal(text, into))
}

// checkNothingInUseIsGone holds after every command.
func (m *month) checkNothingInUseIsGone() {
	m.Helper()
	if m.tables == nil {
		return
	}
	v := m.view()
	if len(v.tables) != len(m.tables) {
		m.Fatalf("the tables are %q, want %v", v.tables, m.tables)
	}
	m.checkMayPublish(v, v.worker)
	if m.source.versioning != pinned { // A pinned version keeps its variables, whatever the release does.
		m.checkMayPublish(v, v.alias)
	}
	for _, c := range []configuration{v.worker, v.alias} {
		if queue := path.Base(c.Environment.Variables["QUEUE"]); !slices.Contains(v.queues, queue) {
			m.Fatalf("callers use %s, but the queues are %q", queue, v.queues)
		}
		for variable, want := range m.tables {
			got, isSet := c.Environment.Variables[variable]
			if (isSet && got != want) || !slices.Contains(v.tables, want) {
				m.Fatalf("%s is %s, but the data is in %s, and the tables are %q", variable, got, want, v.tables)
			}
		}
	}
}

func (m *month) checkMayPublish(v view, c configuration) {
	m.Helper()
	if topic := c.Environment.Variables["REPORTS"]; topic != "" && !slices.Contains(v.topics, topic) {
		m.Fatalf("live code uses %s, but its role allows %q", topic, v.topics)
	}
}

// checkCallersGet compares what the stack api serves with a commit. An excused alias may serve anything.
func (m *month) checkCallersGet(want source, isAliasExcused bool) {
	m.Helper()
	v := m.view()
	describe := func(c configuration) string {
		_, hasCoupons := c.Environment.Variables["COUPONS"]
		return fmt.Sprint(c.Environment.Variables["MODE"], " ", path.Base(c.Environment.Variables["QUEUE"]), " ", hasCoupons,
			" ", c.Environment.Variables["REPORTS"])
	}
	wanted := fmt.Sprint("m", want.mode, " ", want.queueName(), " ", want.hasCoupons, " ", want.reportsTopic())
	if got := describe(v.worker); got != wanted {
		m.Fatalf("the worker has %s, want %s", got, wanted)
	}
	if known, isKnown := m.codeHashes[want.code]; isKnown && known != v.workerCode {
		m.Fatalf("the worker lacks the code %d", want.code)
	}
	m.codeHashes[want.code] = v.workerCode
	isAliasRight := describe(v.alias) == wanted && v.aliasCode == v.workerCode
	if !isAliasRight && !isAliasExcused {
		m.Fatalf("the alias serves %s and the code %s, want %s and %s", describe(v.alias), v.aliasCode, wanted, v.workerCode)
	}
	if !slices.Equal(v.topics, strings.Fields(want.reportsTopic())) {
		m.Fatalf("the role allows %q, want %q", v.topics, want.reportsTopic())
	}
	if v.authorization != want.authorization() {
		m.Fatalf("the stage's authorization is %s, want %s", v.authorization, want.authorization())
	}
	if v.worker.MemorySize != m.workerMemory {
		m.Fatalf("the worker has %d MB, but was given %d MB", v.worker.MemorySize, m.workerMemory)
	}
}
