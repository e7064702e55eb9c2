package tui

import "testing"

func unnamedLogs(id string) string { return id + `: {Type: AWS::Logs::LogGroup}` }

// S3, S67
func TestOneKeyKeepsARenamedResource(t *testing.T) {
	for name, properties := range map[string]string{"named": "{LogGroupName: /shop/pay}", "generated": "{}"} {
		resource := ": {Type: AWS::Logs::LogGroup, Properties: " + properties + "}"
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.deploy("shop.yaml", "Pay"+resource)
				w.write("shop.yaml", "Billing"+resource)
				u := w.open("shop.yaml").press("o").sees("No orphans").press("esc")
				u.on("Pay").sees("it is a rename").press("<keep>").settle().sees("was Pay")
				u.press("D Y").finish().sent("TagResource")
			})
		})
	}
}

func TestTheCursorFollowsAKeptResource(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", unnamedLogs("Pay"), "Alerts: {Type: AWS::SNS::Topic}")
		w.write("shop.yaml", unnamedLogs("Billing"), "Jobs: {Type: AWS::SQS::Queue}")
		u := w.open("shop.yaml").on("Pay").press("<keep>").settle()
		if name := u.m.top().base().list.Current().Name; name != "Billing" {
			t.Errorf("the cursor is on %s:\n%s", name, u.screen())
		}
	})
}

func TestEachPossibleMoveHasItsOwnAnswer(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", unnamedLogs("Pay"), unnamedLogs("Ship"))
		w.write("shop.yaml", unnamedLogs("Billing"), unnamedLogs("Delivery"))
		u := w.open("shop.yaml").size(120, 35).on("Pay").sees("Pay becomes Billing", "Pay becomes Delivery")
		u.press("<keep>").on("Ship").sees("it is a rename").press("<keep>").settle().sees("was Pay", "was Ship")
		u.press("D Y").finish().sent("TagResource", "TagResource")
	})
}

// S25
func TestANewResourceInsteadOfARenameAsksForTheOldName(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", unnamedLogs("Pay"))
		w.write("shop.yaml", unnamedLogs("Billing"))
		u := w.open("shop.yaml").on("Pay").sees("a new log group").press("<delete>")
		u.press("D Y").typesWord().finish().sent("CreateLogGroup", "DeleteLogGroup")
	})
}

// S74
func TestTheRowThatWarnsOfAnEmptyTableKeepsItWithOneKey(t *testing.T) {
	resources := func(id, class string) []string {
		return []string{id + ": {Type: AWS::DynamoDB::Table, DeletionPolicy: Retain, Properties: {BillingMode: PAY_PER_REQUEST, TableClass: " + class +
			", AttributeDefinitions: [{AttributeName: id, AttributeType: S}], KeySchema: [{AttributeName: id, KeyType: HASH}]}}",
			"Name: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Ref " + id + "}}"}
	}
	renamed := func(w *world) *user {
		w.deploy("shop.yaml", resources("Carts", "STANDARD")...)
		w.write("shop.yaml", resources("Baskets", "STANDARD_INFREQUENT_ACCESS")...)
		return w.open("shop.yaml").size(120, 35).on("Carts").sees("LOSES DATA", "starts empty as Baskets")
	}
	t.Run("keep it", func(t *testing.T) {
		inWorld(t, func(w *world) {
			renamed(w).press("<keep>").settle().sees("was Carts").press("D Y").finish()
			if tables := w.cloud.State().Tables; len(tables) != 1 {
				t.Errorf("the cloud has %d tables", len(tables))
			}
		})
	})
	t.Run("a new one", func(t *testing.T) {
		inWorld(t, func(w *world) {
			u := renamed(w).press("<create>")
			u.press("D Y").typesWord().finish().sent("CreateTable", "PutParameter")
		})
	})
}

// S74
func TestASuccessorIsNotSentWhileItsUserWaitsForAnotherAnswer(t *testing.T) {
	queues := func(first, second string) []string {
		return []string{first + ": {Type: AWS::SQS::Queue, DeletionPolicy: Retain}",
			second + ": {Type: AWS::SQS::Queue, DeletionPolicy: Retain, Properties: {DelaySeconds: 5}}",
			"Name: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Sub '${" + first + "} ${" + second + "}'}}"}
	}
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", queues("Mail", "Jobs")...)
		w.write("shop.yaml", queues("Post", "Tasks")...)
		w.open("shop.yaml").size(120, 35).on("Mail").press("<create>").sees("2 of 3 ticked, 2 wait")
	})
}

func TestADeclinedRenameIsNoLongerAQuestion(t *testing.T) {
	inWorld(t, func(w *world) {
		unnamed := ": {Type: AWS::SQS::Queue}"
		w.deploy("shop.yaml", "Jobs"+unnamed, logs("Pay", 7))
		w.write("shop.yaml", "Tasks"+unnamed, logs("Pay", 7))
		u := w.open("shop.yaml").size(120, 40).sees("renamed to Tasks?").press("<delete>")
		u.press("D").sees("not renamed to Tasks").press("Y").typesWord().finish()
		u.sees("not renamed to Tasks").seesNo("Tasks?", "Jobs?").sent("CreateQueue", "DeleteQueue")
	})
}
