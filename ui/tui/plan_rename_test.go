package tui

import (
	"crypto/md5"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
)

// cdkID returns the logical ID that the CDK makes from a construct's path.
func cdkID(path string) string {
	sum := md5.Sum([]byte(path + "/Resource"))
	return fmt.Sprintf("%s%X", strings.NewReplacer("/", "", "-", "").Replace(path), sum[:4])
}

func cdkResource(path, typ, properties string) string {
	return fmt.Sprintf(`%s: {Type: AWS::%s, Metadata: {"aws:cdk:path": Shop/%s/Resource}, Properties: {%s}}`,
		cdkID(path), typ, path, properties)
}

// cdkFunction returns what the CDK makes of a function with a grant, and a parameter called user that refers to it.
func cdkFunction(path, code, user string) []string {
	role, policy := path+"/ServiceRole", path+"/ServiceRole/DefaultPolicy"
	return []string{
		cdkResource(role, "IAM::Role",
			"AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: 'sts:AssumeRole', Principal: {Service: lambda.amazonaws.com}}]}"),
		cdkResource(policy, "IAM::Policy", "PolicyName: "+cdkID(policy)+", Roles: [!Ref "+cdkID(role)+"], "+
			"PolicyDocument: {Statement: [{Effect: Allow, Action: 's3:GetObject', Resource: 'arn:aws:s3:::reports/*'}]}"),
		cdkResource(path, "Lambda::Function",
			"Runtime: python3.12, Handler: index.run, Code: {ZipFile: "+code+"}, Role: !GetAtt "+cdkID(role)+".Arn"),
		cdkResource(path+"/LogGroup", "Logs::LogGroup", "LogGroupName: !Sub '/aws/lambda/${"+cdkID(path)+"}'"),
		cdkResource(user, "SSM::Parameter", "Type: String, Value: !Ref "+cdkID(path)),
	}
}

// edited deploys a CDK app, and opens the plan of its next version. The app adds a line to the file runs when it runs.
func (w *world) edited(before, after []string) *user {
	w.Helper()
	w.cdkApp("echo >> runs", before...)
	w.open(".").press("D Y").finish()
	w.cdkApp("echo >> runs", after...)
	w.must(os.Remove("runs"))
	return w.open(".")
}

func (w *world) wantAppRuns(want int) {
	w.Helper()
	runs, err := os.ReadFile("runs")
	w.must(err)
	if len(runs) != want {
		w.Errorf("the app ran %d times, want %d", len(runs), want)
	}
}

// S67
func TestRenamingAFunctionIsOneQuestion(t *testing.T) {
	for name, c := range map[string]struct{ from, to, code, asks string }{
		"only renamed":                   {"Report", "Daily", "pass", "renamed to Daily?"},
		"renamed and edited":             {"Report", "Daily", "edited", "renamed to Daily?"},
		"put into a construct":           {"Report", "Jobs/Report", "pass", "renamed to Jobs/Report?"},
		"within a construct that is too": {"Jobs/Report", "Batch/Report", "pass", "renamed to Batch?"},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				u := w.edited(cdkFunction(c.from, "pass", "Name"), cdkFunction(c.to, c.code, "Name"))
				u.sees("1 edit", "LOSES DATA", c.asks).press("<keep>").settle().sees("replaces its policy").seesNo("needs you", "renamed to")
				w.wantAppRuns(1)
				calls := []string{"TagRole", "TagResource", "TagResource", "PutRolePolicy", "DeleteRolePolicy"}
				if c.code != "pass" {
					calls = append(calls, "UpdateFunctionCode")
				}
				u.press("D").sees("DELETES OR REPLACES", "replaces its policy").press("Y").finish().sent(calls...)
				w.open(".").sees("Nothing to change")
			})
		})
	}
}

func TestTwoRenamedFunctionsAreTwoQuestions(t *testing.T) {
	both := func(first, second string) []string {
		return slices.Concat(cdkFunction(first, "pass", "First"), cdkFunction(second, "pass", "Second"))
	}
	inWorld(t, func(w *world) {
		u := w.edited(both("Report", "Scan"), both("Daily", "Read")).sees("2 edits", "renamed to Daily?", "renamed to Read?")
		u.on("Report").press("<keep>").settle().on("Scan").press("<keep>").settle().sees("2 of 2 ticked", "was Report", "was Scan")
		w.wantAppRuns(1)
		u.press("r").settle()
		w.wantAppRuns(2)
	})
}

func TestRenamingAConstructWithTwoFunctionsIsOneQuestion(t *testing.T) {
	construct := func(path string) []string {
		return slices.Concat(cdkFunction(path+"/Report", "pass", path+"/First"), cdkFunction(path+"/Scan", "pass", path+"/Second"))
	}
	inWorld(t, func(w *world) {
		u := w.edited(construct("Jobs"), construct("Batch")).sees("1 edit", "renamed to Batch?")
		u.press("<keep>").settle().sees("1 of 1 ticked", "keeps 8 resources").seesNo("renamed to")
	})
}

// S25
func TestDecliningARenameAsksForTheNameOfEachLoss(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.edited(cdkFunction("Report", "pass", "Name"), cdkFunction("Daily", "pass", "Name"))
		u.sees("LogGroup: loses all log events").press("<delete>")
		u.sees("1 of 1 ticked").press("D").sees("not renamed to Daily", "loses all log events").press("Y").typesWord().finish()
		w.open(".").sees("Nothing to change")
	})
}

func TestHintsLeadToARenamesQuestionAndItsAnswerTicksEveryPart(t *testing.T) {
	app := func(path string) []string {
		permission := cdkResource("Nightly/AllowEventRuleShop"+cdkID(path), "Lambda::Permission",
			"Action: 'lambda:InvokeFunction', Principal: events.amazonaws.com, FunctionName: !Ref "+cdkID(path))
		return append(cdkFunction(path, "pass", "Name"), permission)
	}
	inWorld(t, func(w *world) {
		u := w.edited(app("Report"), app("Daily")).seesNo("space tick")
		u.press("<later> G").refused("D").sees("Was Report renamed?", ">[ ] - Report")
		u.press("<keep>").settle().sees("1 of 1 ticked").press("r").sees("1 of 1 ticked")
		u.press("D").seesNo("LEFT OUT").press("Y").finish().sees("✓ ~ Daily was Report").seesNo("LogGroup")
		u.press("x").sees("Deploy: timeline", "Daily/LogGroup")
		w.open(".").sees("Nothing to change")
	})
}

// S25
func TestConfirmingARenameDoesNotTickALossOfData(t *testing.T) {
	inWorld(t, func(w *world) {
		renamed := cdkFunction("Daily", "pass", "Name")
		for i, resource := range renamed {
			renamed[i] = strings.Replace(resource, "/aws/lambda/", "/jobs/", 1)
		}
		u := w.edited(cdkFunction("Report", "pass", "Name"), renamed)
		u.on("Report").press("<keep>").settle().sees("was Report", "LOSES DATA", "1 needs you")
	})
}

func TestAFunctionThatGoesAndAnotherThatComesAreNoRename(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.edited(cdkFunction("Cancel", "pass", "CancelName"), cdkFunction("Track", "other", "TrackName"))
		u.sees("new function", "deletes the function").seesNo("renamed")
	})
}

func TestANewIndexIsOneRowUnlessAPolicyHasAnotherEdit(t *testing.T) {
	app := func(indexed bool, writerActions string) []string {
		table := "BillingMode: PAY_PER_REQUEST, KeySchema: [{AttributeName: id, KeyType: HASH}], " +
			"AttributeDefinitions: [{AttributeName: id, AttributeType: S}"
		resources := "!GetAtt " + cdkID("Orders") + ".Arn"
		if indexed {
			table += ", {AttributeName: day, AttributeType: S}], GlobalSecondaryIndexes: [" +
				"{IndexName: byDay, KeySchema: [{AttributeName: day, KeyType: HASH}], Projection: {ProjectionType: ALL}}"
			resources += ", !Sub '${" + cdkID("Orders") + ".Arn}/index/*'"
		}
		policy := func(path, actions string) string {
			return cdkResource(path, "IAM::Policy", "PolicyName: "+path+", Roles: [!Ref PayRole], "+
				"PolicyDocument: {Statement: [{Effect: Allow, Action: ["+actions+"], Resource: ["+resources+"]}]}")
		}
		return []string{cdkResource("Orders", "DynamoDB::Table", table+"]"), role("Pay", ""),
			policy("Reader", "'dynamodb:Query'"), policy("Writer", writerActions)}
	}
	const put = "'dynamodb:PutItem'"
	t.Run("alone", func(t *testing.T) {
		inWorld(t, func(w *world) {
			u := w.edited(app(false, put), app(true, put))
			u.sees("Plan: 1 edit", "OPENS ACCESS", "+ index byDay; 2 policies gain access")
			u.press("space").sees("0 of 1 ticked").press("D").asked(false)
			u.on("Orders").press("space D Y").finish().sent("UpdateTable", "PutRolePolicy", "PutRolePolicy")
		})
	})
	t.Run("with a further action", func(t *testing.T) {
		inWorld(t, func(w *world) {
			u := w.edited(app(false, put), app(true, put+", 'dynamodb:DeleteTable'"))
			u.sees("2 edits", "+ index byDay; 1 policy gains access", "+ dynamodb:DeleteTable on")
		})
	})
	t.Run("removed", func(t *testing.T) {
		inWorld(t, func(w *world) {
			w.edited(app(true, put), app(false, put)).sees("Plan: 1 edit").seesNo("OPENS ACCESS")
		})
	})
}

func TestARefreshForgetsARenameWhoseNewNameIsGone(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.edited(cdkFunction("Report", "pass", "Name"), cdkFunction("Daily", "pass", "Name")).press("<keep>").settle().sees("was Report")
		w.cdkApp("", cdkFunction("Report", "edited", "Name")...)
		u.press("P").sees("[x] ~ Report").seesNo("has no target")
	})
}
