package e2e

import (
	"testing"

	"reclaim/providers/awssim"
)

func TestALossIsConfirmedByNameOrByLogicalID(t *testing.T) {
	const template = `Resources: {WebLogs1A2B3C4D: {Type: AWS::Logs::LogGroup, Metadata: {"aws:cdk:path": App/Web/Logs/Resource}}}`
	w := newWorld(t).enter()
	file := w.file("app.yaml", template)
	for _, typed := range []string{"Web/Logs", "WebLogs1A2B3C4D"} {
		w.answering("yes", 0, "deploy", file)
		w.answering("Logs", 1, "destroy", "app", "--only", typed)
		w.answering(typed, 0, "destroy", "app", "--only", typed)
	}
	if n := w.sent("DeleteLogGroup"); n != 2 {
		t.Errorf("%d deletes, want 2", n)
	}
}

func TestARecoveryIsDecidedByName(t *testing.T) {
	const template = `Resources:
  WebApi1A2B3C4D:
    Type: AWS::ApiGatewayV2::Api
    Properties: {Name: shop, ProtocolType: HTTP}
    Metadata: {"aws:cdk:path": App/Web/Api/Resource}`
	w := newWorld(t).enter()
	file := w.file("app.yaml", template)
	w.sim.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.ExecutedUnanswered})
	w.answering("yes", 3, "deploy", file, "--strict")
	w.answering("", 0, "recover", "app", "--decide", "Web/Api=reclaim")
	w.answering("", 0, "plan", file, "--detailed-exitcode")
}
