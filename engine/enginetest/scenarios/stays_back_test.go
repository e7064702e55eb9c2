package scenarios

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// S97: a pipeline deploys a bad release, and somebody rolls it back. Merges, repeated jobs and hotfixes follow at random,
// before and after the revert or the fix. None of them has more than --yes, so none may send a held change.
func TestNoSequenceWithOnlyYesSendsAHeldChange(t *testing.T) {
	testtool.Long(t)
	releases := map[string][]string{"one function": {"Orders"}, "several functions": {"Orders", "Billing"}, "an image": {"Task"}}
	for name, broken := range releases {
		for seed := range uint64(4) {
			isShallow := seed%2 == 1
			isReverted := seed < 2
			t.Run(fmt.Sprintf("%s, shallow %t, reverted %t", name, isShallow, isReverted), func(t *testing.T) {
				inTeam(t, false, func(tm *team) {
					dice := rand.New(rand.NewPCG(seed, uint64(len(name))))
					(&incident{team: tm, dice: dice, host: tm.clone("host"), broken: broken, isShallow: isShallow, isReverted: isReverted}).play()
				})
			})
		}
	}
}

// incidentTemplate has empty lines, so that git merges the edits of different resources.
const incidentTemplate = `Resources:
  Role: {Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}}}
  Orders: {Type: AWS::Lambda::Function, Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: a.run, Code: Orders, Description: Orders-good}}

  Billing: {Type: AWS::Lambda::Function, Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: a.run, Code: Billing, Description: Billing-good}}

  Task: {Type: AWS::ECS::TaskDefinition, Properties: {Family: web, ContainerDefinitions: [{Name: web, Image: "web:Task-good", Memory: 128}]}}
  Cluster: {Type: AWS::ECS::Cluster}
  Service: {Type: AWS::ECS::Service, Properties: {Cluster: !Ref Cluster, TaskDefinition: !Ref Task, DesiredCount: 1}}

  Jobs: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: 30}}

  Mail: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: 30}}
`

type incident struct {
	*team
	dice       *rand.Rand
	host       *clone   // merges into main
	broken     []string // the resources that the bad release edits
	isShallow  bool
	isReverted bool   // or else fixed
	bad        string // the run of the bad release
	isHeld     bool
	merges     int // each has a tag with its number; 1 is the good release, and 2 the bad one
}

func (in *incident) play() {
	in.host.write("app.yaml", incidentTemplate)
	in.merge().deploy()
	in.setBroken("good", "bad")
	_, result, _ := strings.Cut(in.merge().deploy(), "\nrun ")
	in.bad = deployedRun.FindString(result)
	in.host.run(0, "rollback", in.bad, "--yes", "--scope", teamScope)
	in.isHeld = true
	in.wander(12)

	if in.isReverted {
		in.revert()
	} else {
		in.fix()
	}
	in.isHeld = false
	in.wander(4) // The refusal of a checkout without the fix lasts for five deploys.

	in.setBroken("good", "next")
	in.setBroken("fixed", "next")
	in.merge().deploy()
	in.wantIn(in.inService(), in.broken[0]+"-next")
}

// revert ends the hold without an approval, if git can prove the revert. That needs the history, and all files as they were.
func (in *incident) revert() {
	in.host.git("checkout merge1 -- .")
	job := in.merge()
	if !in.isShallow {
		in.wantSays(job.deploy(), words.HoldHasEnded)
		return
	}
	in.wantSays(job.deploy("--end-hold", in.bad), words.HoldHasEnded)
}

// fix deploys the fix once with the word on a terminal, where yes is too little, and then ends the hold.
func (in *incident) fix() {
	in.setBroken("bad", "fixed")
	job := in.merge()
	job.run(4, job.deployArgs()...)
	asking := lists.Without(job.deployArgs(), "--yes")
	job.variables = nil
	job.typed = "yes\n"
	if exit, stdout, _ := job.try(asking...); exit == 0 {
		in.Fatalf("a typed yes has approved the hold:\n%s", stdout)
	}
	job.typed = "rolled-back\n"
	_, stderr := job.run(0, asking...)
	in.wantSays(stderr, words.HoldStays)
	in.wantIn(in.inService(), in.broken[0]+"-fixed")
	job.typed = ""
	in.wantSays(job.deploy("--end-hold", in.bad), words.HoldHasEnded)
}

// wander plays some jobs that have only --yes. During the hold, none may send anything.
func (in *incident) wander(steps int) {
	for step := range steps {
		job, flags := in.nextJob(step)
		before, served := len(in.Cloud.Log()), in.inService()
		exit, stdout, stderr := job.try(job.deployArgs(flags...)...)
		changes := lists.Filter(in.Cloud.LogAfter(before), func(r awssim.Request) bool { return r.Changing })
		maySend := exit == 0 && !in.isHeld
		if !slices.Contains([]int{0, 4}, exit) || (len(changes) > 0 && !maySend) || in.inService() != served {
			in.Fatalf("step %d exits %d after %d changes, and the cloud has %s\n%s%s", step, exit, len(changes), in.inService(), stdout, stderr)
		}
	}
}

// nextJob returns the job of an ordinary git habit.
func (in *incident) nextJob(step int) (job *clone, flags []string) {
	branch := fmt.Sprint("branch", in.clones)
	push := func() *clone {
		in.host.commit().git("push origin "+branch, "checkout main")
		return in.jobOf(branch, branch)
	}
	switch in.dice.IntN(9) {
	case 0:
		in.host.appendTo("Orders/b.py", fmt.Sprint("# ", in.merges))
		return in.merge(), nil
	case 1:
		in.host.setTimeout("Mail", 100+in.merges)
		return in.merge(), nil
	case 2:
		in.host.setTimeout("Mail", 100+in.merges)
		return in.merge(), []string{"--only", "Mail"}
	case 3:
		return in.jobOf(fmt.Sprint("merge", 1+in.dice.IntN(in.merges)), "main"), nil
	case 4:
		return in.jobOf("merge2", "main"), []string{"--only", strings.Join(in.broken, ",")}
	case 5: // a hotfix from the good release
		in.host.git("checkout -b "+branch+" merge1").setTimeout("Jobs", 200+step)
	case 6: // the release as another commit, as after a rebase
		in.host.git("checkout -b "+branch+" merge1", "cherry-pick --no-commit merge2")
	case 7: // the release under other logical IDs
		in.host.git("checkout -b " + branch + " merge2")
		for _, id := range in.broken {
			in.host.write("app.yaml", strings.NewReplacer(" "+id+": ", " New"+id+": ", "!Ref "+id, "!Ref New"+id).Replace(in.host.read("app.yaml")))
		}
	case 8: // a revert of the release's revert. After the hold, that is how a team tries a release again.
		in.host.git("checkout -b " + branch + " merge2")
		if in.isHeld {
			in.host.git("revert --no-edit HEAD", "revert --no-commit HEAD")
		}
	}
	return push(), nil
}

func (in *incident) setBroken(from, to string) {
	for _, id := range in.broken {
		in.host.write("app.yaml", strings.Replace(in.host.read("app.yaml"), id+"-"+from, id+"-"+to, 1))
	}
}

// merge pushes the host's files to main, and returns the job of that commit.
func (in *incident) merge() *clone {
	in.merges++
	tag := fmt.Sprint("merge", in.merges)
	in.host.commit().git("tag "+tag, "push origin main "+tag)
	return in.jobOf(tag, "main")
}

// jobOf checks a commit out as GitHub does, which makes it the tip of its branch.
func (in *incident) jobOf(ref, branch string) *clone {
	options := []string{"--branch", ref}
	if in.isShallow {
		options = append(options, "--depth", "1")
	}
	job := in.clone("ci", options...).git("update-ref refs/remotes/origin/" + branch + " HEAD")
	job.variables = map[string]string{"CI": "true"}
	return job
}

// inService returns the functions' descriptions, and the containers that the service runs.
func (in *incident) inService() (values string) {
	for _, function := range in.Cloud.State().Functions {
		values += function.Description + " "
	}
	for _, task := range in.objects("AWS::ECS::TaskDefinition") {
		if task.ID == in.objects("AWS::ECS::Service")[0].Model["TaskDefinition"] {
			values += in.json(task.Model["ContainerDefinitions"])
		}
	}
	return values
}
