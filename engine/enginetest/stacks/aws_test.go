//go:build crash

package main

import (
	"cmp"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"reclaim/engine/enginetest/network"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/session"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

const (
	testAccount = "123456789012"
	testKeyID   = "AKIA" + testAccount
	testSecret  = "canary-secret-access-key"
	weatherAPI  = "typical/weather-api.json"

	addedProperty = "questions/added-property.yaml"
	globalTable   = "questions/global-table.yaml"
)

// accountCase is one run against the stand-in for a real account.
type accountCase struct {
	name, account string
	files         []string
	fault         *awssim.Fault
	// interruptAt and abortAt are the operations at which the user presses Ctrl-C for the first and the second time.
	interruptAt, abortAt string
	behindTLS            bool // the cloud is an emulator with its own certificate

	says, traces []string
	neverCalls   string
	leaves       bool // resources of a stack
}

// The account is a simulated cloud on a loopback address. The program finds it through the environment, as it would
// find AWS.
func TestTheWayToARealAccountOnThisMachine(t *testing.T) {
	program, err := testtool.Build("-tags", "crash")
	must(t, err)
	for _, c := range []accountCase{{
		name:  "all goes well",
		files: []string{weatherAPI, "sam/notes.yaml", "unproven/custom-resource.yaml", "typical/network.yaml"},
		says: []string{"4 of 4 lived", ", answered", " 2 updated", " 3 updated", "plan after the round trip",
			"--log-group-name /aws/lambda/try-"},
		traces:     []string{`"Action":"Import","LogicalResourceId":"ForecastFunction"`, "CreateVpc", exampleAccount},
		neverCalls: "CreateNatGateway",
	}, {
		name:  "the open questions",
		files: []string{"questions/new-grant.yaml", addedProperty, "questions/rest-stage.yaml", globalTable},
		says: []string{"4 of 4 lived", "ends?\n    this cloud cannot tell", "returned null", "has added?\n    yes",
			`Users.AutoVerifiedAttributes was absent, then ["email"], and after the rollback is absent`,
			`["email"]}, and after the rollback is {"AttributesRequireVerificationBeforeUpdate":[]}`,
			"stage work, and leave no drift?\n    yes", `Stage.Description was absent, and is "Second release"`,
			"table work, and leave no drift?\n    yes", "Table.GlobalSecondaryIndexes was absent, and is [{"},
		traces:     []string{"has added?\n    yes", `"TypeName":"AWS::DynamoDB::GlobalTable"`},
		neverCalls: "CreateChangeSet",
	}, {
		name:  "an edit is refused",
		files: []string{globalTable},
		fault: &awssim.Fault{Operation: "UpdateResource", Kind: awssim.Denied},
		says:  []string{"drift?\n    no: ", "Table.GlobalSecondaryIndexes was absent, and is absent", "BROKEN"},
	}, {
		name:  "a rollback is refused",
		files: []string{addedProperty},
		fault: &awssim.Fault{Operation: "UpdateResource", Kind: awssim.Denied, Skip: 1, Times: -1},
		says:  []string{"has added?\n    no: ", `then ["email"], and after the rollback is ["email"]`, "BROKEN"},
	}, {
		name:        "an interrupt before the answers",
		files:       []string{addedProperty, globalTable},
		interruptAt: "UpdateResource",
		says:        []string{"no answer: see the row of added-property.yaml", "no answer: see the row of global-table.yaml"},
	}, {
		name:      "an emulator with its own certificate",
		files:     []string{"sam/notes.yaml", "unproven/custom-resource.yaml", "native/uploads.yaml", "questions/new-grant.yaml"},
		behindTLS: true,
		says:      []string{"4 templates on https://127.0.0.1:", "4 of 4 lived", ", answered"},
	}, {
		name:       "another account",
		account:    "999999999999",
		files:      []string{"sam/notes.yaml"},
		says:       []string{"but calls go to 123456789012/eu-west-1"},
		neverCalls: "CreateChangeSet",
	}, {
		name:  "the export rolls back",
		files: []string{weatherAPI},
		fault: &awssim.Fault{Operation: "ExecuteChangeSet", Kind: awssim.HalfMade, Skip: 1},
		says:  []string{"BROKEN", exportStep + ":"},
	}, {
		name:   "a delete is denied",
		files:  []string{weatherAPI},
		fault:  &awssim.Fault{Operation: "DeleteRole", Kind: awssim.Denied, Times: 2},
		says:   []string{"BROKEN", traceName, "DeleteRole: 403", "left: AWS::IAM::Role"},
		leaves: true,
	}, {
		name:        "an interrupt during a deploy",
		files:       []string{weatherAPI, "typical/network.yaml"},
		interruptAt: "CreateRole",
		says:        []string{"stopped weather-api", "clean-up", "not started"},
		neverCalls:  "CreateVpc",
	}, {
		name:        "an interrupt during the export",
		files:       []string{weatherAPI},
		interruptAt: "ExecuteChangeSet",
		says:        []string{"stopped weather-api", "clean-up"},
	}, {
		name:        "a second interrupt",
		files:       []string{weatherAPI},
		interruptAt: "TagRole",
		abortAt:     "DeleteResource",
		says:        []string{"the clean-up was stopped", "left: AWS::Lambda::Function"},
		leaves:      true,
	}} {
		t.Run(c.name, func(t *testing.T) { c.check(t, program) })
	}
}

func (c accountCase) check(t *testing.T, program string) {
	cloud := providertest.Sim(t)
	cloud.Listen(t)
	cloud.Sim.AddMacro(awssim.SAM, awssim.Recorded(stacks+"sam/notes.yaml"+recording))
	if c.fault != nil {
		cloud.Sim.AddFault(*c.fault)
	}
	t.Setenv("AWS_ACCESS_KEY_ID", testKeyID)
	t.Setenv("AWS_SECRET_ACCESS_KEY", testSecret)
	t.Setenv("RECLAIM_TIME_SCALE", fmt.Sprint(scale))

	dir := t.TempDir()
	printed := c.run(t, program, dir)
	wantAll(t, printed, c.says...)
	wantAll(t, readFolderToSend(t, dir), c.traces...)
	isForbidden := func(r awssim.Request) bool { return c.neverCalls != "" && r.Operation == c.neverCalls }
	if slices.ContainsFunc(cloud.Sim.Log(), isForbidden) {
		t.Errorf("the run called %s", c.neverCalls)
	}

	left, err := objects(cloud.Sim.State())
	must(t, err)
	// SAM's deployment creates the stage "Stage", which has no record of its own and is deleted with the deployment.
	isOfDeployment := func(object string) bool { return strings.HasSuffix(object, "|Stage") }
	for _, object := range slices.DeleteFunc(left, isOfDeployment) {
		wantAll(t, printed, object[strings.LastIndex(object, " ")+1:])
	}
	if c.leaves {
		removeAsReported(t, printed)
	}
	left, err = objects(cloud.Sim.State())
	must(t, err)
	neverDeleted := result{shared: []string{"/aws/lambda/"}}
	if ofStacks := slices.DeleteFunc(left, neverDeleted.mayStay); len(ofStacks) > 0 {
		t.Errorf("the cloud still has %q after:\n%s", ofStacks, printed)
	}
}

// run tests the case's stacks one at a time, and returns what the run printed, with its error.
func (c accountCase) run(t *testing.T, program, dir string) string {
	interrupts := make(chan os.Signal, 2)
	ended := make(chan struct{})
	defer close(ended)
	var first, second sync.Once
	proxy, err := network.Start(os.Getenv("AWS_ENDPOINT_URL"), func(call *network.Call) {
		call.Deliver()
		switch call.Operation {
		case c.interruptAt:
			first.Do(func() { interrupts <- os.Interrupt })
		case c.abortAt:
			second.Do(func() { interrupts <- os.Interrupt })
			<-ended // Without a response, the clean-up cannot finish before it is stopped.
		}
	})
	must(t, err)
	t.Cleanup(proxy.Close)
	t.Setenv("AWS_ENDPOINT_URL", proxy.URL)
	if c.behindTLS {
		serveTLS(t, proxy.URL)
	}

	account, err := openAccount(t.Context(), cmp.Or(c.account, testAccount)+"/"+region)
	must(t, err)
	var printed strings.Builder
	o := options{program: program, cloud: realCloud, account: account, kill: true, seed: 1,
		out: log.New(&printed, "", 0), interrupts: interrupts}
	err = o.testAndReport(t.Context(), dir, lists.Map(c.files, func(file string) string { return stacks + file }))
	return fmt.Sprintln(printed.String(), err)
}

// serveTLS puts a cloud behind HTTPS, with a certificate that only AWS_CA_BUNDLE makes valid. It removes the header by
// which the program would recognize its own simulator.
func serveTLS(t *testing.T, cloud string) {
	to, err := url.Parse(cloud)
	must(t, err)
	proxy := httputil.NewSingleHostReverseProxy(to)
	proxy.ErrorLog = log.New(io.Discard, "", 0) // The test kills senders.
	proxy.ModifyResponse = func(r *http.Response) error {
		r.Header.Del(session.SimHeader)
		return nil
	}
	server := httptest.NewTLSServer(network.Buffered(proxy))
	t.Cleanup(server.Close)
	bundle := filepath.Join(t.TempDir(), "ca.pem")
	must(t, os.WriteFile(bundle, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}), 0o600))
	t.Setenv("AWS_CA_BUNDLE", bundle)
	t.Setenv("AWS_ENDPOINT_URL", server.URL)
}

// readFolderToSend returns the text of all files in the folder, and checks that none is private.
func readFolderToSend(t *testing.T, dir string) string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, sendDir, "*"))
	must(t, err)
	wantAll(t, fmt.Sprint(files), reportName)
	var all strings.Builder
	for _, file := range files {
		if filepath.Base(file) != reportName && !strings.HasSuffix(file, traceName) {
			t.Errorf("%s is neither the report nor a trace", file)
		}
		text, err := os.ReadFile(file)
		must(t, err)
		for _, private := range []string{testAccount, "AKIA", testSecret, "Signature=", "X-Amz-Credential", dir} {
			if strings.Contains(string(text), private) {
				t.Errorf("%s contains %s", file, private)
			}
		}
		all.Write(text)
	}
	return all.String()
}

// removeAsReported runs the report's destroy command, with the approvals that a user would give at its questions.
func removeAsReported(t *testing.T, report string) {
	t.Helper()
	advice := regexp.MustCompile(`to remove them: (.* destroy \S+@([^\s']+).*)`).FindStringSubmatch(report)
	if advice == nil {
		t.Fatalf("no destroy command in:\n%s", report)
	}
	line := advice[1] + " --yes --allow-delete '*' --scope " + advice[2]
	out, err := exec.CommandContext(t.Context(), "sh", "-c", line).CombinedOutput()
	if err != nil {
		t.Errorf("%s: %v\n%s", line, err, out)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
