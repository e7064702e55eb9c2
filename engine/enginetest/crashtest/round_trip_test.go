//go:build crash

package crashtest

import (
	"encoding/json"
	"encoding/xml"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/network"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/support/crash"
	"reclaim/store"
)

// tripStacks are those of testdata/round-trip. The first has the exports.
var tripStacks = []string{"Data", "Api"}

const bootstrapVersion = "/cdk-bootstrap/hnb659fds/version"

// trip is an app that Reclaim has taken from CloudFormation, and has edited since.
type trip struct {
	*simWorld
	ids map[string]string // of the objects that CloudFormation can import, by STACK:ID
}

// newTrip deploys the first release as the CDK would, imports it, and deploys the edited release.
func newTrip(w *simWorld) trip {
	w.t.Helper()
	must(w.t, os.CopyFS(w.path("stack/releases"), os.DirFS("../../../testdata/round-trip/out")))
	w.checkOut("first")
	w.post("ssm", "AmazonSSM.PutParameter", `{"Name": "`+bootstrapVersion+`", "Type": "String", "Value": "30"}`)
	tr := trip{simWorld: w}
	for _, name := range tripStacks {
		tr.ask("CreateStack", tr.proposal(name), nil)
		tr.wantStatus(name, "CREATE_COMPLETE")
	}
	first := tr.listedIDs()
	w.exits(0, append([]string{"import", "--from-cloudformation", "./cdk.out"}, w.consent()...)...)
	w.exits(0, "plan", "cdk.out", "--detailed-exitcode")
	w.checkOut("edited")
	// ministack shows the parameter's value in place of its name, and the import has recorded that.
	w.exits(0, append([]string{"deploy", "cdk.out", "--parameters", "BootstrapVersion=" + bootstrapVersion}, w.consent()...)...)
	tr.ids, _ = tr.recordedIDs()
	edited := maps.Clone(tr.ids)
	maps.Copy(edited, first)
	if len(first) != 3 || len(tr.ids) != 4 || !maps.Equal(edited, tr.ids) {
		w.t.Fatalf("CloudFormation had %v, and Reclaim has %v", first, tr.ids)
	}
	return tr
}

// post sends a request to the cloud itself. Neither cloud checks signatures.
func (w *world) post(service, target, body string) []byte {
	w.t.Helper()
	request, err := http.NewRequestWithContext(w.t.Context(), http.MethodPost, w.cloud.url(), strings.NewReader(body))
	must(w.t, err)
	request.Header.Set("Authorization", "AWS4-HMAC-SHA256 Credential=test/20260101/"+region+"/"+service+"/aws4_request, SignedHeaders=host, Signature=0")
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	if target != "" {
		request.Header.Set("Content-Type", "application/x-amz-json-1.1")
		request.Header.Set("X-Amz-Target", target)
	}
	response, err := http.DefaultClient.Do(request)
	must(w.t, err)
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		w.t.Fatalf("%.80s: %v\n%s", body, err, text)
	}
	return text
}

// ask calls CloudFormation without the program's client, which is under test.
func (tr trip) ask(action string, form url.Values, into any) {
	tr.t.Helper()
	text := tr.post("cloudformation", "", "Version=2010-05-15&Action="+action+"&"+form.Encode())
	if into != nil {
		must(tr.t, xml.Unmarshal(text, into))
	}
}

// proposal is what the CDK sends for a stack of the release that is checked out.
func (tr trip) proposal(name string) url.Values {
	template, err := os.ReadFile(tr.path("stack/cdk.out/" + name + ".template.json"))
	must(tr.t, err)
	form := url.Values{"StackName": {name}, "TemplateBody": {string(template)}, "Capabilities.member.1": {"CAPABILITY_IAM"}}
	if name == "Data" {
		form.Set("Tags.member.1.Key", "team")
		form.Set("Tags.member.1.Value", "orders")
	}
	return form
}

type describedStack struct {
	Status    string   `xml:"DescribeStacksResult>Stacks>member>StackStatus"`
	Protected bool     `xml:"DescribeStacksResult>Stacks>member>EnableTerminationProtection"`
	Outputs   []string `xml:"DescribeStacksResult>Stacks>member>Outputs>member>OutputKey"`
}

func (tr trip) wantStatus(name, status string) describedStack {
	tr.t.Helper()
	for ; ; time.Sleep(20 * time.Millisecond) {
		var s describedStack
		tr.ask("DescribeStacks", url.Values{"StackName": {name}}, &s)
		if s.Status == status {
			return s
		}
		if !strings.HasSuffix(s.Status, "_IN_PROGRESS") || s.Status == "REVIEW_IN_PROGRESS" {
			tr.t.Fatalf("%s is %s, want %s", name, s.Status, status)
		}
	}
}

// keepsID is false for what an export lets CloudFormation create anew.
func keepsID(typ string) bool { return typ != "AWS::IAM::Policy" && typ != "AWS::CDK::Metadata" }

// listedIDs returns what CloudFormation's stacks have.
func (tr trip) listedIDs() map[string]string {
	tr.t.Helper()
	var all struct {
		Stacks []struct{ StackName, StackStatus string } `xml:"ListStacksResult>StackSummaries>member"`
	}
	tr.ask("ListStacks", nil, &all)
	ids := map[string]string{}
	for _, s := range all.Stacks {
		if !slices.Contains(tripStacks, s.StackName) || strings.HasPrefix(s.StackStatus, "DELETE_") {
			continue
		}
		var listed struct {
			Resources []struct{ LogicalResourceId, PhysicalResourceId, ResourceType string } `xml:"ListStackResourcesResult>StackResourceSummaries>member"`
		}
		tr.ask("ListStackResources", url.Values{"StackName": {s.StackName}}, &listed)
		for _, r := range listed.Resources {
			if keepsID(r.ResourceType) {
				ids[s.StackName+":"+r.LogicalResourceId] = r.PhysicalResourceId
			}
		}
	}
	return ids
}

// recordedIDs returns what Reclaim's store has, and the locks that a kill has left, by stack.
func (tr trip) recordedIDs() (ids map[string]string, locks map[string]record.Lock) {
	tr.t.Helper()
	s, err := store.Open(tr.storeDir(), store.Options{ReadOnly: true})
	must(tr.t, err)
	defer s.Close()
	ids = map[string]string{}
	locks = map[string]record.Lock{}
	must(tr.t, s.Read(tr.t.Context(), func(v record.View) error {
		stacks, err := v.Stacks()
		for _, of := range stacks {
			records, _, err := v.Records(of)
			must(tr.t, err)
			for _, r := range records {
				if r.Current() && keepsID(r.Type) {
					ids[of.Name+":"+r.ID] = r.Physical
				}
			}
			lock, held, err := v.Lock(of)
			must(tr.t, err)
			if held {
				locks[of.Name] = lock
			}
		}
		return err
	}))
	return ids, locks
}

func (tr trip) exportArgs(more ...string) []string {
	return slices.Concat([]string{"export", "cdk.out", "--to-cloudformation"}, tr.consent(), more)
}

// wantHandedOver checks that CloudFormation alone has the same objects, and that the CDK's next deploy would change nothing.
func (tr trip) wantHandedOver() {
	tr.t.Helper()
	recorded, _ := tr.recordedIDs()
	if listed := tr.listedIDs(); !maps.Equal(listed, tr.ids) || len(recorded) > 0 {
		tr.t.Fatalf("of %v, CloudFormation has %v, and Reclaim %v", tr.ids, listed, recorded)
	}
	for name, output := range map[string]string{"Data": "Table", "Api": "Function"} {
		if s := tr.wantStatus(name, "UPDATE_COMPLETE"); !slices.Contains(s.Outputs, output) || s.Protected != (name == "Data") {
			tr.t.Fatalf("%s: %+v", name, s)
		}
		form := tr.proposal(name)
		form.Set("ChangeSetName", "next")
		tr.ask("CreateChangeSet", form, nil)
		var set struct {
			Status string `xml:"DescribeChangeSetResult>Status"`
			Reason string `xml:"DescribeChangeSetResult>StatusReason"`
		}
		for set.Status != "FAILED" && set.Status != "CREATE_COMPLETE" {
			tr.ask("DescribeChangeSet", url.Values{"StackName": {name}, "ChangeSetName": {"next"}}, &set)
		}
		if !cfn.ChangesNothing(set.Reason) {
			tr.t.Fatalf("a change set of %s's own template: %+v", name, set)
		}
	}
}

// S82, S83
func TestAnExportIsKilledAtEveryPoint(t *testing.T) {
	t.Parallel()
	const shards = 4
	for shard := range shards {
		t.Run(fmt.Sprint("world ", shard+1), func(t *testing.T) {
			t.Parallel()
			tr := newTrip(newSimWorld(t))
			objects, _ := tr.alive()
			rights := slices.Collect(maps.Values(tr.inlinePolicies()))
			start := t.TempDir()
			tr.save(start)
			points := tr.record(tr.exportArgs())
			tr.wantHandedOver()
			if t.Log(len(points), "points"); len(rights) != 1 || len(points) < 40 {
				t.Fatalf("policies: %q, points: %v", rights, points)
			}
			for _, point := range points[shard*len(points)/shards : (shard+1)*len(points)/shards] {
				t.Log("killed at", point)
				tr.restore(start)
				stopWatching := tr.watchRights(rights[0])
				if !tr.killAnew(point, tr.exportArgs()) {
					stopWatching()
					continue
				}
				tr.recoverFromKill()
				// Points without a call between them leave the same cloud, so one kind is enough for the other way on.
				if strings.HasPrefix(point, string(crash.AfterExecuted)+"@-") {
					tr.cancel()
				}
				tr.exits(0, tr.exportArgs()...)
				tr.wantHandedOver()
				tr.wantOnly(objects)
				stopWatching()
			}
		})
	}
}

// inlinePolicies returns those of the function's role.
func (tr trip) inlinePolicies() map[string]string {
	for _, role := range tr.sim.State().Roles {
		if role.Name != stranger {
			return role.Inline
		}
	}
	return nil
}

// watchRights checks after each call that deletes or overwrites something that the role has a policy with these rights, under any name.
func (tr trip) watchRights(document string) (stop func()) {
	cloud := tr.cloud.(*simCloud)
	proxy, err := network.Start(cloud.at, func(c *network.Call) {
		c.Deliver()
		if !strings.HasPrefix(c.Operation, "Delete") && !strings.HasPrefix(c.Operation, "Put") {
			return
		}
		now := slices.Collect(maps.Values(tr.inlinePolicies()))
		if !slices.ContainsFunc(now, func(other string) bool { return sameJSON(other, document) }) {
			tr.t.Errorf("after %s, the role has only %q", c.Operation, now)
		}
	})
	must(tr.t, err)
	cloud.at = proxy.URL
	return proxy.Close
}

func sameJSON(a, b string) bool {
	var first, second any
	return json.Unmarshal([]byte(a), &first) == nil && json.Unmarshal([]byte(b), &second) == nil && reflect.DeepEqual(first, second)
}

// recoverFromKill checks that one of the two tools tracks each object, and frees the killed run's stack.
func (tr trip) recoverFromKill() {
	tr.t.Helper()
	tracked, locks := tr.recordedIDs()
	maps.Copy(tracked, tr.listedIDs())
	if !maps.Equal(tracked, tr.ids) {
		tr.t.Fatalf("of %v, only these are tracked: %v", tr.ids, tracked)
	}
	for name, lock := range locks {
		tr.exits(0, append([]string{"recover", name, "--take-lock", lock.RunID}, tr.consent()...)...)
	}
}

// cancel ends the export. Each stack is then with one tool, and Reclaim's are as they were deployed.
func (tr trip) cancel() {
	tr.t.Helper()
	tr.exits(0, tr.exportArgs("--cancel")...)
	recorded, _ := tr.recordedIDs()
	if listed := tr.listedIDs(); len(recorded)+len(listed) != len(tr.ids) || len(tr.inlinePolicies()) != 1 {
		tr.t.Fatalf("after the cancel, Reclaim has %v, CloudFormation %v, and the role %v", recorded, listed, tr.inlinePolicies())
	}
}

// wantOnly checks that no object is new or gone, and that neither the policy's copy nor a tag of Reclaim's is left.
func (tr trip) wantOnly(objects []object) {
	tr.t.Helper()
	if now, _ := tr.alive(); !slices.Equal(now, objects) || len(tr.inlinePolicies()) != 1 {
		tr.t.Fatalf("the cloud had %v, and has %v with the policies %v", objects, now, tr.inlinePolicies())
	}
	state := tr.sim.State()
	text, err := json.Marshal([]any{state.Roles, state.Functions, state.Tables, tr.living("AWS::SNS::Topic")})
	if err != nil || strings.Contains(string(text), `"reclaim:`) {
		tr.t.Fatalf("a tag is left: %v\n%s", err, text)
	}
	tr.wantStrangersUntouched()
}
