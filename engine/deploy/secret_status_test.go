package deploy_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"reclaim/providers/awssim"
)

const secretTag = `Parameters: {Key: {Type: String, NoEcho: true, Default: hunter2zebra}}
Resources:
  Hub: {Type: AWS::EC2::TransitGateway, Properties: {Tags: [{Key: key, Value: !Ref Key}]}}
`

const quotesSecret = "hunter2zebra is not allowed"

// S32: a later run has only the hash of a secret, so it cannot find it in the reason of a failed request.
func TestTheReasonOfAnEarlierRequestWithASecretIsWithheld(t *testing.T) {
	w := newCustomWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.HalfMade, Code: "NotStabilized", Delay: 10 * time.Minute,
		Message: quotesSecret})
	w.exits(0, w.deployWith(secretTag, noWait))
	w.exits(4, w.deploy(secretTag))
	if why := w.records()["Hub"].Incomplete; !strings.Contains(why, "NotStabilized") || strings.Contains(why, "hunter2zebra") {
		t.Errorf("the recorded reason is %q", why)
	}
}

func TestARecoveryWithholdsTheReasonOfARequestWithASecret(t *testing.T) {
	w := newCustomWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.HandlerFails, Code: "InvalidRequest", Message: quotesSecret})
	w.sim.AddFault(awssim.Fault{Operation: "GetResourceRequestStatus", Kind: awssim.Denied, Times: -1})
	w.deploy(secretTag)
	w.sim.ClearFaults()
	found, err := json.Marshal(w.findings())
	must(t, err)
	if text := string(found); !strings.Contains(text, "InvalidRequest") || strings.Contains(text, "hunter2zebra") {
		t.Errorf("the findings are %s", text)
	}
}
