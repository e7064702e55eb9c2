package e2e

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
	"reclaim/providers/awssim/models"
)

// A shop is a CDK app with the stages Dev and Prod. Its stack Data has a table. Its stack Api has the functions Checkout and
// Mailer, an alarm and a log group. The simulated cloud runs no code, so each function's asset declares what it needs.
type shop struct {
	*teamProject
	hasSearch bool
	logDays   int
	garbage   []string // the keys of the assets that cdk gc may delete, sorted
}

const (
	assetBucket    = "cdk-hnb659fds-assets-123456789012-eu-west-1"
	publishingRole = "cdk-hnb659fds-file-publishing-role-123456789012-eu-west-1"
)

// shopApp makes an asset of each file in the folder code, and puts its key in place of FILE.zip in the stack Api. The stages
// share no asset, so that one stage's list cannot hide a gap in the other's.
const shopApp = appOfTwoStages + `for stage in Dev Prod; do
	folder="$CDK_OUTDIR/assembly-$stage"
	hashes=
	for name in $(ls code); do
		hash=$(sed "s/STAGE/$stage/g" "code/$name" | sha256sum | cut -c 1-64)
		hashes="$hashes $hash"
		mkdir -p "$CDK_OUTDIR/asset.$hash"
		sed "s/STAGE/$stage/g" "code/$name" >"$CDK_OUTDIR/asset.$hash/code.json"
		sed -i.old "s/$name.zip/$hash.zip/" "$folder/Api.json"
	done
	jq -n '{files: [$ARGS.positional[] | {key: ., value: {source: {path: "../asset.\(.)", packaging: "zip"}, destinations: {own: {
		bucketName: "` + assetBucket + `", objectKey: "\(.).zip",
		assumeRoleArn: "arn:aws:iam::123456789012:role/` + publishingRole + `"}}}}] | from_entries}' \
		--args $hashes >"$folder/Api.assets.json"
	manifest=$(jq --arg stage $stage '.artifacts[$stage + "Api"].dependencies = [$stage + "Data", "assets"] |
		.artifacts.assets = {type: "cdk:asset-manifest", properties: {file: "Api.assets.json"}}' "$folder/manifest.json")
	printf %s "$manifest" >"$folder/manifest.json"
done
`

// In the templates, only an app with the search has the lines that start with +.
const (
	shopDataStack = `{"Resources": {"Orders": {"Type": "AWS::DynamoDB::Table", "Properties": {
	"TableName": "STAGE-orders", "BillingMode": "PAY_PER_REQUEST", "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
+	"GlobalSecondaryIndexes": [{"IndexName": "by-customer", "Projection": {"ProjectionType": "ALL"},
+		"KeySchema": [{"AttributeName": "customer", "KeyType": "HASH"}]}],
	"AttributeDefinitions": [
+		{"AttributeName": "customer", "AttributeType": "S"},
		{"AttributeName": "id", "AttributeType": "S"}]}}},
"Outputs": {
	"Name": {"Value": {"Ref": "Orders"}, "Export": {"Name": "STAGE-orders-name"}},
	"Arn": {"Value": {"Fn::GetAtt": ["Orders", "Arn"]}, "Export": {"Name": "STAGE-orders-arn"}}}}`

	shopAPIStack = `{"Resources": {
+"Ranking": {"Type": "AWS::Lambda::LayerVersion", "Properties": {"LayerName": "STAGE-ranking",
+	"Content": {"S3Bucket": "` + assetBucket + `", "S3Key": "ranking.zip"}}},
"CheckoutRole": {"Type": "AWS::IAM::Role", "Properties": {"AssumeRolePolicyDocument": ` + trustsLambda + `}},
"CheckoutPolicy": {"Type": "AWS::IAM::Policy", "Properties": {"PolicyName": "checkout", "Roles": [{"Ref": "CheckoutRole"}],
	"PolicyDocument": {"Version": "2012-10-17", "Statement": [
+		{"Effect": "Allow", "Action": "dynamodb:Query",
+			"Resource": {"Fn::Join": ["", [{"Fn::ImportValue": "STAGE-orders-arn"}, "/index/*"]]}},
		{"Effect": "Allow", "Action": "dynamodb:PutItem", "Resource": {"Fn::ImportValue": "STAGE-orders-arn"}}]}}},
"Checkout": {"Type": "AWS::Lambda::Function", "DependsOn": ["CheckoutPolicy", "CheckoutRole"], "Properties": {
	"FunctionName": "STAGE-checkout", "Runtime": "nodejs24.x", "Handler": "index.handler",
	"Role": {"Fn::GetAtt": ["CheckoutRole", "Arn"]},
	"Code": {"S3Bucket": "` + assetBucket + `", "S3Key": "checkout.zip"},
+	"Layers": [{"Ref": "Ranking"}],
	"Environment": {"Variables": {
+		"INDEX": "by-customer",
		"TABLE": {"Fn::ImportValue": "STAGE-orders-name"}}}}},
"MailerRole": {"Type": "AWS::IAM::Role", "Properties": {"AssumeRolePolicyDocument": ` + trustsLambda + `}},
"MailerPolicy": {"Type": "AWS::IAM::Policy", "Properties": {"PolicyName": "mailer", "Roles": [{"Ref": "MailerRole"}],
	"PolicyDocument": {"Version": "2012-10-17", "Statement": [
		{"Effect": "Allow", "Action": "dynamodb:GetItem", "Resource": {"Fn::ImportValue": "STAGE-orders-arn"}}]}}},
"Mailer": {"Type": "AWS::Lambda::Function", "DependsOn": ["MailerPolicy", "MailerRole"], "Properties": {
	"FunctionName": "STAGE-mailer", "Runtime": "nodejs24.x", "Handler": "index.handler",
	"Role": {"Fn::GetAtt": ["MailerRole", "Arn"]},
	"Code": {"S3Bucket": "` + assetBucket + `", "S3Key": "mailer.zip"},
	"Environment": {"Variables": {"TABLE": {"Fn::ImportValue": "STAGE-orders-name"}}}}},
"Errors": {"Type": "AWS::CloudWatch::Alarm", "Properties": {"AlarmName": "STAGE-errors", "Namespace": "AWS/Lambda",
	"MetricName": "Errors", "Dimensions": [{"Name": "FunctionName", "Value": {"Ref": "Checkout"}}], "Statistic": "Sum",
	"Period": 60, "EvaluationPeriods": 1, "Threshold": 5, "ComparisonOperator": "GreaterThanThreshold"}},
%s}}`

	trustsLambda = `{"Version": "2012-10-17",
	"Statement": [{"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"}]}`
)

// shopCode is the content of an asset. A function's code calls Action on the table in its variable TABLE.
type shopCode struct {
	Name, Version string
	Action        string
	Searches      bool // if set, the code also imports the layer, and queries the index in its variable INDEX
}

// newShop has bootstrapped the account and set up both pipelines. Nothing is merged or deployed yet.
func newShop(t *testing.T, system string) *shop {
	s := &shop{teamProject: newCDKProject(t, system)}
	s.byHand("CreateBucket", map[string]any{"Bucket": assetBucket,
		"Body": "<CreateBucketConfiguration><LocationConstraint>eu-west-1</LocationConstraint></CreateBucketConfiguration>"})
	s.byHand("CreateRole", map[string]any{"RoleName": publishingRole,
		"AssumeRolePolicyDocument": strings.Replace(trustsLambda, `"Service": "lambda.amazonaws.com"`, `"AWS": "123456789012"`, 1)})

	write(t, s.repository, "app.sh", shopApp)
	write(t, s.repository, ".gitignore", "cdk.out\n")
	s.onLaptop("mkdir stacks code")
	s.addSmokeTest()
	s.editCheckout("first")
	s.editMailer("first")
	s.keepLogs(7)
	s.setUp("Dev", "--environment", "dev")
	s.setUp("Prod", "--after", "dev")
	s.includeLastPipeline()
	s.watchFunctions()
	return s
}

// brokenInProd is the version of Checkout that fails the smoke test of Prod. Dev does not show the fault.
const brokenInProd = "broken"

// smokeTest needs the deploy role, an install without scripts, and the outputs of only its own stage.
const smokeTest = `set -eu
case $AWS_ROLE_ARN in *deploy*) ;; *) exit 127 ;; esac
test -d node_modules/without-scripts || exit 127
table=$(jq -r '.[].Name' "$RECLAIM_OUTPUTS")
test "$table" = "$RECLAIM_STAGE-orders" || exit 127
curl --fail --silent --show-error "%s/$RECLAIM_STAGE"
`

// addSmokeTest starts a server that answers as the live code of a stage would, and has each release call it.
func (s *shop) addSmokeTest() {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		stage := strings.TrimPrefix(r.URL.Path, "/")
		cloud := shopCloud{s.sim.State()}
		code, err := cloud.codeOf(cloud.function(stage + "-checkout"))
		if err != nil || (stage == "Prod" && code.Version == brokenInProd) {
			w.WriteHeader(http.StatusInternalServerError)
		}
		fmt.Fprintln(w, stage, "answers with", code.Version)
	}))
	s.t.Cleanup(server.Close)
	write(s.t, s.repository, "smoke.sh", fmt.Sprintf(smokeTest, server.URL))
	write(s.t, s.repository, "reclaim.yaml", verifyLine+"alarms: '*'\n")
	s.standIn("npm", `case "$*" in ci) mkdir node_modules ;; "ci --ignore-scripts") mkdir -p node_modules/without-scripts ;; esac`)
}

func (s *shop) addSearch(version string) {
	s.hasSearch = true
	s.writeCode("ranking", shopCode{})
	s.editCheckout(version)
	s.writeStacks()
}

func (s *shop) editCheckout(version string) {
	s.writeCode("checkout", shopCode{Version: version, Action: "dynamodb:PutItem", Searches: s.hasSearch})
}

func (s *shop) editMailer(version string) {
	s.writeCode("mailer", shopCode{Version: version, Action: "dynamodb:GetItem"})
}

func (s *shop) keepLogs(days int) {
	s.logDays = days
	s.writeStacks()
}

func (s *shop) writeCode(name string, code shopCode) {
	code.Name = "STAGE-" + name
	write(s.t, filepath.Join(s.repository, "code"), name, string(s.encode(code))+"\n")
}

func (s *shop) writeStacks() {
	api := fmt.Sprintf(shopAPIStack, logGroupJSON("Audit", "STAGE-audit", s.logDays))
	for name, template := range map[string]string{"Data": shopDataStack, "Api": api} {
		var text strings.Builder
		for line := range strings.Lines(template) {
			line, isOfSearch := strings.CutPrefix(line, "+")
			if s.hasSearch || !isOfSearch {
				text.WriteString(line)
			}
		}
		write(s.t, filepath.Join(s.repository, "stacks"), name, text.String())
	}
}

// live is what a stage has in the cloud.
type live struct {
	checkout, mailer string // the versions of their code
	logDays          int
	search           searchParts
}

// searchParts says which parts of the search the function Checkout could use, whatever code it runs.
type searchParts struct{ layer, variable, index, grant bool }

var wholeSearch = searchParts{layer: true, variable: true, index: true, grant: true}

// has compares a stage with the cloud. It also checks the needs of all functions, and that cdk gc would delete only garbage.
func (s *shop) has(stage string, want live) {
	s.t.Helper()
	cloud := shopCloud{s.sim.State()}
	must(s.t, cloud.checkFunctions())
	s.checkGarbage()

	checkout := cloud.function(stage + "-checkout")
	got := live{
		checkout: s.versionIn(cloud, checkout),
		mailer:   s.versionIn(cloud, cloud.function(stage+"-mailer")),
		logDays:  firstOf(cloud.LogGroups, func(g *awssim.LogGroup) bool { return g.Name == stage+"-audit" }).RetentionInDays,
		search:   cloud.searchOf(checkout),
	}
	if got != want {
		s.t.Fatalf("%s has\n%+v, want\n%+v", stage, got, want)
	}
}

func (s *shop) versionIn(cloud shopCloud, fn *awssim.Function) string {
	s.t.Helper()
	code, err := cloud.codeOf(fn)
	must(s.t, err)
	return code.Version
}

// assetKey returns the key that shopApp gives a file of the folder code in a commit.
func (s *shop) assetKey(stage, name string, of trigger) string {
	code := testtool.Git(s.t, s.repository, "show", of.commit+":code/"+name)
	return fmt.Sprintf("%x.zip", sha256.Sum256([]byte(strings.ReplaceAll(code, "STAGE", stage)+"\n")))
}

// checkGarbage checks which objects cdk gc would delete from the bootstrap bucket.
func (s *shop) checkGarbage() {
	s.t.Helper()
	cloud := shopCloud{s.sim.State()}
	var garbage []string
	for key := range cloud.assets() {
		if !isKeptByCollector(cloud.State, key) {
			garbage = append(garbage, key)
		}
	}
	slices.Sort(garbage)
	if !slices.Equal(garbage, s.garbage) {
		s.t.Errorf("cdk gc would delete %q, want %q", garbage, s.garbage)
	}
}

// watchFunctions checks the functions' needs after each call that could affect them, because a gap may close before its job ends.
func (s *shop) watchFunctions() {
	var mu sync.Mutex
	seen := 0
	s.afterCall.Store(new(func() {
		mu.Lock()
		defer mu.Unlock()
		calls := s.sim.LogAfter(seen)
		if pending := slices.IndexFunc(calls, func(call awssim.Request) bool { return call.Outcome == "" }); pending >= 0 {
			calls = calls[:pending]
		}
		seen += len(calls)
		i := slices.IndexFunc(calls, func(call awssim.Request) bool { return call.Changing && call.Service != "s3" })
		if i < 0 {
			return
		}
		if err := (shopCloud{s.sim.State()}).checkFunctions(); err != nil {
			s.t.Errorf("after %s of %s: %v", calls[i].Operation, calls[i].Target, err)
		}
	}))
}

// shopCloud is the cloud at one moment.
type shopCloud struct{ awssim.State }

// checkFunctions returns an error if a function lacks something that its live code needs.
func (c shopCloud) checkFunctions() error {
	for _, fn := range c.Functions {
		code, err := c.codeOf(fn)
		if err != nil {
			return err
		}
		table := c.tableOf(fn)
		switch {
		case table == nil:
			return fmt.Errorf("%s runs %+v without its table", fn.Name, code)
		case !c.RoleAllows(fn.Role, code.Action, tableARN(table)):
			return fmt.Errorf("%s runs %+v without its grant", fn.Name, code)
		case code.Searches && c.searchOf(fn) != wholeSearch:
			return fmt.Errorf("%s runs %+v with only %+v", fn.Name, code, c.searchOf(fn))
		}
	}
	return nil
}

// searchOf returns the parts of the search that a function could use. Its table must exist.
func (c shopCloud) searchOf(fn *awssim.Function) searchParts {
	const index = "by-customer"
	stage, _, _ := strings.Cut(fn.Name, "-")
	table := c.tableOf(fn)
	return searchParts{
		layer:    slices.ContainsFunc(fn.Layers, func(arn string) bool { return strings.Contains(arn, ":layer:"+stage+"-ranking:") }),
		variable: fn.Environment.Variables["INDEX"] == index,
		grant:    c.RoleAllows(fn.Role, "dynamodb:Query", tableARN(table)+"/index/"+index),
		index: slices.ContainsFunc(table.Globals, func(g *awssim.GlobalIndex) bool {
			return g.IndexName == index && g.CreatedTill.Before(time.Now()) && g.DeletedTill.IsZero()
		}),
	}
}

// codeOf reads the asset whose hash a function's live code has.
func (c shopCloud) codeOf(fn *awssim.Function) (code shopCode, _ error) {
	for _, encoded := range c.assets() {
		content, err := base64.StdEncoding.DecodeString(encoded)
		if err != nil {
			return code, err
		}
		hash := sha256.Sum256(content)
		if base64.StdEncoding.EncodeToString(hash[:]) != fn.CodeSha256 {
			continue
		}
		archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
		if err != nil {
			return code, err
		}
		text, err := fs.ReadFile(archive, "code.json")
		if err != nil {
			return code, err
		}
		err = json.Unmarshal(text, &code)
		return code, err
	}
	return code, fmt.Errorf("the bucket lacks the code that %s runs", fn.Name)
}

// assets returns the objects in the bootstrap bucket by their keys, in base64.
func (c shopCloud) assets() map[string]string {
	bucket := firstOf(c.Resources, func(r *awssim.Resource) bool { return r.ID == assetBucket })
	objects := map[string]string{}
	for name, part := range bucket.Parts {
		key, isObject := strings.CutPrefix(name, "object ")
		if version, ok := part.(map[string]any); ok && isObject {
			objects[key] = models.Text(version, "Body")
		}
	}
	return objects
}

func (c shopCloud) function(name string) *awssim.Function {
	return firstOf(c.Functions, func(fn *awssim.Function) bool { return fn.Name == name })
}

// tableOf returns the table that a function's variable names, or nil.
func (c shopCloud) tableOf(fn *awssim.Function) *awssim.Table {
	if fn.Environment == nil {
		return nil
	}
	return firstOf(c.Tables, func(t *awssim.Table) bool { return t.Name == fn.Environment.Variables["TABLE"] })
}

func tableARN(t *awssim.Table) string {
	return "arn:aws:dynamodb:" + t.Region + ":" + t.Account + ":table/" + t.Name
}

// firstOf returns the first match, or nil.
func firstOf[T any](all []*T, matches func(*T) bool) *T {
	if i := slices.IndexFunc(all, matches); i >= 0 {
		return all[i]
	}
	return nil
}
