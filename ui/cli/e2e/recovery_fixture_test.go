package e2e

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/providers/awssim"
)

// Names in testdata/stacks/checkout.yaml.
const (
	stack  = "checkout@" + scope + "+sim-e2e"
	groups = "/shop/checkout"
)

// crash kills a deploy with the role and API unanswered. A stranger creates the log group first, then copies the API with its tags.
func (w *world) crash() (made, copied string) {
	w.t.Helper()
	w.example("checkout.yaml")
	w.late("CreateRole", time.Hour)
	w.late("CreateApi", time.Hour)
	w.sim.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.AnsweredLate, Delay: time.Hour, Then: []awssim.Action{
		{Op: "CreateLogGroup", Params: map[string]any{"logGroupName": groups}, Tags: map[string]string{"team": "search"}}}})
	p := w.start("deploy", "checkout.yaml", "--yes", "--scope", scope)
	w.until("all three creates have arrived", func() bool {
		return w.sent("CreateRole") == 1 && w.sent("CreateApi") == 1 && w.sent("CreateLogGroup") == 1 && len(w.sim.State().Apis) == 1
	})
	p.kill()
	w.sim.ClearFaults()
	api := w.sim.State().Apis[0]
	must(w.t, w.sim.Do(awssim.Action{Op: "CreateApi", Tags: api.Tags, Params: map[string]any{"name": "checkout", "protocolType": "HTTP"}}))
	for _, a := range w.sim.State().Apis {
		if a.ID != api.ID {
			copied = a.ID
		}
	}
	return api.ID, copied
}

// nonces are the nonces of the intents, by logical ID, as the store has them.
func (w *world) nonces() map[string]string {
	w.t.Helper()
	var r struct {
		Records []struct {
			ID     string
			Intent *struct{ Nonce string }
		}
	}
	w.exits(0, "state", "list", "--json").decode(w.t, &r)
	out := map[string]string{}
	for _, rec := range r.Records {
		if rec.Intent != nil {
			out[rec.ID] = rec.Intent.Nonce
		}
	}
	return out
}

// recovered asks the cloud and the store what became of the three records.
func (w *world) recovered(nonces map[string]string, made, copied, choice string) {
	w.t.Helper()
	state := w.sim.State()
	if w.sent("CreateRole") != 1 || len(state.Roles) != 1 {
		w.t.Errorf("%d CreateRole were sent and there are %d roles, want one of each", w.sent("CreateRole"), len(state.Roles))
	}
	for _, r := range state.Roles {
		if r.Tags["reclaim:nonce"] != nonces["CheckoutRole"] || len(r.Inline) != 1 {
			w.t.Errorf("the role has the nonce %q and %d inline policies, want %q and the one of the template",
				r.Tags["reclaim:nonce"], len(r.Inline), nonces["CheckoutRole"])
		}
	}
	var ids []string
	for _, a := range state.Apis {
		ids = append(ids, a.ID)
	}
	slices.Sort(ids)
	if want := slices.Sorted(slices.Values([]string{made, copied})); w.sent("CreateApi") != 1 || !slices.Equal(ids, want) {
		w.t.Errorf("%d CreateApi were sent and the APIs are %q, want 1 and %q", w.sent("CreateApi"), ids, want)
	}
	touched := map[string]int{}
	for _, r := range w.sim.Log() {
		if r.Changing && strings.Contains(r.Target+fmt.Sprint(r.Params), copied) {
			touched["the copy of the API: "+r.Operation]++
		}
		if r.Changing && choice == "abandon" && strings.Contains(fmt.Sprint(r.Params), groups) && r.Operation != "CreateLogGroup" {
			touched["the stranger's group: "+r.Operation]++
		}
	}
	if len(touched) > 0 {
		w.t.Errorf("these were changed and are not ours: %v", slices.Sorted(maps.Keys(touched)))
	}
	w.group(choice)
	after := w.status()
	if len(after.Uncertain) != 0 || after.Lock != nil {
		w.t.Errorf("status says %v is uncertain and the lock is %+v, want neither", after.Uncertain, after.Lock)
	}
	if want := 1 + map[string]int{"abandon": 1}[choice]; after.Tombs != want { // one is the copy of the API
		w.t.Errorf("%d tombstones, want %d", after.Tombs, want)
	}
}

// group asks the cloud what became of the stranger's log group.
func (w *world) group(choice string) {
	w.t.Helper()
	list := w.sim.State().LogGroups
	if len(list) != 1 {
		w.t.Fatalf("there are %d log groups, want the stranger's", len(list))
	}
	g := list[0]
	want := map[string]string{"team": "search"}
	if choice == "adopt" {
		want["reclaim:stack"], want["reclaim:resource"], want["reclaim:store"] = stack, "CheckoutLogs", g.Tags["reclaim:store"]
		if g.RetentionInDays != 0 || g.Tags["reclaim:store"] == "" { // S25: a retention would delete the stranger's events
			w.t.Errorf("the adopted group keeps its events %d days and has the tags %v, want no limit and the store's", g.RetentionInDays, g.Tags)
		}
		wants(w.t, "the next plan", w.exits(0, "plan", "checkout.yaml").stdout, "--allow-data-loss CheckoutLogs")
	}
	if !maps.Equal(g.Tags, want) { // S4: an adoption writes no nonce
		w.t.Errorf("the group's tags are %v, want %v", g.Tags, want)
	}
}

// The last question warns if the credentials would expire during the deploy.
func TestTheUIWarnsOfExpiringCredentials(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.file("creds.sh", `expires=$(date -u -d "+$(cat life) seconds" +%Y-%m-%dT%H:%M:%SZ)
echo '{"Version": 1, "AccessKeyId": "simulated", "SecretAccessKey": "simulated", "SessionToken": "t", "Expiration": "'$expires'"}'`)
	w.file("config", "[profile ops]\nregion = eu-west-1\ncredential_process = sh creds.sh\n")
	w.env = append(w.env, "AWS_ACCESS_KEY_ID=", "AWS_SECRET_ACCESS_KEY=", "AWS_CONFIG_FILE="+w.path("config"), "AWS_PROFILE=ops")
	w.file("shop.yaml", `Resources:
  Orders:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
      KeySchema: [{AttributeName: id, KeyType: HASH}]
`)
	for life, warned := range map[string]bool{"90": true, "90000": false} {
		w.file("life", life)
		s := w.terminal(90, 40)
		s.command("reclaim shop.yaml")
		s.shows("1 of 1 ticked")
		text := s.key("D", "Go back", "planned ")
		if strings.Contains(text, "expire") != warned {
			t.Errorf("with %s s left:\n%s", life, text)
		}
		if warned {
			s.shows("ops")
		}
		s.press("Enter")
		if w.changes() != 0 {
			t.Fatalf("%d changing calls were sent", w.changes())
		}
	}
}
