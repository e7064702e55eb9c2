package e2e

import (
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/creack/pty"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// An exchange is a part of a question, and the keys that answer it.
type exchange struct{ asks, keys string }

// A dialogue is one everyday change, with the questions that its single command asks.
type dialogue struct {
	before, after map[string]string // files; the first set is deployed
	prepare       func(w *world)    // runs after both sets were written; may be nil
	command       string
	exchanges     []exchange
	exit          int
	sends         map[string]int // how often the command sends each of these operations
	leavesWork    bool           // the next plan is not empty
}

func resources(lines ...string) string { return "Resources:\n  " + strings.Join(lines, "\n  ") + "\n" }

func onlyApp(lines ...string) map[string]string {
	return map[string]string{"app.yaml": resources(lines...)}
}

func apiAndData(api, data []string) map[string]string {
	return map[string]string{
		"reclaim.yaml": "stacks: {api: {template: api.yaml}, data: {template: data.yaml}}",
		"api.yaml":     resources(api...),
		"data.yaml":    resources(data...),
	}
}

func tableWithKey(id, key, more string) string {
	return id + ": {Type: AWS::DynamoDB::Table, Properties: {BillingMode: PAY_PER_REQUEST, AttributeDefinitions: [{AttributeName: " + key +
		", AttributeType: S}], KeySchema: [{AttributeName: " + key + ", KeyType: HASH}]}" + more + "}"
}

func dialogues() map[string]dialogue {
	const (
		jobs    = "Jobs: {Type: AWS::SQS::Queue}"
		logs    = "Logs: {Type: AWS::Logs::LogGroup}"
		front   = "Front: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: shop, ProtocolType: HTTP}}"
		taken   = "Worker: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: /worker}}"
		user    = "Name: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Ref Orders}}"
		atScope = " in " + scope
	)
	mode := func(v string) string { return "Mode: {Type: AWS::SNS::Topic, Properties: {DisplayName: " + v + "}}" }
	news := func(name string) string {
		return "News: {Type: AWS::SNS::Topic, Properties: {TopicName: " + name + "}}"
	}
	table := func(id string) string { return tableWithKey(id, "id", "") }
	construct := func(name string) []string {
		path := func(part string) string {
			return `, Metadata: {"aws:cdk:path": app/` + name + "/" + part + "/Resource}"
		}
		return []string{tableWithKey(name+"Table1A2B3C4D", "id", path("Table")), name + "Mail1A2B3C4D: {Type: AWS::SQS::Queue" + path("Mail") + "}"}
	}
	queueAt := func(id, name string) string {
		return id + `: {Type: AWS::SQS::Queue, Metadata: {"aws:cdk:path": "app/` + name + `/Resource"}}`
	}
	retained := tableWithKey("Orders", "id", ", DeletionPolicy: Retain")
	takeName := func(w *world) {
		must(w.t, w.sim.Do(awssim.Action{Op: "CreateLogGroup", Region: "eu-west-1", Params: map[string]any{"logGroupName": "/worker"}}))
	}
	release := func(w *world) { w.exits(0, "deploy", "app.yaml", "--yes", "--scope", scope) }
	key := "Key: {Type: AWS::KMS::Key}"
	encrypted := "Jobs: {Type: AWS::SQS::Queue, DeletionPolicy: Retain, Properties: {KmsMasterKeyId: !Ref Key}}"
	withQueue := onlyApp(mode("a"), key, encrypted, "Name: {Type: AWS::SNS::Topic, Properties: {DisplayName: !GetAtt Jobs.QueueName}}")
	removeAndRevert := func(w *world) {
		w.file("app.yaml", resources(mode("a"), strings.Replace(key, "}", ", DeletionPolicy: Retain}", 1)))
		w.exits(0, "deploy", "app.yaml", "--yes", "--scope", scope, "--allow-delete", "Name")
		w.file("app.yaml", resources(mode("a")))
		release(w)
		w.file("app.yaml", withQueue["app.yaml"])
	}
	return map[string]dialogue{
		"two edits": {
			before: onlyApp(mode("a"), jobs), after: onlyApp(mode("b"), "Jobs: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: 5}}"),
			command:   "deploy app.yaml",
			exchanges: []exchange{{"type yes to approve:", "yes"}},
			sends:     map[string]int{"SetQueueAttributes": 1},
		},
		"a delete and a replacement without data": {
			before: onlyApp(mode("a"), news("a"), front), after: onlyApp(mode("b"), news("b")),
			command:   "deploy app.yaml",
			exchanges: []exchange{{"type app to approve:", "yes"}, {"yes is not accepted", "app"}},
			sends:     map[string]int{"DeleteApi": 1, "DeleteTopic": 1},
		},
		"removals and replacements with data": {
			before: onlyApp(mode("a"), news("a"), front, jobs, logs, table("Orders")), after: onlyApp(news("b"), tableWithKey("Orders", "pk", "")),
			command:   "deploy app.yaml",
			exchanges: []exchange{{"type Jobs,Logs,Orders to approve, or keep", "Orders Jobs Logs"}},
			sends:     map[string]int{"DeleteQueue": 1, "DeleteLogGroup": 1, "DeleteTable": 1, "DeleteApi": 1, "DeleteTopic": 2},
		},
		"equal losses": {
			before: onlyApp(mode("a"), "A"+logs, "B"+logs, "C"+logs), after: onlyApp(mode("a")),
			command:   "deploy app.yaml",
			exchanges: []exchange{{"type 3-log-groups to approve", "3-log-groups"}},
			sends:     map[string]int{"DeleteLogGroup": 3},
		},
		"equal losses by their names": {
			before: onlyApp(mode("a"), "A"+logs, "B"+logs, "C"+logs), after: onlyApp(mode("a")),
			command:   "deploy app.yaml",
			exchanges: []exchange{{"type 3-log-groups to approve", "ALogs BLogs CLogs"}},
			sends:     map[string]int{"DeleteLogGroup": 3},
		},
		"a rename": {
			before: onlyApp(table("Images")), after: onlyApp(table("Pictures")),
			command:   "deploy app.yaml",
			exchanges: []exchange{{"Was the table Images renamed to Pictures?", "rename"}, {"type yes", "yes"}},
			sends:     map[string]int{"CreateTable": 0, "DeleteTable": 0},
		},
		"no rename": {
			before: onlyApp(table("Images")), after: onlyApp(table("Pictures")),
			command:   "deploy app.yaml",
			exchanges: []exchange{{"a new table", "delete"}, {"type Images", "Images"}},
			sends:     map[string]int{"CreateTable": 1, "DeleteTable": 1},
		},
		"a renamed construct": {
			before: onlyApp(construct("Old")...), after: onlyApp(construct("New")...),
			command:   "deploy app.yaml",
			exchanges: []exchange{{"Old renamed to New?", "rename"}, {"type yes", "yes"}},
			sends:     map[string]int{"CreateTable": 0, "DeleteTable": 0, "CreateQueue": 0, "DeleteQueue": 0},
		},
		"a move to another stack": {
			before:    apiAndData([]string{mode("a"), table("Orders")}, []string{logs}),
			after:     apiAndData([]string{mode("a")}, []string{logs, table("Orders")}),
			command:   "deploy reclaim.yaml",
			exchanges: []exchange{{"api:Orders moved to data:Orders?", "rename"}, {"type yes", "yes"}},
			sends:     map[string]int{"CreateTable": 0, "DeleteTable": 0},
		},
		"no move to another stack": {
			before:    apiAndData([]string{mode("a"), table("Orders")}, []string{logs}),
			after:     apiAndData([]string{mode("a")}, []string{logs, table("Orders")}),
			command:   "deploy reclaim.yaml",
			exchanges: []exchange{{"a new table", "create"}, {"type api:Orders to", "api:Orders"}},
			sends:     map[string]int{"CreateTable": 1, "DeleteTable": 1},
		},
		"a take-over": {
			before: onlyApp(mode("a")), after: onlyApp(mode("a"), taken), prepare: takeName,
			command:   "deploy app.yaml",
			exchanges: []exchange{{"is taken", "take-over"}, {"type Worker", "Worker"}},
			sends:     map[string]int{"CreateLogGroup": 0},
		},
		"a take-over in an app": {
			before: apiAndData([]string{mode("a")}, []string{jobs}), after: apiAndData([]string{mode("a"), taken}, []string{jobs}), prepare: takeName,
			command:   "deploy reclaim.yaml",
			exchanges: []exchange{{"is taken", "take-over"}, {"type api:Worker", "api:Worker"}},
			sends:     map[string]int{"CreateLogGroup": 0},
		},
		"taking data back": {
			before: withQueue, prepare: removeAndRevert,
			command:   "deploy app.yaml",
			exchanges: []exchange{{"uses the retained queue again, with Key", "reclaim"}, {"type app", "app"}},
			sends:     map[string]int{"CreateQueue": 0, "CreateResource": 0},
		},
		"taking data back that nothing refers to": {
			before: onlyApp(mode("a"), retained),
			prepare: func(w *world) {
				w.file("app.yaml", resources(mode("a")))
				release(w)
				w.file("app.yaml", resources(mode("b"), retained))
			},
			command:   "deploy app.yaml",
			exchanges: []exchange{{"uses the retained table again", "reclaim"}, {"type app", "app"}},
			sends:     map[string]int{"CreateTable": 0},
		},
		"no rename of a Japanese construct": {
			before: onlyApp(queueAt("A1B2C3D4", "注文")), after: onlyApp(queueAt("B1B2C3D4", "受注")),
			command:   "deploy app.yaml",
			exchanges: []exchange{{"Was the queue 注文 renamed to 受注?", "delete"}, {"type 注文 to approve", "注文"}},
			sends:     map[string]int{"DeleteQueue": 1},
		},
		"the logical ID of a Japanese construct": {
			before: onlyApp(mode("a"), queueAt("A1B2C3D4", "注文")), after: onlyApp(mode("a")),
			command:   "deploy app.yaml",
			exchanges: []exchange{{"type 注文 to approve", "A1B2C3D4"}},
			sends:     map[string]int{"DeleteQueue": 1},
		},
		"keeping a construct with a newline in its name": {
			before: onlyApp(mode("a"), queueAt("AB1A2B3C4D", `A\nB`)), after: onlyApp(mode("b")),
			command:   "deploy app.yaml",
			exchanges: []exchange{{"type AB1A2B3C4D", "keep"}, {`the queue A\nB?`, "later"}, {`Left out: A\nB.`, "yes"}},
			exit:      4, sends: map[string]int{"DeleteQueue": 0}, leavesWork: true,
		},
		"starting empty": {
			before: withQueue, prepare: removeAndRevert,
			command:   "deploy app.yaml",
			exchanges: []exchange{{"start empty", "create"}, {"type Jobs to approve", "Jobs"}},
			sends:     map[string]int{"CreateQueue": 1, "CreateResource": 1},
		},
		"a destroy of the key of a retained queue": {
			before:    onlyApp(key, encrypted),
			command:   "destroy app",
			exchanges: []exchange{{"type app,Key to approve", "app Key"}},
			sends:     map[string]int{"DeleteQueue": 0, "DeleteResource": 1},
		},
		"letting go": {
			before: onlyApp(mode("a"), jobs), after: onlyApp(mode("b")),
			command:   "deploy app.yaml",
			exchanges: []exchange{{"type Jobs", "keep"}, {"What happens to the queue Jobs?", "let-go"}, {"type app to approve:", "app"}},
			sends:     map[string]int{"DeleteQueue": 0},
		},
		"letting go of a full bucket": {
			before: onlyApp(mode("a"), "Files: {Type: AWS::S3::Bucket, Properties: {BucketName: files}}"), after: onlyApp(mode("b")),
			prepare: func(w *world) {
				must(w.t, w.sim.Do(awssim.Action{Op: "PutObject", Region: "eu-west-1", Params: map[string]any{"Bucket": "files", "Key": "a"}}))
			},
			command:   "deploy app.yaml",
			exchanges: []exchange{{"type yes to approve, or keep", "keep"}, {"the bucket Files?", "let-go"}, {"type app", "app"}},
			sends:     map[string]int{"DeleteBucket": 0},
		},
		"keeping a table that would be replaced": {
			before:    onlyApp(mode("a"), table("Orders"), user),
			after:     onlyApp(mode("b"), tableWithKey("Orders", "pk", ""), user),
			command:   "deploy app.yaml",
			exchanges: []exchange{{"type Orders", "keep"}, {"the table Orders?", "later"}, {"Left out: Name, Orders.", "yes"}},
			exit:      4, sends: map[string]int{"CreateTable": 0, "PutParameter": 0, "SetTopicAttributes": 1}, leavesWork: true,
		},
		"keeping one of two for now": {
			before: onlyApp(mode("a"), jobs, logs), after: onlyApp(mode("b")),
			command:   "deploy app.yaml --allow-delete *",
			exchanges: []exchange{{"type Jobs,Logs", "keep"}, {"the log group Logs?", "delete"}, {"the queue Jobs?", "later"}, {"Left out: Jobs.", "Logs"}},
			exit:      4, sends: map[string]int{"DeleteQueue": 0, "DeleteLogGroup": 1}, leavesWork: true,
		},
		"keeping all changes of one stack": {
			before: apiAndData([]string{mode("a")}, []string{front, jobs}), after: apiAndData([]string{mode("b")}, []string{front}),
			command:   "deploy reclaim.yaml",
			exchanges: []exchange{{"type data:Jobs", "keep"}, {"data:Jobs?", "later"}, {"Left out: data:Jobs.", "yes"}},
			exit:      4, sends: map[string]int{"DeleteQueue": 0}, leavesWork: true,
		},
		"a rollback that keeps new data": {
			before: onlyApp(mode("a")), after: onlyApp(mode("b"), jobs, front), prepare: release,
			command:   "rollback app",
			exchanges: []exchange{{"type Jobs", "keep"}, {"the queue Jobs?", "later"}, {"type app", "app"}},
			exit:      4, sends: map[string]int{"DeleteQueue": 0, "DeleteApi": 1}, leavesWork: true,
		},
		"a rollback": {
			before: onlyApp(mode("a")), after: onlyApp(mode("b"), jobs, front),
			prepare: func(w *world) {
				release(w)
				w.file("app.yaml", resources(mode("a")))
			},
			command:   "rollback app",
			exchanges: []exchange{{"type Jobs", "Jobs"}},
			sends:     map[string]int{"DeleteQueue": 1, "DeleteApi": 1},
		},
		"a destroy": {
			before:    onlyApp(front, jobs),
			command:   "destroy app",
			exchanges: []exchange{{"LOSES DATA: Jobs (loses all messages) Destroy 2 resources of app" + atScope, "app"}},
			sends:     map[string]int{"DeleteQueue": 1, "DeleteApi": 1},
		},
		"a destroy that lets go": {
			before:    onlyApp(front, jobs),
			command:   "destroy app",
			exchanges: []exchange{{"type app", "keep"}, {"the queue Jobs?", "let-go"}, {"type app", "app"}},
			sends:     map[string]int{"DeleteQueue": 0, "DeleteApi": 1},
		},
		"a destroy of an app": {
			before:    apiAndData([]string{front, logs}, []string{jobs, table("Orders")}),
			command:   "destroy reclaim.yaml",
			exchanges: []exchange{{"type shop to approve", "shop"}},
			sends:     map[string]int{"DeleteQueue": 1, "DeleteApi": 1, "DeleteTable": 1, "DeleteLogGroup": 1},
		},
		"a destroy of one resource": {
			before:    onlyApp(front, jobs),
			command:   "destroy app --only Jobs",
			exchanges: []exchange{{"type Jobs to approve", "Jobs"}},
			sends:     map[string]int{"DeleteQueue": 1, "DeleteApi": 0}, leavesWork: true,
		},
	}
}

// S90: a no, the end of the input and Ctrl-C send nothing at any question, and the intended answers need only one command.
func TestOneCommandAsksAllAndNoSendsNothing(t *testing.T) {
	t.Parallel()
	for name, d := range dialogues() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d.play(newWorld(t), strings.Fields(d.command), map[string]int{"no": 1, ctrlD: 1, ctrlC: 130})
		})
		t.Run(name+" in plain words", func(t *testing.T) {
			t.Parallel()
			d.playPlain(newWorld(t))
		})
	}
}

// playPlain plays a deploy through the menus of line mode, and any other command with --plain.
func (d dialogue) playPlain(w *world) {
	args := append(strings.Fields(d.command), "--plain")
	if args[0] != "deploy" || len(args) > 3 {
		d.play(w, args, map[string]int{"no": 1})
		return
	}
	d.exit = 0
	d.play(w, args[1:], map[string]int{"no": 0})
}

// play declines each question in turn in each way, and then gives the intended answers. declines has the exit code of each way.
func (d dialogue) play(w *world, args []string, declines map[string]int) {
	t := w.t
	source := d.setUp(w)
	changes := w.changes()
	for i, e := range d.exchanges {
		for keys, want := range declines {
			exit, shown := w.converse(args, append(slices.Clone(d.exchanges[:i]), exchange{e.asks, keys}))
			if exit != want || w.changes() != changes {
				t.Fatalf("%q at question %d: exit %d, want %d; %d changes were sent\n%s", keys, i+1, exit, want, w.changes()-changes, shown)
			}
		}
	}

	sentBefore := map[string]int{}
	for operation := range d.sends {
		sentBefore[operation] = w.sent(operation)
	}
	exit, shown := w.converse(args, d.exchanges) // A lock that a declined command had left would stop this command.
	t.Log(shown)
	if exit != d.exit || w.changes() == changes {
		t.Fatalf("exit %d, want %d; %d changes were sent", exit, d.exit, w.changes()-changes)
	}
	repeatsFlags := strings.Contains(shown, "--yes alone") || testtool.Says(shown, words.SomeLeftOut.With())
	if repeatsFlags && !slices.Contains(args, "--plain") {
		t.Error("the output has advice on flags besides the next command")
	}
	for operation, want := range d.sends {
		if got := w.sent(operation) - sentBefore[operation]; got != want {
			t.Errorf("%s was sent %d times, want %d", operation, got, want)
		}
	}
	switch {
	case d.leavesWork:
		w.exits(2, "plan", source, "--detailed-exitcode")
	case args[0] == "destroy": // Without a terminal, it would fail if anything were left to approve.
		w.exits(0, "destroy", args[1], "--scope", scope)
	default:
		w.exits(0, "plan", source, "--detailed-exitcode")
	}
}

// setUp deploys the first set of files, writes the second, and returns the file to plan.
func (d dialogue) setUp(w *world) (source string) {
	w.dir = w.path("shop") // An app is named after its folder.
	must(w.t, os.Mkdir(w.dir, 0o700))
	source = "app.yaml"
	if d.before[source] == "" {
		source = "reclaim.yaml"
	}
	for name, content := range d.before {
		w.file(name, content)
	}
	w.exits(0, "deploy", source, "--yes", "--scope", scope)
	for name, content := range d.after {
		w.file(name, content)
	}
	if d.prepare != nil {
		d.prepare(w)
	}
	return source
}

const ctrlC, ctrlD = "\x03", "\x04"

var (
	questionPrompt = regexp.MustCompile(`\n  type .*: $`)
	menuPrompt     = regexp.MustCompile(`\nNumber \(.*\): $`)
)

// converse runs the program on a pseudo-terminal, and fails unless the program asks exactly the expected questions. In line
// mode, it chooses the deploy in the first menu, and quits in the next.
func (w *world) converse(args []string, exchanges []exchange) (exit int, shown string) {
	t := w.t
	t.Helper()
	cmd := exec.Command(builtProgram(t), args...)
	cmd.Dir, cmd.Env = w.dir, append(slices.Clone(w.env), "TERM=dumb")
	terminal, err := pty.StartWithSize(cmd, &pty.Winsize{Cols: 120, Rows: 50})
	must(t, err)
	defer terminal.Close()
	defer time.AfterFunc(patience, func() { cmd.Process.Kill() }).Stop()

	var unanswered string
	buffer := make([]byte, 4096)
	for {
		n, err := terminal.Read(buffer)
		if err != nil { // The program has ended.
			break
		}
		shown += string(buffer[:n])
		unanswered += string(buffer[:n])
		keys := "q"
		switch {
		case menuPrompt.MatchString(unanswered) && len(exchanges) > 0:
			keys = numberOf(t, unanswered, "deploy")
		case menuPrompt.MatchString(unanswered):
		case !questionPrompt.MatchString(unanswered):
			continue
		case len(exchanges) == 0 || !strings.Contains(strings.Join(strings.Fields(unanswered), " "), exchanges[0].asks):
			t.Fatalf("%v asks another question than the first of %q:\n%s", args, exchanges, shown)
		default:
			keys, exchanges = exchanges[0].keys, exchanges[1:]
		}
		if keys != ctrlC && keys != ctrlD {
			keys += "\n"
		}
		_, err = terminal.WriteString(keys)
		must(t, err)
		unanswered = ""
	}
	_ = cmd.Wait() // The exit code is in ProcessState.
	if len(exchanges) > 0 {
		t.Fatalf("%v has not asked %q:\n%s", args, exchanges, shown)
	}
	return cmd.ProcessState.ExitCode(), shown
}

func TestAnAllOrNothingDeployDoesNotOfferToKeepForNow(t *testing.T) { // S61
	w := newWorld(t).enter()
	file := w.file("app.yaml", resources("News: {Type: AWS::SNS::Topic}", "Jobs: {Type: AWS::SQS::Queue}"))
	w.answering("yes", 0, "deploy", file)
	w.file("app.yaml", resources("News: {Type: AWS::SNS::Topic, Properties: {DisplayName: b}}"))
	changes := w.changes()
	code, _, asked := person(t, w.dir, []string{"keep", "0", "yes"}, "deploy", file, "--all-or-nothing")
	if code != 1 || w.changes() != changes || strings.Contains(asked, "later") {
		t.Fatalf("exit %d after %d changes\n%s", code, w.changes()-changes, asked)
	}
	w.answering("keep let-go app", 0, "deploy", file, "--all-or-nothing")
	w.wantsSent("DeleteQueue", 0)
}

func TestTheConfirmationOfARollbackWarnsOfARouteWithoutItsPermission(t *testing.T) { // S91
	testtool.Long(t)
	w := newWorld(t).enter()
	withPath := func(path string) string {
		return w.file("app.yaml", resources(
			"Role: {Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: {Statement: "+
				"[{Effect: Allow, Action: 'sts:AssumeRole', Principal: {Service: lambda.amazonaws.com}}]}}}",
			"Fn: {Type: AWS::Lambda::Function, Properties: {Runtime: python3.12, Handler: index.h, Role: !GetAtt Role.Arn, "+
				"Code: {ZipFile: pass}}}",
			"Api: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: shop, ProtocolType: HTTP}}",
			"Route: {Type: AWS::ApiGatewayV2::Route, DependsOn: Fn, Properties: {ApiId: !Ref Api, RouteKey: GET "+path+"}}",
			"Invoke: {Type: AWS::Lambda::Permission, Properties: {FunctionName: !Ref Fn, Action: 'lambda:InvokeFunction', Principal: "+
				"apigateway.amazonaws.com, SourceArn: !Sub 'arn:aws:execute-api:eu-west-1:123456789012:${Api}/*/GET"+path+"'}}"))
	}
	w.answering("yes", 0, "deploy", withPath("/old"))
	w.answering("yes", 0, "deploy", withPath("/new"))
	_, history, _ := person(t, w.dir, nil, "history", "app")
	release := regexp.MustCompile(`e-[0-9a-f]{8}`).FindString(history)
	w.file("reclaim.yaml", "stacks: {app: {template: app.yaml, never: {replace: [Invoke]}}}\n") // blocks the permission
	_, shown, asked := person(t, w.dir, []string{"no"}, "rollback", release)
	_, belowPlan, _ := strings.Cut(shown, "1 blocked.")
	if !testtool.Says(belowPlan, words.RouteNeedsPermission.With("Invoke")) || !strings.Contains(asked, "Roll back") {
		t.Errorf("no warning precedes the question:\n%s\n%s", shown, asked)
	}
}

func TestNoFirstQuestionMeetsAScript(t *testing.T) {
	w := newWorld(t).enter()
	file := w.file("app.yaml", resources(tableWithKey("Images", "id", "")))
	w.answering("yes", 0, "deploy", file)
	w.file("app.yaml", resources(tableWithKey("Pictures", "id", "")))
	w.answering("", 0, "plan", file, "--out", w.path("app.plan"))
	for why, c := range map[string]struct {
		ci   string
		args []string
	}{
		"in CI":             {"true", []string{"deploy", file}},
		"a saved plan":      {"", []string{"deploy", w.path("app.plan")}},
		"a flag has its ID": {"", []string{"deploy", file, "--allow-delete", "Images"}},
	} {
		_, _, asked := atTerminal(w.dir, c.ci, nil, c.args...)
		if strings.Contains(asked, "type one of the words") || !strings.Contains(testtool.Unwrap(asked), "type Images to approve") {
			t.Errorf("%s: want only the confirmation:\n%s", why, asked)
		}
	}
}
