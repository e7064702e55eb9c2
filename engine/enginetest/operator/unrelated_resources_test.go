//go:build long

package operator

import (
	"fmt"
	"strings"
	"time"

	"reclaim/providers/awssim"
)

// The numbers of resources outside the app. No story counts so far.
const (
	strangersNumber = 900
	previewNumber   = 910
)

const (
	strangersLogs = "/prod/app"
	logDays       = 365
)

var strangersTable = resource{kind: table, number: strangersNumber, stack: "api", named: true}

func addStrangers(cloud *awssim.Server) {
	properties := tableProperties(strangersTable)
	delete(properties, "PointInTimeRecoverySpecification")
	for _, a := range []awssim.Action{
		{Op: "CreateTable", Params: properties},
		{Op: "CreateTopic", Params: tree{"Name": "api-events"}},
		{Op: "CreateLogGroup", Params: tree{"logGroupName": strangersLogs}},
		{Op: "PutRetentionPolicy", Params: tree{"logGroupName": strangersLogs, "retentionInDays": logDays}},
	} {
		check(cloud.Do(a))
	}
	time.Sleep(rest)
}

// wantStrangersTable deploys a commit whose new table has the name and the settings of a stranger's, which the next step does not keep.
func (op *operator) wantStrangersTable(s step) {
	head := op.repo.head()
	c := head.clone()
	c.resources = append(c.resources, strangersTable)
	op.note("  for a while, the source has %s", strangersTable)
	op.write(shop, op.project.files(c))
	w := op.deploying("", s.manner)
	w.source = c
	op.pursue(w)
}

// deployBlog deploys the second app, which approves every delete in advance. Its stack may have the name of one of the first app's.
func (op *operator) deployBlog(stack string) {
	op.note("the second app has the stack %s", stack)
	file := "blog-" + stack + ".json"
	op.write(blog, map[string]tree{
		"reclaim.yaml": {"stacks": tree{stack: tree{"template": file}}, "allow": tree{"delete": "*"}},
		file:           {"Resources": tree{"Posts": tree{"Type": "AWS::SNS::Topic"}}},
	})
	op.give(order{args: line{"deploy", op.path(blog, "reclaim.yaml")}, licence: licence{app: blog}}, mishap{})
}

// preview deploys a throwaway stack, uses it, and tears it down. Only what is retained may stay.
func (op *operator) preview(s step) {
	stack := fmt.Sprint("pr-", op.repo.next())
	retained := bit(s.target, 0)
	op.write(previews, map[string]tree{"preview.json": previewTemplate(stack, retained, bit(s.target, 1))})
	before := op.witness.now
	args := []string{"deploy", op.path(previews, "preview.json"), "--stack", stack, "--throwaway", "pr-*"}
	op.give(order{args: args, licence: licence{app: previews}}, s.mishap)
	if _, exists := op.witness.now[stack]; exists {
		op.note("  the preview puts an object into its bucket")
		check(op.cloud.Do(awssim.Action{Op: "PutObject", Params: tree{"Bucket": stack, "Key": "upload", "Body": "data"}}))
	}

	// The declaration is the consent for all that the stack has created.
	var created []item
	for _, id := range op.witness.now.ids() {
		isRetained := retained && strings.Contains(id, string(table))
		if !op.witness.now.keeps(before, id) && !isRetained {
			created = append(created, item{Action: "delete", Physical: id})
		}
	}
	consent := licence{app: previews, shown: plan{items: created}, losses: created}
	op.give(order{args: []string{"destroy", "--throwaway", stack + "@" + scope}, licence: consent}, mishap{})
	for _, it := range created {
		_, exists := op.witness.now[it.Physical]
		// Deleting the resource that sets the retention would delete a stranger's logs, so its handler has to stay too.
		servesLogs := strings.Contains(it.Physical, "-LogRetention") || strings.Contains(it.Physical, "-Role-")
		if exists && !servesLogs {
			fail("a preview has left something", "%s", it.Physical)
		}
	}
}

// previewTemplate has a table and a bucket. It may have the CDK's resource that sets the retention of a stranger's logs.
func previewTemplate(stack string, retained, keepsLogs bool) tree {
	template := commit{resources: []resource{{kind: table, number: previewNumber, stack: stack, retained: retained}}}.template(project{}, stack)
	resources := template["Resources"].(tree)
	resources["Files"] = tree{"Type": "AWS::S3::Bucket", "Properties": tree{"BucketName": stack}}
	if !keepsLogs {
		return template
	}
	const handler = "LogRetentionaae0aa3c5b4d4f87b02d85b201efdd8aFD4BFC8A"
	resources["Role"] = lambdaRole()
	resources[handler] = tree{"Type": "AWS::Lambda::Function", "Properties": tree{
		"Runtime": "python3.13", "Handler": "index.handler", "Role": tree{"Fn::GetAtt": "Role.Arn"}, "Code": tree{"ZipFile": "pass"},
	}}
	resources["Logs"] = tree{"Type": "Custom::LogRetention", "Properties": tree{
		"ServiceToken": tree{"Fn::GetAtt": handler + ".Arn"}, "LogGroupName": strangersLogs, "RetentionInDays": logDays, "RemovalPolicy": "destroy",
	}}
	return template
}
