//go:build long

package edits

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/runner"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

// S61, S69. See the package's documentation.
func TestAGroupIsWholeOrSaidToBeSplit(t *testing.T) {
	t.Parallel()
	for i := range *unitStories {
		seed := *firstUnit + i
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			failed, log := inWorld(t, func(pl *player) {
				s := &unitStory{undoer: &undoer{player: pl}, random: rand.New(rand.NewPCG(uint64(seed), 0))}
				s.play()
			})
			if failed != nil {
				t.Fatalf("BROKEN: %s\n%s\n%s", failed.check, failed.detail, log)
			}
		})
	}
}

// A unitApp is the files of an app with four groups. Each value appears in the cloud after its name, as in "code-3".
type unitApp struct {
	values map[string]int
	// renames is set if each release gives its version and deployment new logical IDs, as the CDK does.
	renames bool
	policy  string // the DeletionPolicy of versions
}

// editedBy has the resources that a user would name to deploy each value.
var editedBy = map[string][]string{
	"code": {"Fn"}, "get": {"Inner/Get"}, "post": {"Inner/Post"}, "news": {"Left", "Right"}, "image": {"Canary", "Web"}, "loose": {"Loose"},
}

// unitMembers has the names under which the status may report each group.
var unitMembers = map[string][]string{
	"function": {"Fn", "Live"}, "API": {"Inner/Get", "Inner/Post", "Inner/Prod"}, "topic": {"Left", "Right"}, "services": {"Canary", "Web"},
}

// suffix returns the end of a generated logical ID, which changes with some values if the app renames.
func (a unitApp) suffix(first, second string) string {
	if !a.renames {
		return strings.Repeat("0", 10)
	}
	return fmt.Sprintf("%05d%05d", a.values[first], a.values[second])
}

func (a unitApp) template() string {
	return fmt.Sprintf(`Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {Service: lambda.amazonaws.com}}]}
  Fn:
    Type: AWS::Lambda::Function
    Properties: {Description: code-%[1]d, Runtime: python3.13, Handler: index.run, Role: !GetAtt Role.Arn, Code: {ZipFile: "run = %[1]d"}}
  Version%[2]s: {Type: AWS::Lambda::Version, DeletionPolicy: %[3]s, Properties: {FunctionName: !Ref Fn}}
  Live: {Type: AWS::Lambda::Alias, Properties: {Name: live, FunctionName: !Ref Fn, FunctionVersion: !GetAtt Version%[2]s.Version}}
  Inner: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: api.yaml}}
  News: {Type: AWS::SNS::Topic, Properties: {TopicName: news-%[4]d}}
  Left: {Type: AWS::SSM::Parameter, Properties: {Name: left, Type: String, Value: !Ref News}}
  Right: {Type: AWS::SSM::Parameter, Properties: {Name: right, Type: String, Value: !Ref News}}
  Cluster: {Type: AWS::ECS::Cluster}
  Task: {Type: AWS::ECS::TaskDefinition, Properties: {Family: shop, ContainerDefinitions: [{Name: app, Image: "app:image-%[5]d", Memory: 128}]}}
  Canary: {Type: AWS::ECS::Service, Properties: {ServiceName: canary, Cluster: !Ref Cluster, TaskDefinition: !Ref Task}}
  Web: {Type: AWS::ECS::Service, Properties: {ServiceName: web, Cluster: !Ref Cluster, TaskDefinition: !Ref Task}}
  Loose: {Type: AWS::SSM::Parameter, Properties: {Name: loose, Type: String, Value: loose-%[6]d}}
`, a.values["code"], a.suffix("code", "code"), a.policy, a.values["news"], a.values["image"], a.values["loose"])
}

func (a unitApp) apiTemplate() string {
	method := func(id string) string {
		name := strings.ToLower(id)
		return fmt.Sprintf(`  %s:
    Type: AWS::ApiGateway::Method
    Properties:
      {RestApiId: !Ref Api, ResourceId: !GetAtt Api.RootResourceId, HttpMethod: %s, AuthorizationType: NONE,
       Integration: {Type: HTTP_PROXY, IntegrationHttpMethod: GET, Uri: "https://example.com/%s-%d"}}
`, id, strings.ToUpper(id), name, a.values[name])
	}
	return fmt.Sprintf(`Resources:
  Api: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop}}
  Deployment%[1]s: {Type: AWS::ApiGateway::Deployment, DependsOn: [Get, Post], Properties: {RestApiId: !Ref Api}}
  Prod: {Type: AWS::ApiGateway::Stage, Properties: {RestApiId: !Ref Api, StageName: prod, DeploymentId: !Ref Deployment%[1]s}}
`, a.suffix("get", "post")) + method("Get") + method("Post")
}

// A unitStory plays releases with random ticks, --only, kills, failures and retries, and may end with a rollback.
type unitStory struct {
	*undoer
	random *rand.Rand
	files  unitApp
	edits  int // makes each value new
}

func (s *unitStory) oneIn(n int) bool { return s.random.IntN(n) == 0 }

func (s *unitStory) anyOf(texts ...string) string { return texts[s.random.IntN(len(texts))] }

func (s *unitStory) play() {
	s.files = unitApp{values: map[string]int{}, renames: !s.oneIn(3), policy: s.anyOf("Delete", "Retain")}
	s.deployAll()
	for range 1 + s.random.IntN(3) {
		s.release()
	}
	s.deployAll()
	if s.oneIn(2) {
		s.rollBackRelease()
	}
}

func (s *unitStory) checkOutFiles() command.Invocation {
	s.note("%+v", s.files)
	s.write("shop.yaml", s.files.template())
	s.write("api.yaml", s.files.apiTemplate())
	return command.Invocation{Verb: command.Deploy, Targets: []string{s.write("reclaim.yaml", "stacks: {shop: {template: shop.yaml}}")}}
}

// edit gives a few values new numbers, and returns the name of the last.
func (s *unitStory) edit() (value string) {
	for range 1 + s.random.IntN(3) {
		s.edits++
		value = s.anyOf(lists.SortedKeys(editedBy)...)
		s.files.values[value] = s.edits
	}
	return value
}

// deployAll deploys the files with every approval, which must finish every group.
func (s *unitStory) deployAll() {
	inv := s.checkOutFiles()
	exit, _ := s.judge(mishap{}, s.command(s.approved(inv)))
	if exit != deploy.ExitDone {
		fail("a deploy with all approvals has failed", "exit %d", exit)
	}
	s.checkLive(lists.SortedKeys(editedBy)...)
	if split := s.splitMembers(); len(split) > 0 {
		fail("the status reports a split after a whole deploy", "%v", split)
	}
}

// release deploys some edits in a random way. After a mishap, it mostly repeats the command.
func (s *unitStory) release() {
	urgent := s.edit()
	inv := s.checkOutFiles()
	send := s.tickAtRandom(inv)
	hasOnly := s.oneIn(2)
	switch {
	case hasOnly:
		inv.Only = []string{s.anyOf(editedBy[urgent]...)}
		send = s.command(s.completed(inv))
	case s.oneIn(3):
		send = s.command(s.approved(inv, plan.ApprovalReplace))
	}
	exit, struck := s.judge(s.drawMishap(), send)
	if struck && !s.oneIn(4) {
		exit, _ = s.judge(mishap{}, send)
	}
	if hasOnly && exit == deploy.ExitDone {
		s.checkLive(urgent)
	}
}

func (s *unitStory) drawMishap() mishap {
	kinds := []mishapKind{"", killed, killedAfterCall, denied}
	kind := kinds[s.random.IntN(len(kinds))]
	if kind == killed { // It has three occasions for each call.
		return mishap{kind, s.random.IntN(20)}
	}
	return mishap{kind, s.random.IntN(4)}
}

// completed returns the arguments of a deploy with --only, with its approvals. If the deploy lacks a name, it must send
// nothing, and the suggested command is returned instead.
func (s *unitStory) completed(inv command.Invocation) []string {
	part := must(s.planOf(inv).Select(nil))
	args := inv.Args()
	if len(part.Unnamed()) == 0 {
		return append(args, slices.Concat(lists.Map(part.Items, func(it plan.Item) []string { return it.FlagsBeyond(nil) })...)...)
	}
	earlierCalls := len(s.cloud.Log())
	exit := s.run(args...)
	if sent := changingCalls(s.cloud, earlierCalls); exit != deploy.ExitBlocked || len(sent) > 0 {
		fail("--only has not refused a part of a group", "exit %d, %d calls", exit, len(sent))
	}
	return s.firstSuggestion()
}

// A sender runs one command in a process, and returns its exit code.
type sender func(*process) (exit int)

func (s *unitStory) command(args []string) sender {
	return func(p *process) int { return s.runIn(p, append(slices.Clone(args), "--parallel", "1")) }
}

// tickAtRandom deploys as the terminal UI does, with a quarter of the resources unticked.
func (s *unitStory) tickAtRandom(inv command.Invocation) sender {
	return func(p *process) (exit int) {
		defer time.Sleep(rest)
		defer p.end()
		p.Parallel = 1
		exit = deploy.ExitError
		plans, err := p.Planner.Open(p.ctx, inv)
		if err != nil || plans.Err() != nil { // The process is killed.
			return exit
		}
		step := plans.Steps[0]
		s.notePlan(step.Change)
		ticked := lists.Where(step.Change.Plan.Items, func(it *plan.Item) bool { return it.CanRun() && !s.oneIn(4) })
		s.note("ticked: %v", lists.Map(ticked, (*plan.Item).Ref))
		_, err = p.Runner.Run(p.ctx, runner.ProposeTicked(plans, []runner.Ticked{{Step: step, Items: ticked}}), runner.Hooks{
			Ended: func(run *runner.StackRun) {
				if run.Result != nil {
					s.noteResult(*run.Result)
					exit = run.Result.Exit
				}
			},
		})
		s.note("error: %v", err)
		return exit
	}
}

// rollBackRelease deploys one more release, and rolls it back with a mishap and then without.
func (s *unitStory) rollBackRelease() {
	earlier := maps.Clone(s.files.values)
	s.edit()
	s.deployAll()
	runs := s.runs()
	back := s.approved(command.ReleaseRollback(runs[len(runs)-1].ID))
	exit, struck := s.judge(s.drawMishap(), s.command(back))
	if struck && exit != deploy.ExitDone {
		exit, _ = s.judge(mishap{}, s.command(append(back, "--resume")))
	}
	if exit != deploy.ExitDone {
		fail("the rollback has failed", "exit %d", exit)
	}
	s.files.values = earlier
	s.checkLive(lists.SortedKeys(editedBy)...)
}

// judge runs a command with a mishap, and checks each group against the cloud.
func (s *unitStory) judge(m mishap, send sender) (exit int, struck bool) {
	before := s.groups()
	p := s.start()
	p.expect(m)
	s.note("mishap: %v", m)
	exit = send(p)
	struck = p.struck()
	s.checkSplitsAreReported()
	for name, now := range s.groups() {
		hasSplitIt := now.isSplit() && now != before[name]
		switch {
		case hasSplitIt && exit == deploy.ExitDone:
			fail("a command has split a group, and exited 0", "%s has %v, and had %v", name, now, before[name])
		case hasSplitIt && !struck:
			fail("a command has split a group without a mishap", "%s has %v, and had %v", name, now, before[name])
		}
	}
	if struck {
		s.recover()
		s.checkSplitsAreReported()
	}
	return exit, struck
}

func (s *unitStory) checkSplitsAreReported() {
	reported := s.splitMembers()
	for name, now := range s.groups() {
		isReported := slices.ContainsFunc(unitMembers[name], func(member string) bool { return slices.Contains(reported, member) })
		if now.isSplit() && !isReported {
			fail("the status does not say that a split group may be down", "%s has %v; the status names %v", name, now, reported)
		}
	}
}

// splitMembers returns the names that the status has under MAY BE DOWN.
func (s *unitStory) splitMembers() (members []string) {
	p := s.start()
	defer p.end()
	condition := must(p.StackInfo.Status(p.ctx, s.stack)).Condition
	if condition == nil {
		return nil
	}
	nameOf := func(member stackinfo.Subject) string { return cmp.Or(member.Name, member.ID) }
	for _, split := range condition.Split {
		members = append(members, lists.Map(slices.Concat(split.Changed, split.Unsure, split.Unchanged), nameOf)...)
	}
	return members
}

// sides are the values that the two halves of a group have in the cloud, such as a function and what its alias serves.
type sides struct{ one, other string }

func (s sides) isSplit() bool { return s.one != s.other }

var markedValue = regexp.MustCompile(`\b(code|get|post|news|image|loose)-\d+\b`)

func markedValuesIn(v any) string {
	return strings.Join(slices.Compact(slices.Sorted(slices.Values(markedValue.FindAllString(encode(v), -1)))), " ")
}

// groups reads the sides of each group from the cloud. It is empty before the first deploy.
func (s *unitStory) groups() map[string]sides {
	state := s.cloud.State()
	if len(state.Functions) == 0 {
		return nil
	}
	existing := lists.Filter(state.Resources, func(r *awssim.Resource) bool { return r.GoneAt.IsZero() })
	named := func(property string, name any) *awssim.Resource {
		return lists.Filter(existing, func(r *awssim.Resource) bool { return r.Model[property] == name })[0]
	}
	served := func(pointer *awssim.Resource) string { return markedValuesIn(state.ServedBy(pointer).Frozen) }
	imageOf := func(service string) string {
		isItsTask := func(r *awssim.Resource) bool { return r.ID == named("ServiceName", service).Model["TaskDefinition"] }
		return markedValuesIn(lists.Filter(state.Resources, isItsTask)[0].Model)
	}
	methods := []any{named("HttpMethod", "GET").Model, named("HttpMethod", "POST").Model}
	loose := markedValuesIn(named("Name", "loose").Model)
	return map[string]sides{
		"function": {markedValuesIn(state.Functions[0].Description), served(named("Name", "live"))},
		"API":      {markedValuesIn(methods), served(named("StageName", "prod"))},
		"topic":    {markedValuesIn(named("Name", "left").Model), markedValuesIn(named("Name", "right").Model)},
		"services": {imageOf("canary"), imageOf("web")},
		"loose":    {loose, loose},
	}
}

// checkLive requires that both sides of some group have each of these values as the files do.
func (s *unitStory) checkLive(values ...string) {
	groups := slices.Collect(maps.Values(s.groups()))
	for _, name := range values {
		wanted := fmt.Sprint(name, "-", s.files.values[name])
		hasIt := func(g sides) bool { return !g.isSplit() && slices.Contains(strings.Fields(g.one), wanted) }
		if !slices.ContainsFunc(groups, hasIt) {
			fail("an edit is not live after exit code 0", "%s is not in %v", wanted, groups)
		}
	}
}
