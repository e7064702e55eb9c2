package scenarios

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
)

// S24: a pipeline deploys a bad release, and somebody rolls it back. Merges, repeated jobs and hotfixes follow at random,
// before and after the revert or the fix. None of them has more than --yes, so none may bring a rejected value back.
func TestNoSequenceWithOnlyYesBringsARejectedValueBack(t *testing.T) {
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

  Task: {Type: AWS::ECS::TaskDefinition, Properties: {Family: web, ContainerDefinitions: [{Name: web, Image: Task-good, Memory: 128}]}}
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
	isReverted bool // or else fixed
	merges     int  // each has a tag with its number; 1 is the good release, and 2 the bad one
}

func (in *incident) play() {
	in.host.write("app.yaml", incidentTemplate)
	in.merge().deploy()
	in.setBroken("good", "bad")
	in.merge().deploy()
	in.host.run(0, "rollback", in.lastDeploy(), "--yes", "--scope", teamScope)
	in.wander()

	if in.isReverted {
		in.host.git("revert --no-commit merge2")
		in.merge().deploy()
	} else {
		in.setBroken("bad", "fixed")
		job := in.merge()
		job.run(4, job.deployArgs()...)
		in.approve(job)
		in.wantIn(in.inService(), in.broken[0]+"-fixed")
	}
	in.wander()

	in.setBroken("good", "next")
	in.setBroken("fixed", "next")
	in.merge().deploy()
	in.wantIn(in.inService(), in.broken[0]+"-next")
}

// approve deploys the fix: with the flag in a shallow clone, and otherwise with the word on a terminal, where yes is too little.
func (in *incident) approve(job *clone) {
	if in.isShallow {
		job.deploy("--allow-overwrite", "rolled-back")
		return
	}
	asking := lists.Without(job.deployArgs(), "--yes")
	job.variables = nil
	job.typed = "yes\n"
	if exit, stdout, _ := job.try(asking...); exit == 0 {
		in.Fatalf("a typed yes has approved the hold:\n%s", stdout)
	}
	job.typed = "rolled-back\n"
	job.run(0, asking...)
}

// wander plays some jobs that have only --yes.
func (in *incident) wander() {
	for step := range 5 {
		var job *clone
		var flags []string
		switch in.dice.IntN(5) {
		case 0, 1:
			in.editUnrelated()
			job = in.merge()
		case 2:
			job = in.jobOf(fmt.Sprint("merge", 1+in.dice.IntN(in.merges)), "main")
		case 3:
			branch := fmt.Sprint("hotfix", in.clones)
			in.host.git("checkout -b "+branch+" merge1").setTimeout("Jobs", 200+step).commit().git("push origin "+branch, "checkout main")
			job = in.jobOf(branch, branch)
		case 4:
			job = in.jobOf(fmt.Sprint("merge", in.merges), "main")
			flags = []string{"--only", "Mail,Service"}
		}
		exit, stdout, stderr := job.try(job.deployArgs(flags...)...)
		if !slices.Contains([]int{0, 4}, exit) || strings.Contains(in.inService(), "-bad") {
			in.Fatalf("step %d exits %d, and the cloud has %s\n%s%s", step, exit, in.inService(), stdout, stderr)
		}
	}
}

// editUnrelated gives the function Orders new code, or edits a queue in the release's own file. Only git tells a revert
// from such new code, and only if it has the history, and no other merge has edited the release's files.
func (in *incident) editUnrelated() {
	editsCode := in.dice.IntN(2) == 0
	if in.isReverted {
		editsCode = !in.isShallow
	}
	if editsCode {
		in.host.appendTo("Orders/b.py", fmt.Sprint("# ", in.merges))
	} else {
		in.host.setTimeout("Mail", 100+in.merges)
	}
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

func (in *incident) lastDeploy() string {
	stdout, _ := in.host.run(0, "history", "app")
	return regexp.MustCompile(`e-[0-9a-f]+`).FindString(stdout)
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
