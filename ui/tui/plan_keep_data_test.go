package tui

import "testing"

const (
	jobsQueue  = `Jobs: {Type: AWS::SQS::Queue, Properties: {QueueName: shop-jobs}}`
	jobsPolicy = `JobsPolicy: {Type: AWS::SQS::QueuePolicy, Properties: {Queues: [!Ref Jobs], PolicyDocument: {Statement: [
    {Effect: Allow, Principal: {Service: sns.amazonaws.com}, Action: "sqs:SendMessage", Resource: !GetAtt Jobs.Arn},
    {Effect: Deny, Principal: "*", Action: "sqs:*", Resource: !GetAtt Jobs.Arn, Condition: {Bool: {"aws:SecureTransport": "false"}}}]}}}`
)

// S25
func TestOneKeyLetsGoOfRemovedDataWithItsPolicy(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 7), role("Pay", ""), jobsQueue, jobsPolicy)
		w.write("shop.yaml", logs("PayLogs", 7))

		// No tick deletes the policy without its queue.
		u := w.open("shop.yaml").on("JobsPolicy").press("space").on("JobsPolicy").sees("It stays with Jobs")
		u.on("PayRole").press("space").on("Jobs").picture("plan-keep-data")

		u.press("<let-go>").sees("● let it go").press("<later>").sees("LOSES DATA 1", "● later")
		u.press("<let-go>").picture("plan-let-go").press("D").sees("stays with Jobs").press("Y").sent("DeleteRole")
		u.sees("Nothing that Reclaim manages reads Jobs")
		if w.plan(w.as("ops"), "shop.yaml").Plan.HasChanges() {
			w.Error("the next plan has changes")
		}
	})
}

func TestADestroyLetsGoOfData(t *testing.T) {
	inWorld(t, func(w *world) {
		w.appWithData()
		u := w.open("").press("X").on("Stock").press("<let-go> D").sees("LOSES DATA 2").seesNo("all items")
		u.press("Y").enters("2-stacks").sent("DeleteLogGroup", "DeleteLogGroup", "DeleteRole").sees("2 retained")
	})
}

func TestTheOrphansScreenLetsGoOfALeftoverWithItsPolicy(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 7), jobsQueue, jobsPolicy)
		w.write("shop.yaml", logs("PayLogs", 14))
		w.open("shop.yaml").press("D Y").sent("PutRetentionPolicy")

		u := w.open("").press("o").on("Jobs").press("<let-go>").sees("stays with Jobs", "all answered").picture("orphans-let-go")
		u.press("D").sees("JobsPolicy").press("Y").sent()
		if w.plan(w.as("ops"), "shop.yaml").Plan.HasChanges() {
			w.Error("the next plan has changes")
		}
	})
}

// encryptedFiles is a bucket with its key and its policy, all of which a removal retains.
var encryptedFiles = []string{
	with(retain, `Key: {Type: AWS::KMS::Key}`),
	with(retain, `Files: {Type: AWS::S3::Bucket, Properties: {BucketEncryption: {ServerSideEncryptionConfiguration: [
    {ServerSideEncryptionByDefault: {SSEAlgorithm: "aws:kms", KMSMasterKeyID: !GetAtt Key.Arn}}]}}}`),
	with(retain, `FilesPolicy: {Type: AWS::S3::BucketPolicy, Properties: {Bucket: !Ref Files, PolicyDocument: {Statement: [
    {Effect: Deny, Principal: "*", Action: "s3:DeleteObject", Resource: !Sub "${Files.Arn}/*"}]}}}`),
}

// revertRemovalOfFiles deploys encryptedFiles, removes them, and puts them into the template again.
func (w *world) revertRemovalOfFiles() {
	all := append([]string{logs("PayLogs", 7)}, encryptedFiles...)
	w.deploy("shop.yaml", all...)
	w.deploy("shop.yaml", logs("PayLogs", 7))
	w.write("shop.yaml", all...)
}

// S73
func TestOneKeyTakesDataBackWithItsGroup(t *testing.T) {
	inWorld(t, func(w *world) {
		w.revertRemovalOfFiles()
		w.open("").press("o").sees("Files", "2 kept with data").seesNo("FilesPolicy", "needs you").picture("orphans-kept-with-data")

		u := w.open("shop.yaml").on("Files").sees("○ reclaim it", "○ start empty").seesNo("● start empty").picture("plan-starts-empty")
		u.press("<keep>").sees("RECLAIMS 1", "reclaims").seesNo("LOSES DATA").picture("plan-takes-back")
		u.press("D Y").sent()
		if w.plan(w.as("ops"), "shop.yaml").Plan.HasChanges() {
			w.Error("the next plan has changes")
		}
	})
}

func TestANewKeyWaitsUntilTheUserStartsEmpty(t *testing.T) {
	inWorld(t, func(w *world) {
		w.revertRemovalOfFiles()
		u := w.open("shop.yaml").on("Key").sees("belongs with the data in Files")
		u.on("Files").press("<create>").sees("● start empty")
		u.press("D Y").typesWord().sent("CreateResource", "CreateBucket", "PutBucketEncryption", "PutBucketPolicy")
	})
}

// returnAuditTable retains a table that nothing refers to, and puts it into the template again.
func (w *world) returnAuditTable() {
	audit := with(retain, `Audit: {Type: AWS::DynamoDB::Table, Properties: {BillingMode: PAY_PER_REQUEST,
    AttributeDefinitions: [{AttributeName: id, AttributeType: S}], KeySchema: [{AttributeName: id, KeyType: HASH}]}}`)
	w.deploy("shop.yaml", logs("PayLogs", 7), audit)
	w.deploy("shop.yaml", logs("PayLogs", 7))
	w.write("shop.yaml", logs("PayLogs", 7), audit)
}

func TestACreateBesideRetainedDataNamesTheNewTable(t *testing.T) {
	inWorld(t, func(w *world) {
		w.returnAuditTable()
		u := w.open("shop.yaml").on("Audit")
		it := u.m.top().(*planScreen).stacks[0].plan.Item("Audit", 0)
		u.sees("Creates the table "+it.Name+".", "An earlier run retained "+it.Old)
	})
}

func TestDataThatIsTakenBackAsksForNoTick(t *testing.T) {
	inWorld(t, func(w *world) {
		w.returnAuditTable()
		w.open("shop.yaml").on("Audit").sees("[ ] + Audit").press("<keep>").sees("1 of 1 ticked").seesNo("Needs a new tick")
	})
}
