package e2e

import (
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
)

func retention(days int) string {
	return fmt.Sprintf("Resources:\n  Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: app, RetentionInDays: %d}}\n", days)
}

// watcher is a running "reclaim watch".
type watcher struct {
	*process
	seen int // how much of stderr belongs to earlier deploys
}

func (w *world) watch(args ...string) *watcher {
	return &watcher{process: w.start(append([]string{"watch", "--scope", scope}, args...)...)}
}

// deploys waits for the end of the next deploy, and checks what it says.
func (p *watcher) deploys(parts ...string) {
	p.w.t.Helper()
	const end = "Watching for changes"
	ended := func() bool { return strings.Contains(p.stderr.String()[p.seen:], end) }
	if !eventually(ended) {
		p.w.t.Fatalf("no deploy has ended\nstdout: %s\nstderr: %s", p.stdout.String(), p.stderr.String())
	}
	said, _, _ := strings.Cut(p.stderr.String()[p.seen:], end)
	p.seen += len(said) + len(end)
	wants(p.w.t, "the deploy", said, parts...)
}

// save writes a file as most editors do.
func (w *world) save(name, content string) {
	w.t.Helper()
	must(w.t, os.Rename(w.file("tmp/saving", content), w.path(name)))
}

func TestWatchDeploysEachSaveAndOutlivesErrors(t *testing.T) { // S70
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.file("reclaim.yaml", "allow: {delete: ['*']}")
	topic := "  Topic: {Type: AWS::SNS::Topic}\n  Kept: {Type: AWS::SNS::Topic, DeletionPolicy: Retain}\n"
	w.file("app.yaml", retention(1)+topic)
	p := w.watch("app.yaml", "--yes")
	p.deploys("create  Logs", ": up to date")

	w.save("app.yaml", "Resources: [")
	p.deploys("changed: app.yaml", "app.yaml:1", "NOT up to date")
	before := p.stdout.String()
	w.save("app.yaml", retention(3)+topic)
	p.deploys(" update ", ": up to date")
	if printed := strings.TrimPrefix(p.stdout.String(), before); strings.Count(printed, "\n") > 5 {
		t.Errorf("an edit of one line prints:\n%s", printed)
	}
	wants(t, "the plan", p.stdout.String(), "did not check for drift")

	w.save("app.yaml", retention(5))
	p.deploys(" update ", "Kept, Topic must wait for an ordinary deploy", "NOT up to date")
	p.signal(syscall.SIGINT)
	if code, left := p.wait(), w.status().Counts["created"]; code != 0 || left != 3 || w.sent("DeleteTopic") > 0 {
		t.Errorf("exit %d with %d records, after %d deletes", code, left, w.sent("DeleteTopic"))
	}
}

func TestWatchStopsDuringAHoldAndNeverEndsIt(t *testing.T) { // S97
	testtool.Long(t)
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	mode := func(value string) string {
		return "Resources: {Mode: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: " + value + "}}}"
	}
	deploy := func(value string) string {
		w.file("app.yaml", mode(value))
		_, result, _ := strings.Cut(w.exits(0, "deploy", "app.yaml", "--yes", "--scope", scope).stdout, "\nrun ")
		return runID.FindString(result)
	}
	deploy("good")
	bad := deploy("bad")
	w.exits(0, "rollback", bad, "--yes", "--scope", scope)
	w.file("reclaim.yaml", "allow: {redeploy: ["+bad+"]}")
	p := w.watch("app.yaml", "--yes")
	p.deploys(words.HoldAdviceWatch.With().String(), "NOT up to date")
	w.save("app.yaml", mode("good"))
	p.deploys(": up to date")
	if sent := w.sent("PutParameter"); sent != 3 {
		t.Errorf("the parameter was written %d times", sent)
	}
	wants(t, "the status", w.exits(0, "status").stdout, "release "+bad)
}

func TestWatchHoldsBackWhatWouldOverwriteADeploy(t *testing.T) { // S94
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	withTopic := func(days int, name string) string {
		return retention(days) + "  Topic: {Type: AWS::SNS::Topic, Properties: {DisplayName: " + name + "}}\n"
	}
	deployFrom := func(checkout, topicName string) {
		testtool.Git(t, w.path("."), "init", checkout)
		w.file(checkout+"/app.yaml", withTopic(1, topicName))
		w.exits(0, "deploy", checkout+"/app.yaml", "--stack", "app", "--yes", "--scope", scope)
	}
	deployFrom("mine", "old")
	deployFrom("theirs", "fixed")
	w.file("mine/app.yaml", withTopic(3, "old"))
	p := w.watch("mine/app.yaml", "--stack", "app", "--yes")
	p.deploys("watch holds back Topic", "NOT up to date")
	w.save("mine/app.yaml", withTopic(5, "old"))
	p.deploys("watch holds back Topic", "NOT up to date")
	w.save("mine/app.yaml", withTopic(5, "fixed"))
	p.deploys(": up to date")
	if edits, overwrites := w.sent("PutRetentionPolicy"), w.sent("UpdateResource")+w.sent("SetTopicAttributes"); edits != 3 || overwrites != 1 {
		t.Errorf("the log group was written %d times, and the topic %d times", edits, overwrites)
	}
}

func TestWatchWaitsForAListedTemplateThatIsMissing(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.file("reclaim.yaml", "stacks: {app: {template: app.yaml}}")
	w.file("app.yaml", retention(1))
	p := w.watch("reclaim.yaml", "--yes")
	p.deploys(": up to date")

	w.save("reclaim.yaml", "stacks: {app: {template: app.yaml}, news: {template: news.yaml}}")
	p.deploys("news.yaml", "NOT up to date")
	w.save("news.yaml", "Resources: {Topic: {Type: AWS::SNS::Topic}}")
	p.deploys("changed: news.yaml", ": up to date")
}

func TestAChangeDuringADeployIsDeployedAfterIt(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	must(t, os.Mkdir(w.path("src"), 0o700))
	w.file("src/index.py", "first")
	w.file("app.yaml", teamTemplate+`  Fn:
    Type: AWS::Lambda::Function
    Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.handler, Code: src}`)
	release := w.stall("CreateRole")
	p := w.watch("app.yaml", "--throwaway", "app", "--events", "src/run.ndjson", "--store", "src/store")
	w.until("the first deploy is under way", func() bool { return w.sent("CreateRole") == 1 })
	w.save("src/index.py", "second")
	release()
	p.deploys(": up to date")
	p.deploys("changed: src/index.py\n", " update ", ": up to date")

	w.file("src/new.py", "third") // if the store or the events were sources, they would have come first
	p.deploys("changed: src/new.py\n", " update ")
	if updates := w.sent("UpdateFunctionCode"); updates != 2 {
		t.Errorf("the code was updated %d times, want twice", updates)
	}
}

func TestWatchRunsACDKAppAgainForItsSources(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.file("cdk.json", `{"app": "sh app.sh", "watch": {"exclude": ["*.md", "tmp"]}}`)
	w.file("app.sh", `cp stack.yaml "$CDK_OUTDIR/A.yaml" &&
echo '{"artifacts": {"A": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "A.yaml"}}}}' >"$CDK_OUTDIR/manifest.json"`)
	p := w.watch("--yes")
	p.deploys("failed", "NOT up to date")
	w.save("stack.yaml", retention(1))
	p.deploys("changed: stack.yaml\n", "create  Logs")
	w.file("README.md", "no source")
	w.save("stack.yaml", retention(3))
	p.deploys("changed: stack.yaml\n", " update ", ": up to date")
	wants(t, "a finished assembly", w.exits(1, "watch", "cdk.out", "--yes", "--scope", scope).stderr, "cdk.json")
}

func TestWatchSendsNothingWithoutConsent(t *testing.T) { // S70
	testtool.Concurrent(t)
	w := newWorld(t).enter()
	t.Chdir(w.dir)
	w.file("app.yaml", retention(1))
	wants(t, "without a terminal", w.exits(1, "watch", "app.yaml").stderr, "--yes --scope")
	wants(t, "a mistyped name", w.exits(1, "watch", "ap.yaml", "--yes", "--scope", scope).stderr, "ap.yaml")
	code, _, asked := person(t, w.dir, []string{"no"}, "watch", "app.yaml")
	if code != 1 || strings.Count(asked, "after every change") != 1 || w.changes() > 0 {
		t.Errorf("exit %d after %d changes\n%s", code, w.changes(), asked)
	}
}

func TestWatchDropsACreateThatWasRefused(t *testing.T) { // S70
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	const topic = "Resources:\n  Topic: {Type: AWS::SNS::Topic}\n"
	w.file("app.yaml", topic)
	p := w.watch("app.yaml", "--yes")
	p.deploys(": up to date")
	w.save("app.yaml", topic+"  Bad: {Type: AWS::Logs::LogGroup, Properties: {KmsKeyId: nonsense}}\n")
	p.deploys("NOT up to date")
	w.save("app.yaml", topic)
	p.deploys(": up to date")
}

func TestWatchGoesOnPastAStackWhoseDeleteWaits(t *testing.T) { // S70
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	const topic = "Resources:\n  Topic: {Type: AWS::SNS::Topic}\n"
	const export = "Outputs: {Topic: {Value: !Ref Topic, Export: {Name: topic}}}"
	user := func(days string) string {
		return "Resources: {Logs: {Type: AWS::Logs::LogGroup, Properties: {RetentionInDays: " + days + ", Tags: [{Key: of, Value: !ImportValue topic}]}}}"
	}
	w.file("reclaim.yaml", "stacks: {data: {template: data.yaml}, web: {template: web.yaml}}")
	w.file("data.yaml", topic+"  Old: {Type: AWS::SNS::Topic}\n"+export)
	w.file("web.yaml", user("1"))
	p := w.watch("reclaim.yaml", "--yes")
	p.deploys(": up to date")
	w.save("data.yaml", topic+export)
	p.deploys("must wait for an ordinary deploy", "NOT up to date")
	w.save("web.yaml", user("3"))
	p.deploys(" update ", "NOT up to date")
}
