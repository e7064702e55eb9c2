//go:build long

package edits

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

// S24. See the package's documentation.
func TestARollbackReturnsToWhatEachResourceHad(t *testing.T) {
	t.Parallel()
	for i := range *undos {
		for _, forgets := range []bool{false, true} {
			seed := *firstUndo + i
			t.Run(fmt.Sprint(seed, "/forgets=", forgets), func(t *testing.T) {
				t.Parallel()
				failed, log := inWorld(t, func(pl *player) {
					pl.forgetsUnapplied = forgets
					s := &partialStory{undoer: &undoer{player: pl}, random: rand.New(rand.NewPCG(uint64(seed), 0))}
					s.play()
				})
				if failed != nil {
					t.Fatalf("BROKEN: %s\n%s\n%s", failed.check, failed.detail, log)
				}
			})
		}
	}
}

// A shop is the files of an app. Each physical name starts with "the-" and the logical ID.
type shop struct {
	queues   map[string]int // the delay of each queue, by logical ID
	level    int            // a parameter, which two resources and an output use
	nested   int            // the value of a resource in a nested stack
	code     int            // of a function with a version and an alias
	name     int            // of a topic, which a new name replaces
	retained bool           // versions have a Retain policy, as in SAM
}

func (s shop) clone() shop {
	s.queues = maps.Clone(s.queues)
	return s
}

func (s shop) template() string {
	policy := map[bool]string{true: "Retain", false: "Delete"}[s.retained]
	text := fmt.Sprintf(`Parameters: {Level: {Type: String, Default: "%[1]d"}}
Outputs:
  Level: {Value: !Ref Level}
  Jobs: {Value: !Sub "${Jobs.Arn}/%[6]d"}
Resources:
  Left: {Type: AWS::SSM::Parameter, Properties: {Name: the-Left, Type: String, Value: !Ref Level}}
  Right: {Type: AWS::SSM::Parameter, Properties: {Name: the-Right, Type: String, Value: !Sub "${Jobs.Arn}/${Level}"}}
  Inner: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: inner.yaml, Parameters: {Queue: !GetAtt Jobs.Arn, Size: %[2]d}}}
  News: {Type: AWS::SNS::Topic, Properties: {TopicName: the-News%[3]d}}
  Role:
    Type: AWS::IAM::Role
    Properties:
      RoleName: the-Role
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {Service: lambda.amazonaws.com}}]}
  Api:
    Type: AWS::Lambda::Function
    Properties: {FunctionName: the-Api, Runtime: python3.13, Handler: index.run, Role: !GetAtt Role.Arn, Code: {ZipFile: "run = %[4]d"}}
  Version%[4]d: {Type: AWS::Lambda::Version, DeletionPolicy: %[5]s, Properties: {FunctionName: !Ref Api}}
  Live: {Type: AWS::Lambda::Alias, Properties: {Name: live, FunctionName: !Ref Api, FunctionVersion: !GetAtt Version%[4]d.Version}}
`, s.level, s.nested, s.name, s.code, policy, s.queues["Jobs"])
	for _, id := range lists.SortedKeys(s.queues) {
		text += fmt.Sprintf("  %s: {Type: AWS::SQS::Queue, Properties: {QueueName: the-%[1]s, DelaySeconds: %d}}\n", id, s.queues[id])
	}
	return text
}

const innerTemplate = `Parameters: {Queue: {Type: String}, Size: {Type: String}}
Resources:
  Limit: {Type: AWS::SSM::Parameter, Properties: {Name: the-Size, Type: String, Value: !Sub "${Queue}/${Size}"}}
`

// A partialStory plays releases that leave something out, and rolls some of them back.
type partialStory struct {
	*undoer
	random     *rand.Rand
	files      shop
	edits      int      // makes each value new
	rolledBack []string // the runs, whose holds the next whole deploy ends
	isHeld     bool
}

func (s *partialStory) play() {
	s.files = shop{queues: map[string]int{"Jobs": 0, "Mail": 0}, retained: s.random.IntN(2) == 0}
	s.write("inner.yaml", innerTemplate)
	s.mustExit(s.approved(s.checkOutFiles()), deploy.ExitDone)
	for left := 2 + s.random.IntN(3); left > 0; left-- {
		before, earlierFiles := s.live(), s.files.clone()
		earlierRuns, earlierCalls := len(s.runs()), len(s.cloud.Log())
		s.deployEdits()
		if left > 1 && s.random.IntN(3) > 0 {
			continue
		}
		s.rollBackTo(before, s.runs()[earlierRuns].ID, s.namesCalledSince(earlierCalls))
		s.files = earlierFiles
	}
}

func (s *partialStory) checkOutFiles() command.Invocation {
	s.note("%+v", s.files)
	s.write("shop.yaml", s.files.template())
	inv := command.Invocation{Verb: command.Deploy, Targets: []string{s.write("reclaim.yaml", "stacks: {shop: {template: shop.yaml}}")}}
	inv.Moves = []string{plan.MoveNone}
	return inv
}

// edit makes a random edit that needs only --yes, and returns a value of --only that deploys it.
func (s *partialStory) edit() (only string) {
	s.edits++
	switch s.random.IntN(5) {
	case 0:
		s.files.level = s.edits
		return []string{"Left", "Right"}[s.random.IntN(2)]
	case 1:
		s.files.nested = s.edits
		return "Inner"
	case 2:
		s.files.code = s.edits
		return "Api"
	case 3:
		id := fmt.Sprint("Queue", s.edits, "x")
		s.files.queues[id] = 0
		return id
	}
	id := []string{"Jobs", "Mail"}[s.random.IntN(2)]
	s.files.queues[id] = s.edits
	return id
}

// deployEdits deploys a few edits, of which at least one is applied.
func (s *partialStory) deployEdits() {
	if added := lists.SortedKeys(s.files.queues)[2:]; len(added) > 0 && s.random.IntN(3) == 0 {
		delete(s.files.queues, added[0])
	}
	other := s.edit()
	urgent := s.edit()
	if s.random.IntN(3) == 0 {
		s.files.name = s.edits
	}
	inv := s.checkOutFiles()
	kind := s.random.IntN(4)
	if s.isHeld { // Only a whole commit deploys.
		kind = 0
	}
	s.isHeld = false
	switch kind {
	case 0:
		s.mustExit(s.endingHolds(s.approved(inv)), deploy.ExitDone)
	case 1:
		s.mustExit(s.endingHolds(s.approved(inv, plan.ApprovalReplace)), deploy.ExitDone, deploy.ExitBlocked)
	case 2:
		inv.Only = []string{urgent}
		s.mustExit(s.endingHolds(s.approvedInPart(inv)), deploy.ExitDone)
	case 3:
		isNeeded := other == urgent || other == "Jobs" // Others depend on that queue.
		s.deployUnticking(inv, func(it *plan.Item) bool { return strings.HasPrefix(it.ID, other) && !isNeeded })
	}
}

func (s *partialStory) endingHolds(args []string) []string {
	return append(args, command.Each("--end-hold", s.rolledBack)...)
}

// approvedInPart returns the arguments of a deploy with --only, with the approvals that the selected part needs.
func (s *partialStory) approvedInPart(inv command.Invocation) []string {
	p := s.start()
	defer p.end()
	args := inv.Args()
	for _, it := range must(must(p.Planner.Open(p.ctx, inv)).Steps[0].Change.Plan.Select(nil)).Items {
		args = append(args, it.FlagsBeyond(nil)...)
	}
	return args
}

// deployUnticking deploys as the terminal UI does.
func (s *partialStory) deployUnticking(inv command.Invocation, isUnticked func(*plan.Item) bool) {
	defer time.Sleep(rest)
	p := s.start()
	defer p.end()
	plans := must(p.Planner.Open(p.ctx, inv))
	step := plans.Steps[0]
	s.notePlan(step.Change)
	ticked := lists.Where(step.Change.Plan.Items, func(it *plan.Item) bool { return it.CanRun() && !isUnticked(it) })
	proposal := runner.ProposeTicked(plans, []runner.Ticked{{Step: step, Items: ticked}})
	must(p.Runner.Run(p.ctx, proposal, runner.Hooks{Ended: func(run *runner.StackRun) {
		check(run.Err)
		s.noteResult(*run.Result)
	}}))
}

func (s *partialStory) mustExit(args []string, wanted ...int) (exit int) {
	exit = s.run(args...)
	if !slices.Contains(wanted, exit) {
		fail("a command has the wrong exit code", "exit %d, want %v", exit, wanted)
	}
	return exit
}

// rollBackTo rolls a run back with --yes, and then with the approvals that are left. written has the release's names.
func (s *partialStory) rollBackTo(before map[string]string, run string, written []string) {
	s.rolledBack = append(s.rolledBack, run)
	s.isHeld = true
	back := command.ReleaseRollback(run)
	earlierCalls := len(s.cloud.Log())
	exit := s.mustExit(back.Args(), deploy.ExitDone, deploy.ExitBlocked)
	now := s.live()
	for name, had := range before {
		isToCreate := now[name] == ""
		mayNeedApproval := isToCreate || strings.HasPrefix(name, "output ") // Outputs wait for all creates and updates.
		if now[name] != had && (exit == deploy.ExitDone || !mayNeedApproval) {
			fail("--yes has not restored a value", "%s has %s, and had %s", name, now[name], had)
		}
	}
	s.checkSendsNothing(back)

	for _, it := range lists.Where(s.planOf(back).Items, prepare.IsChange) {
		if slices.Contains(it.Needs, plan.ApprovalOverwrite) {
			fail("the rollback overwrites somebody's work", "%s", it.ID)
		}
	}
	s.mustExit(s.approved(back), deploy.ExitDone)
	if now := s.live(); !maps.Equal(now, before) {
		fail("the cloud differs from that before the release", "now:  %v\nthen: %v", now, before)
	}
	for _, name := range s.namesCalledSince(earlierCalls) {
		if !slices.Contains(written, name) {
			fail("the rollback has touched what the release did not write", "%s", name)
		}
	}
	s.checkSendsNothing(back)
}

func (s *partialStory) checkSendsNothing(inv command.Invocation) {
	earlierCalls := len(s.cloud.Log())
	s.mustExit(inv.Args(), deploy.ExitDone, deploy.ExitBlocked)
	if sent := changingCalls(s.cloud, earlierCalls); len(sent) > 0 {
		fail("the repeated rollback has sent a change", "%s", sent[0].Operation)
	}
}

func changingCalls(cloud *awssim.Server, since int) []awssim.Request {
	return lists.Filter(cloud.LogAfter(since), func(call awssim.Request) bool { return call.Changing })
}

// namesCalledSince returns the physical names, without their numbers, that the later changing calls mention.
func (s *partialStory) namesCalledSince(call int) []string {
	calls := encode(changingCalls(s.cloud, call))
	names := []string{"the-Left", "the-Right", "the-Size", "the-News", "the-Role", "the-Api", "the-Mail", "the-Queue"}
	return lists.Filter(names, func(name string) bool { return strings.Contains(calls, name) })
}

// live returns what each resource and output has. The alias has the code that it serves.
func (s *partialStory) live() map[string]string {
	state := s.cloud.State()
	has := map[string]string{"the-Api": state.Functions[0].CodeSha256}
	existing := lists.Filter(state.Resources, func(r *awssim.Resource) bool { return r.GoneAt.IsZero() })
	for _, r := range existing {
		switch r.Type {
		case "AWS::SQS::Queue":
			has[fmt.Sprint(r.Model["QueueName"])] = fmt.Sprint(r.Model["DelaySeconds"])
		case "AWS::SSM::Parameter":
			has[fmt.Sprint(r.Model["Name"])] = fmt.Sprint(r.Model["Value"])
		case "AWS::SNS::Topic":
			has[fmt.Sprint(r.Model["TopicName"])] = "exists"
		case "AWS::Lambda::Alias":
			isServed := func(v *awssim.Resource) bool {
				return strings.HasSuffix(v.ID, fmt.Sprint(":the-Api:", r.Model["FunctionVersion"]))
			}
			has["alias"] = fmt.Sprint(existing[slices.IndexFunc(existing, isServed)].Model["CodeSha256"])
		}
	}
	p := s.start()
	defer p.end()
	for _, o := range s.outputs(p) {
		has["output "+o.Name] = o.Value.Reveal()
	}
	return has
}

// forgetUnapplied makes a process store its runs as version 0.7 did.
func forgetUnapplied(env *workspace.Env) {
	open := env.OpenStore
	env.OpenStore = func(location string, o workspace.StoreOptions) (workspace.Store, error) {
		store, err := open(location, o)
		if err != nil {
			return nil, err
		}
		return forgetfulStore{store}, nil
	}
}

type forgetfulStore struct{ workspace.Store }

func (s forgetfulStore) Release(ctx context.Context, fence record.Fence, run record.Run) error {
	run.Unapplied = nil
	return s.Store.Release(ctx, fence, run)
}
