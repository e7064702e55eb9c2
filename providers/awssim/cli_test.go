package awssim

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

// cliStep is one call of the aws CLI: its words, and what its output must have (on stderr where refuse is set).
type cliStep struct {
	words  string // split at spaces; {trust} and the like stand for documents
	has    string
	refuse bool
}

var cliWords = map[string]string{
	"{trust}": trustJSON, "{allow}": allowJSON,
	"{role}":     "arn:aws:iam::" + account + ":role/runs",
	"{group}":    *groupARN("/cli/g"),
	"{rule}":     *ruleARN("cli-tick"),
	"{function}": "arn:aws:lambda:" + region + ":" + account + ":function:f",
}

// cliScripts covers each protocol: a create with tags, a page, an error and a wait. The SDK claims cover the operations.
// The scripts run in parallel, because each CLI call takes about a second.
var cliScripts = map[string][]cliStep{
	"iam and sts": {
		{words: "sts get-caller-identity", has: `"Account": "123456789012"`},
		{words: "iam create-role --role-name r --path /cli/ --assume-role-policy-document {trust} --tags Key=a,Value=1 Key=b,Value=2",
			has: `"RoleId": "AROA`},
		{words: "iam create-role --role-name R --assume-role-policy-document {trust}", has: "(EntityAlreadyExists)", refuse: true},
		{words: "iam list-role-tags --role-name r --page-size 1", has: `"Key": "b"`},
		{words: "iam put-role-policy --role-name r --policy-name i --policy-document {allow}"},
		{words: "iam get-role-policy --role-name r --policy-name i", has: `"Action": "s3:GetObject"`},
		{words: "iam delete-role --role-name r", has: "(DeleteConflict)", refuse: true},
		{words: "iam delete-role-policy --role-name r --policy-name i"},
		{words: "iam get-role --role-name r", has: `"Service": "lambda.amazonaws.com"`},
		{words: "iam delete-role --role-name r"},
	},
	"logs": {
		{words: "logs create-log-group --log-group-name /cli/g --tags a=1,b=2"},
		{words: "logs create-log-group --log-group-name /cli/g", has: "(ResourceAlreadyExistsException)", refuse: true},
		{words: "logs describe-log-groups --log-group-name-prefix /cli/ --page-size 1", has: `"logGroupName": "/cli/g"`},
		{words: "logs list-tags-for-resource --resource-arn {group}", has: `"b": "2"`},
		{words: "logs delete-log-group --log-group-name /cli/g"},
	},
	"events": {
		{words: "events put-rule --name cli-tick --schedule-expression rate(1hour)", has: "(ValidationException)", refuse: true},
		{words: `events put-rule --name cli-tick --event-pattern {"source":["ledger"]} --tags Key=a,Value=1`, has: "rule/cli-tick"},
		{words: "events put-targets --rule cli-tick --targets Id=t,Arn={function}", has: `"FailedEntryCount": 0`},
		{words: "events list-targets-by-rule --rule cli-tick", has: `"Id": "t"`},
		{words: "events list-tags-for-resource --resource-arn {rule}", has: `"Key": "a"`},
		{words: "events remove-targets --rule cli-tick --ids t", has: `"FailedEntryCount": 0`},
		{words: "events delete-rule --name cli-tick"},
	},
	"apigatewayv2": {
		{words: "apigatewayv2 create-api --name first --protocol-type HTTP --tags k=v --cors-configuration AllowHeaders=X-A,AllowOrigins=*",
			has: `"x-a"`},
		{words: "apigatewayv2 get-apis --page-size 1", has: `"Name": "first"`},
		{words: "apigatewayv2 create-stage --api-id {api} --stage-name s --auto-deploy", has: `"AutoDeploy": true`},
		{words: "apigatewayv2 get-api --api-id none000000", has: "(NotFoundException)", refuse: true},
		{words: "apigatewayv2 delete-api --api-id {api}"},
	},
	"lambda": {
		{words: "iam create-role --role-name runs --assume-role-policy-document {trust}"},
		{words: "lambda list-functions --page-size 1", has: `"Functions": []`}, // by now the role can be assumed
		{words: "lambda create-function --function-name f --runtime nodejs22.x --handler " +
			"index.handler --role {role} --zip-file {zip} --tags a=1,b=2", has: `"State": "Pending"`},
		{words: "lambda wait function-active-v2 --function-name f"},
		{words: "lambda get-function --function-name f", has: `"b": "2"`},
		{words: "lambda get-function --function-name g", has: "(ResourceNotFoundException)", refuse: true},
		{words: "lambda invoke --function-name f " + os.DevNull, has: `"StatusCode": 200`},
		{words: "lambda delete-function --function-name f"},
		{words: "iam delete-role --role-name runs"},
	},
	"dynamodb": {
		{words: "dynamodb create-table --table-name cli-t --key-schema AttributeName=pk,KeyType=HASH --attribute-definitions " +
			"AttributeName=pk,AttributeType=S --billing-mode PAY_PER_REQUEST --tags Key=a,Value=1", has: `"TableStatus": "CREATING"`},
		{words: "dynamodb wait table-exists --table-name cli-t"},
		{words: "dynamodb list-tables --page-size 1", has: `"cli-t"`},
		{words: "dynamodb put-item --table-name cli-t --item pk={S=a},n={N=1}"},
		{words: "dynamodb get-item --table-name cli-t --key pk={S=a}", has: `"N": "1"`},
		{words: "dynamodb describe-table --table-name none", has: "(ResourceNotFoundException)", refuse: true},
		{words: "dynamodb delete-table --table-name cli-t", has: "DELETING"},
		{words: "dynamodb wait table-not-exists --table-name cli-t"},
	},
}

func TestTheAWSCommandLineDrivesEveryService(t *testing.T) {
	bin := testtool.Need(t, "aws")
	s, url := newCloud(t, Config{Scale: 0.001}) // every delay ends before the next call starts
	archive := filepath.Join(t.TempDir(), "code.zip")
	if err := os.WriteFile(archive, archiveOne, 0o644); err != nil {
		t.Fatal(err)
	}
	cliWords["{zip}"] = "fileb://" + archive
	t.Run("scripts", func(t *testing.T) {
		for name, steps := range cliScripts {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				for _, step := range steps {
					runCLI(t, s, bin, url, step)
				}
			})
		}
	})
	driven := map[string]bool{}
	for _, r := range s.Log() {
		if r.Executed && strings.Contains(r.UserAgent, "aws-cli") {
			driven[r.Service] = true
		}
	}
	for service := range services {
		if !driven[service] && modelled(service+".") {
			t.Errorf("no step drives %s", service)
		}
	}
	if st := s.State(); len(st.Roles)+len(st.LogGroups)+len(st.Rules)+len(st.Tables)+len(st.Apis)+len(st.Functions) != 0 {
		t.Errorf("left over: %+v", st)
	}
}

func runCLI(t *testing.T, s *Server, bin, url string, step cliStep) {
	t.Helper()
	args := []string{"--endpoint-url", url, "--region", region, "--output", "json"}
	for w := range strings.FieldsSeq(step.words) {
		for from, to := range cliWords {
			w = strings.ReplaceAll(w, from, to)
		}
		if w == "{api}" {
			w = s.State().Apis[0].ID
		}
		args = append(args, w)
	}
	cmd := exec.Command(bin, args...)
	cmd.Env = testtool.Environ("AWS_ACCESS_KEY_ID="+plainKey, "AWS_SECRET_ACCESS_KEY=secret", "AWS_PAGER=",
		"AWS_CONFIG_FILE="+os.DevNull, "AWS_SHARED_CREDENTIALS_FILE="+os.DevNull, "AWS_MAX_ATTEMPTS=1")
	out, err := cmd.CombinedOutput()
	if (err != nil) != step.refuse || !strings.Contains(string(out), step.has) {
		t.Fatalf("aws %s\n%v\n%s\nwant %q", step.words, err, out, step.has)
	}
}
