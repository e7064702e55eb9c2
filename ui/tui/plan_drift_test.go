package tui

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
	"reclaim/providers/awssim"
)

const auditLogs = "Audit: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: audit, RetentionInDays: 7}}"

func (w *world) shortenAuditLogs() {
	w.byHand("PutRetentionPolicy", map[string]any{"logGroupName": "audit", "retentionInDays": 1}, nil)
	time.Sleep(time.Hour)
}

// undoDrift makes every deploy undo outside changes.
func (w *world) undoDrift() { w.must(os.WriteFile("reclaim.yaml", []byte("drift: undo"), 0o600)) }

func TestKeptDriftIsOnTheFirstScreenBesideManyEdits(t *testing.T) {
	const role = `Role: {Type: AWS::IAM::Role, Properties: {RoleName: worker, AssumeRolePolicyDocument: ` +
		`{Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}}}`
	const openTrust = `{"Statement": [{"Effect": "Allow", "Principal": {"AWS": "*"}, "Action": "sts:AssumeRole"}]}`
	resources := func(edit int) (all []string) {
		for i := range 4 {
			all = append(all, fmt.Sprintf("Audit%d: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: audit%[1]d, RetentionInDays: 7}}", i))
		}
		for i := range 10 {
			all = append(all, fmt.Sprintf("Jobs%d: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: %d}}", i, edit+i))
		}
		return append(all, role)
	}
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", resources(1)...)
		for i := range 4 {
			w.byHand("PutRetentionPolicy", map[string]any{"logGroupName": fmt.Sprint("audit", i), "retentionInDays": 30}, nil)
		}
		w.byHand("UpdateAssumeRolePolicy", map[string]any{"RoleName": "worker", "PolicyDocument": openTrust}, nil)
		time.Sleep(time.Hour)
		w.write("shop.yaml", resources(20)...)

		u := w.open("shop.yaml").size(80, 24).picture("plan-drift-and-edits")
		u.size(80, 24).sees("K undoes", "opens access", "Audit1", ">[x] ~ Jobs0").seesNo("Audit2")
		u.size(200, 50).sees("MORE DRIFT THAT STAYS 2", "Audit3")
		u.press("D").sees("The drift of Role opens access, and stays.", "drift stays Role, Audit0")
		u.press("Y").finish().sees("Role.AssumeRolePolicyDocument (opens access),", "Audit3.RetentionInDays", "--undo-drift")
	})
}

func TestKCreatesADeletedResourceAgain(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", `Orders: {Type: AWS::DynamoDB::Table, Properties: {TableName: orders, BillingMode: PAY_PER_REQUEST, `+
			`KeySchema: [{AttributeName: id, KeyType: HASH}], AttributeDefinitions: [{AttributeName: id, AttributeType: S}]}}`)
		w.byHand("DeleteTable", map[string]any{"TableName": "orders"}, nil)
		time.Sleep(time.Hour)
		u := w.open("shop.yaml").picture("plan-drift-deleted").sees("Restore it", "K create again").seesNo("--undo-drift")
		u.press("K").sees("Creates Orders again, without any data.").press("D Y").sent("CreateTable")
	})
}

func TestKSwitchesBetweenKeepingAndUndoingDrift(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", auditLogs, logs("Other", 7))
		w.shortenAuditLogs()
		w.write("shop.yaml", auditLogs, logs("Other", 30))
		u := w.open("shop.yaml").size(200, 30).on("Other").refused("K")
		u.on("Audit").sees("DRIFT THAT STAYS", "K undo drift").seesNo("UNDOES WHAT")
		u.press("K").sees("UNDOES WHAT SOMEBODY CHANGED", "for this deploy only", "K keep drift")
		u.press("r").sees("--undo-drift Audit").seesNo("--keep-drift")
		u.press("K r").sees("DRIFT THAT STAYS", "--keep-drift Audit").seesNo("--undo-drift")
		u.press("D Y").sent("PutRetentionPolicy").sees("Audit.RetentionInDays")
	})
}

func TestKUndoesDriftWithoutRunningTheAppAgain(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("src/api.yaml", auditLogs)
		manifest := `{"artifacts": {"Api": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "api.yaml"}}}}`
		w.must(os.WriteFile("src/manifest.json", []byte(manifest), 0o600))
		w.must(os.WriteFile("cdk.json", []byte(`{"app": "cp src/* $CDK_OUTDIR"}`), 0o600))
		ops := w.as("ops")
		r, err := ops.Planner.Open(w.Context(), command.PlanOf(".", ""))
		w.must(err)
		w.apply(w.Context(), ops, r.Steps[0].Change)()
		w.shortenAuditLogs()

		u := w.open(".").sees("Nothing to change", "DRIFT THAT STAYS")
		w.must(os.RemoveAll("src")) // The app would fail now.
		u.press("K K K").sees("UNDOES WHAT").press("D Y").sent("PutRetentionPolicy")
	})
}

func TestTheResultOfSeveralStacksOffersNoCommandOfOneStack(t *testing.T) {
	inWorld(t, func(w *world) {
		w.twoStacks()
		w.openApp().size(300, 30).press("D").settle().press("Y").finish().sees("api, data run deployed").seesNo("same as:")
	})
}

func TestKKeepsAnOutsideChangeAfterAFailedUpdate(t *testing.T) {
	service := func(task string) string {
		return "Web: {Type: AWS::ECS::Service, Properties: {Cluster: shop, DesiredCount: 2, TaskDefinition: " + task + "}}"
	}
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", service("web:1"))
		w.fault(awssim.RolledBack, "UpdateResource", 1)
		w.deploy("shop.yaml", service("web:2"))
		w.byHand("UpdateResource", map[string]any{"TypeName": "AWS::ECS::Service", "Identifier": w.cloud.State().Resources[0].ID,
			"PatchDocument": `[{"op": "replace", "path": "/DesiredCount", "value": 8}]`}, nil)
		time.Sleep(time.Hour)
		w.write("shop.yaml", service("web:3"))
		w.undoDrift()

		u := w.open("shop.yaml").picture("plan-drift-undone").size(200, 40)
		u.sees("UNDOES WHAT SOMEBODY CHANGED", "A rollback cannot restore").seesNo("i note")
		u.press("K").sees("desired count stays 8 (template: 2)").picture("plan-drift-kept").press("D Y").finish()
		live := w.cloud.State().Resources[0].Model
		if fmt.Sprint(live["DesiredCount"]) != "8" || !strings.HasSuffix(fmt.Sprint(live["TaskDefinition"]), "web:3") {
			w.Errorf("the service is %v, want 8 tasks of web:3", live)
		}
	})
}

func TestWhatAKilledUpdateWroteIsNoDrift(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("Audit", 7))
		w.write("shop.yaml", logs("Audit", 30))
		w.kill("shop.yaml", "PutRetentionPolicy")
		time.Sleep(time.Hour)
		w.write("shop.yaml", logs("Audit", 7))
		w.open("shop.yaml").size(200, 40).on("Audit").sees("30 → 7").seesNo("somebody changed").refused("K")
	})
}
