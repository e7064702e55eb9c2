package scenarios

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
	"reclaim/ui/cli"
)

// A useStory is one way in which a command may end the object of the stack data that a rule of the stack api names.
type useStory struct {
	reference string // output, ssm or literal
	change    string // replace, remove, stream, destroy or rollback
	stacks    string // data, api or both
	hasCycle  bool   // a rule of data also names a topic of api, which each release replaces
	killAt    int    // the occasion at which the command is killed, or 0
}

// S95: after every command, each reader's target exists, and two commands for all stacks leave nothing old.
func TestNothingInUseIsDeleted(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 1))
	for _, reference := range []string{"output", "ssm", "literal"} {
		for _, change := range []string{"replace", "remove", "stream", "destroy", "rollback"} {
			for _, stacks := range []string{"data", "api", "both"} {
				story := useStory{reference: reference, change: change, stacks: stacks, hasCycle: random.IntN(2) == 0}
				if random.IntN(3) == 0 {
					story.killAt = 1 + random.IntN(30)
				}
				if isSampled := random.IntN(4) == 0; isSampled || !testtool.Short(t) {
					t.Run(fmt.Sprint(story), func(t *testing.T) {
						inWorld(t, func(w world) { (&useWorld{world: w, useStory: story, existed: map[string]bool{}}).play() })
					})
				}
			}
		}
	}
}

type useWorld struct {
	world
	useStory
	existed map[string]bool // the ARNs that the cloud has ever had
	printed string          // by all commands
}

const topicPrefix = "arn:aws:sns:eu-west-1:123456789012:"

func (w *useWorld) play() {
	w.WriteFile("reclaim.yaml", "stacks: {data: {template: data.yaml}, api: {template: api.yaml}}")
	w.writeRelease(1)
	w.mustRun("deploy", "data")
	w.writeRelease(1) // A literal stream ARN is known only now.
	w.mustRun("deploy", "api")
	selected := map[string][]string{"data": {"data"}, "api": {"api"}, "both": {"data", "api"}}[w.stacks]
	finish := []string{"deploy", "data", "api"}
	command := append([]string{"deploy"}, selected...)
	switch w.change {
	case "destroy":
		finish[0] = "destroy"
		command[0] = "destroy"
	case "rollback":
		w.writeRelease(2)
		w.mustRun(finish...)
		release := w.lastRun(selected[0])
		command = []string{"rollback", release}
		finish = append(finish, "--end-hold", release)
		if len(selected) > 1 {
			command = append(command, "--release")
		}
		w.writeRelease(1)
	default:
		w.writeRelease(2)
	}

	exit := w.run(w.killAt, command...)
	// A stream closes before its reader can follow, and a destroy ignores a cycle. A kill may fall between the two steps.
	mayBeHalfway := w.killAt > 0 && (w.change == "stream" || (w.change == "destroy" && w.hasCycle)) && w.stacks == "both"
	if !mayBeHalfway {
		w.checkTargets()
	}
	if w.killAt == 0 && w.stacks == "both" && exit != deploy.ExitDone {
		w.Fatalf("a command for both stacks exits %d:\n%s", exit, w.printed)
	}
	w.run(0, append(finish, "--resume")...)
	w.checkTargets()
	if w.change != "destroy" {
		w.mustRun(finish...)
	}
	if got := w.topics(); !slices.Equal(got, w.wantedTopics()) {
		w.Errorf("the topics are %v, want %v:\n%s", got, w.wantedTopics(), w.printed)
	}
}

// jobsOf returns the name of the topic that data has in a release, or "".
func (w *useWorld) jobsOf(release int) string {
	switch {
	case w.change == "stream", w.change == "remove" && release == 2, w.change == "rollback" && release == 1:
		return ""
	}
	return fmt.Sprint("jobs-", release)
}

func (w *useWorld) wantedTopics() []string {
	release := 2
	switch w.change {
	case "destroy":
		return nil
	case "rollback":
		release = 1
	}
	return lists.Without([]string{topicPrefix + w.backOf(release), topicPrefix + w.jobsOf(release)}, topicPrefix)
}

// backOf returns the name of api's topic. A rollback could point a literal at a deleted topic, which is no delete.
func (w *useWorld) backOf(release int) string {
	if w.change == "rollback" {
		release = 1
	}
	return fmt.Sprint("back-", release)
}

// ruleFor returns a rule that has an ARN in its input, because a stream cannot be a rule's target.
func ruleFor(id, arn string) string {
	const target = `{Id: a, Arn: "arn:aws:sqs:eu-west-1:123456789012:inbox", Input: !Join ["", ['"', %s, '"']]}`
	return fmt.Sprintf("\n  %s: {Type: AWS::Events::Rule, Properties: {ScheduleExpression: rate(1 day), Targets: ["+target+"]}}", id, arn)
}

func topicNamed(id, name string) string {
	return fmt.Sprintf("\n  %s: {Type: AWS::SNS::Topic, Properties: {TopicName: %s}}", id, name)
}

func (w *useWorld) writeRelease(release int) {
	data, own, literal := "", "", ""
	if name := w.jobsOf(release); name != "" {
		data, own, literal = topicNamed("Jobs", name), "{Ref: Jobs}", topicPrefix+name
	}
	if w.change == "stream" {
		data, own, literal = w.tableOf(release)
	}
	api := topicNamed("Back", w.backOf(release))
	outputs := ""
	if own != "" {
		outputs = "\nOutputs: {Target: {Value: " + own + "}}"
		api += ruleFor("Reader", map[string]string{
			"output":  "{Fn::GetStackOutput: {StackName: data, OutputName: Target}}",
			"ssm":     `"{{resolve:ssm:/shop/target}}"`,
			"literal": `"` + literal + `"`,
		}[w.reference])
	} else {
		own = "none"
	}
	data += "\n  Address: {Type: AWS::SSM::Parameter, DeletionPolicy: Retain, Properties: {Name: /shop/target, Type: String, Value: " + own + "}}"
	if w.hasCycle {
		data += ruleFor("Caller", `"`+topicPrefix+w.backOf(release)+`"`)
	}
	if w.reference != "output" {
		outputs = ""
	}
	w.WriteFile("data.yaml", "Resources:"+data+outputs)
	w.WriteFile("api.yaml", "Resources:"+api)
}

// tableOf returns a table, and its stream's ARN as a reference and as a literal. The second release gives the table a
// new stream. No literal could name that one, so it then turns the stream off instead.
func (w *useWorld) tableOf(release int) (table, own, literal string) {
	const format = "\n  Orders: {Type: AWS::DynamoDB::Table, Properties: {TableName: orders, BillingMode: PAY_PER_REQUEST, " +
		"AttributeDefinitions: [{AttributeName: id, AttributeType: S}], KeySchema: [{AttributeName: id, KeyType: HASH}]%s}}"
	if release == 2 && w.reference == "literal" {
		return fmt.Sprintf(format, ""), "", ""
	}
	view := []string{"NEW_IMAGE", "KEYS_ONLY"}[release-1]
	return fmt.Sprintf(format, ", StreamSpecification: {StreamViewType: "+view+"}"), "{Fn::GetAtt: [Orders, StreamArn]}", strings.Join(w.streams(), "")
}

func (w *useWorld) topics() []string {
	return slices.Sorted(slices.Values(lists.Map(w.objects("AWS::SNS::Topic"), func(r *awssim.Resource) string { return r.ID })))
}

func (w *useWorld) streams() (arns []string) {
	for _, t := range w.Cloud.State().Tables {
		if t.StreamView != "" {
			arns = append(arns, "arn:aws:dynamodb:eu-west-1:123456789012:table/orders/stream/"+t.StreamLabel)
		}
	}
	return arns
}

// checkTargets fails if a rule names something that has been deleted.
func (w *useWorld) checkTargets() {
	w.Helper()
	present := slices.Concat(w.topics(), w.streams())
	for _, arn := range present {
		w.existed[arn] = true
	}
	for _, rule := range w.Cloud.State().Rules {
		for arn := range w.existed {
			if strings.Contains(w.json(rule.Targets), arn) && !slices.Contains(present, arn) {
				w.Fatalf("%s still names %s, which is gone:\n%s", rule.Name, arn, w.printed)
			}
		}
	}
}

func (w *useWorld) lastRun(stack string) string {
	return regexp.MustCompile(`e-[0-9a-f]{8}`).FindString(w.runCommand(w.Cloud, deploy.ExitDone, []string{"history", stack, "--store", w.Dir + "/store"}))
}

func (w *useWorld) mustRun(args ...string) {
	w.Helper()
	if exit := w.run(0, args...); exit != deploy.ExitDone {
		w.Fatalf("%v exits %d:\n%s", args, exit, w.printed)
	}
	w.checkTargets()
}

// run runs a command with every approval, and kills it at the given occasion unless that is 0.
func (w *useWorld) run(killAt int, args ...string) (exit int) {
	var occasions atomic.Int64
	life, ctx := rig.NewLife(func() bool { return occasions.Add(1) == int64(killAt) })
	defer life.End()
	env := rig.NewApp(w.Dir, mortalCloud{w.Cloud, life}).Env
	life.Bind(&env)
	args = slices.Concat(args, []string{"--yes", "--scope", "123456789012/eu-west-1", "--allow-delete", "*", "--store", w.Dir + "/store"})
	if args[0] != "destroy" {
		args = append(args, "--allow-replace", "*")
	}
	var stdout, stderr strings.Builder
	program := cli.App{Env: env, Stdin: strings.NewReader(""), Stdout: &stdout, Stderr: &stderr}
	program.Signals = func() (<-chan os.Signal, func()) { return nil, func() {} }
	exit = program.Run(ctx, args)
	w.printed += fmt.Sprintf("$ %v: exit %d\n%s%s", args, exit, &stdout, &stderr)
	time.Sleep(time.Hour)
	return exit
}
