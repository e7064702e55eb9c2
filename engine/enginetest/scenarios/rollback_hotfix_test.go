package scenarios

import (
	flags "flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// These tests check that a rollback returns to a state that has run, whatever partial deploys lie between (S24).

var hotfixStories = flags.Int("hotfix-stories", 10, "the number of stories in TestASuccessfulRollbackEndsInAStateThatHasRun")

// versions has the number of the last edit of each resource in an app of two stacks. The stack data has the parameters Mode and
// Cache. The stack api has a copy of Mode, and the functions Api and Worker, each version of which needs a grant of its own.
type versions map[string]int

const (
	dataOfVersions = `Resources:
  Mode: {Type: AWS::SSM::Parameter, Properties: {Name: mode, Type: String, Value: "%d"}}
  Cache: {Type: AWS::SSM::Parameter, Properties: {Name: cache, Type: String, Value: "%d"}}
Outputs:
  Mode: {Value: !GetAtt Mode.Value, Export: {Name: mode}}
`
	apiOfVersions = `Resources:
  Copy: {Type: AWS::SSM::Parameter, Properties: {Name: copy, Type: String, Value: !ImportValue mode}}
  Page: {Type: AWS::SSM::Parameter, Properties: {Name: page, Type: String, Value: "%d"}}
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}
  Policy:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: files
      Roles: [!Ref Role]
      PolicyDocument: {Statement: [{Effect: Allow, Action: "s3:GetObject", Resource: ["arn:aws:s3:::api-%[2]d", "arn:aws:s3:::worker-%[3]d"]}]}
  Api:
    Type: AWS::Lambda::Function
    DependsOn: Policy
    Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.run, Description: api-%[2]d, Code: {ZipFile: api-%[2]d}}
  Worker:
    Type: AWS::Lambda::Function
    DependsOn: Policy
    Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.run, Description: worker-%[3]d, Code: {ZipFile: worker-%[3]d}}
`
)

// deployVersions writes the app, and deploys it.
func (w world) deployVersions(v versions, args ...string) (exit int, out string) {
	w.WriteFile("data.yaml", fmt.Sprintf(dataOfVersions, v["Mode"], v["Cache"]))
	w.WriteFile("api.yaml", fmt.Sprintf(apiOfVersions, v["Page"], v["Api"], v["Worker"]))
	project := w.WriteFile("reclaim.yaml", "stacks: {data: {template: data.yaml}, api: {template: api.yaml}}")
	return w.try(0, slices.Concat([]string{"deploy", project}, args, unattended)...)
}

var grantOfVersion = regexp.MustCompile(`(api|worker)-\d+`)

// liveVersions describes what the cloud has of each stack.
func (w world) liveVersions() map[string]string {
	settings, live := w.settingValues(), w.liveApp()
	grants := slices.Compact(slices.Sorted(slices.Values(grantOfVersion.FindAllString(live.policies, -1))))
	return map[string]string{
		"data": fmt.Sprintln("data", settings["mode"], settings["cache"]),
		"api":  fmt.Sprintln("api", settings["copy"], settings["page"], live.function("Api").Description, live.function("Worker").Description, grants),
	}
}

var heldRelease = regexp.MustCompile(`"release":"(e-\w+)"`)

// heldRuns returns the releases that the stacks hold, or only one of them.
func (w world) heldRuns(stack ...string) []string {
	_, out := w.try(0, append([]string{"status", "--json"}, stack...)...)
	return lists.Unique(lists.Map(heldRelease.FindAllStringSubmatch(out, -1), func(match []string) string { return match[1] }))
}

// A hotfixStory is a team that merges edits, releases them, sends hotfixes and rolls back, at random.
type hotfixStory struct {
	world
	dice    *rand.Rand
	source  versions
	edits   int
	deploys []string        // a run of each deploy that has sent something, and that the team has not gone back on
	hasRun  map[string]bool // what liveVersions has shown after a successful deploy
}

func TestASuccessfulRollbackEndsInAStateThatHasRun(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	var rollbacks, pastHotfix atomic.Int32
	t.Cleanup(func() {
		testtool.WantPlayed(t, "successful rollbacks", int(rollbacks.Load()), *hotfixStories)
		testtool.WantPlayed(t, "of them past a hotfix", int(pastHotfix.Load()), *hotfixStories/4)
	})
	for seed := range uint64(*hotfixStories) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inWorld(t, func(w world) {
				s := &hotfixStory{world: w, dice: rand.New(rand.NewPCG(seed, 0)), source: versions{}, hasRun: map[string]bool{}}
				s.release()
				s.deploys = nil
				for range 3 {
					s.work()
					isDone, hasStopped := s.rollBack()
					if isDone {
						rollbacks.Add(1)
					}
					if isDone && hasStopped {
						pastHotfix.Add(1)
					}
				}
			})
		})
	}
}

// work plays a release, which may fail, and some hotfixes. An edit may be merged that none of those should send.
func (s *hotfixStory) work() {
	all := []string{"Mode", "Cache", "Page", "Api", "Worker"}
	if s.dice.IntN(3) == 0 {
		s.hotfix()
	}
	s.edit(all)
	s.edit(all)
	if s.dice.IntN(4) == 0 {
		s.Cloud.AddFault(refusal(putSettings, "The description is not allowed."))
	}
	s.release()
	s.Cloud.ClearFaults()
	for range s.dice.IntN(3) {
		if s.dice.IntN(3) == 0 {
			s.edit(all)
		}
		s.hotfix()
	}
}

// edit merges an edit of one of some resources.
func (s *hotfixStory) edit(ids []string) (id string) {
	id = ids[s.dice.IntN(len(ids))]
	s.edits++
	s.source[id] = s.edits
	return id
}

func (s *hotfixStory) send(args ...string) {
	s.Log(s.source)
	exit, out := s.deployVersions(s.source, args...)
	if started := startedRun.FindStringSubmatch(out); started != nil {
		s.deploys = append(s.deploys, started[1])
	}
	live := s.liveVersions()
	s.hasRun[live["data"]] = true // A release fails only in api, which comes second.
	if exit == deploy.ExitDone {
		s.hasRun[live["api"]] = true
	}
}

func (s *hotfixStory) release() {
	s.send(lists.Map(s.heldRuns(), func(run string) string { return "--end-hold=" + run })...)
}

// hotfix deploys one edit with --only. In a held stack, that must send nothing.
func (s *hotfixStory) hotfix() {
	id := s.edit([]string{"Cache", "Page", "Api", "Worker"})
	stack := map[bool]string{true: "data", false: "api"}[id == "Cache"]
	isHeld, before := len(s.heldRuns(stack)) > 0, s.liveVersions()
	s.send("--only", id)
	if now := s.liveVersions(); isHeld && !maps.Equal(now, before) {
		s.Fatalf("--only has changed %q to %q during a hold", before, now)
	}
}

// rollBack undoes one of the last deploys. If that is refused, it also undoes all later ones.
func (s *hotfixStory) rollBack() (isDone, hasStoppedForHotfix bool) {
	if len(s.deploys) == 0 {
		return false, false
	}
	at := len(s.deploys) - 1 - s.dice.IntN(min(3, len(s.deploys)))
	run := s.deploys[at]
	before := s.liveVersions()
	exit, out := s.try(0, append([]string{"rollback", run, "--release"}, unattended...)...)
	hasStoppedForHotfix = testtool.Says(out, words.ReleaseHasHotfix.With())
	if hasStoppedForHotfix && !maps.Equal(s.liveVersions(), before) {
		s.Fatalf("a rollback has changed something before its stop:\n%s", out)
	}
	if exit == deploy.ExitBlocked {
		exit, out = s.try(0, append([]string{"rollback", "data", "api", run, "--release"}, unattended...)...)
	}
	if exit != deploy.ExitDone {
		s.Log(out)
		return false, hasStoppedForHotfix
	}
	for _, state := range s.liveVersions() {
		if !s.hasRun[state] {
			s.Fatalf("the rollback has left %q, but only %q have run:\n%s", state, lists.SortedKeys(s.hasRun), out)
		}
	}
	s.deploys = s.deploys[:at]
	return true, hasStoppedForHotfix
}

func TestAKilledRollbackOfAReleaseAndItsHotfixesIsFinished(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	forEachKillPoint(t, func(w world, point int32) (wasKilled bool) {
		w.deployVersions(versions{})
		good := w.liveVersions()
		_, out := w.deployVersions(versions{"Mode": 1})
		bad := startedRun.FindStringSubmatch(out)[1]
		w.deployVersions(versions{"Mode": 1, "Cache": 2, "Page": 2}, "--only", "Cache,Page")
		w.want("the hotfix", w.settingValues()["page"], "2")

		both := []string{"rollback", "data", bad, "--release"}
		exit, _ := w.try(2*point, slices.Concat(both, unattended)...)
		w.writesOf(deploy.ExitDone, append(both, "--resume")...)
		w.want("the stacks", w.liveVersions(), fmt.Sprint(good))
		w.want("the holds", w.heldRuns(), fmt.Sprint([]string{bad}))
		return exit < 0
	})
}

// The blocked deploy leaves the role with Worker's old grant beside Api's new one, which no template describes.
func TestARollbackPassesOverADeployThatPartedAGrantFromItsUser(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for name, hasHotfix := range map[string]bool{"alone": false, "below a hotfix": true} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w world) {
				template := func(app featureApp, worker, title string) string {
					app.extra = "  News: {Type: AWS::SNS::Topic, Properties: {DisplayName: " + title + "}}\n"
					rest, ofWorker, _ := strings.Cut(withWorker(app).template(), "  Worker:")
					return rest + "  Worker:" + strings.Replace(ofWorker, "Runtime:", "FunctionName: x-Worker-"+worker+", Runtime:", 1)
				}
				first := withFeatures(1, "Audit")
				w.deployShop(template(first, "old", "typo"), deploy.ExitDone)
				w.deployShop(template(withFeatures(2, "Carts"), "renamed", "typo"), deploy.ExitBlocked)
				w.wantGrants("Audit", "Carts")
				if hasHotfix {
					w.deployShop(template(withFeatures(2, "Carts"), "renamed", "News"), deploy.ExitDone, "--only", "News")
				}

				next := template(withFeatures(3, "Orders"), "old", "News")
				_, out := w.deployShop(next, deploy.ExitDone)
				back := []string{"rollback", startedRun.FindStringSubmatch(out)[1], "--release"}
				if hasHotfix {
					sent, stop := w.writesOf(deploy.ExitBlocked, back...)
					w.want("writes", sent, "[]")
					w.wantSays(stop, words.ReleaseHasHotfix)
					back = slices.Insert(back, 1, "shop")
				}
				w.writesOf(deploy.ExitDone, back...)
				w.want("the app is as the first deploy left it", w.liveApp().isExactly(withWorker(first)), "true")
			})
		})
	}
}
