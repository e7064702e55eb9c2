//go:build long

package month

import (
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"reclaim/providers/awssim/models"
)

// A part is a resource of the staged app. It has one property that the team edits.
type part string

const (
	jobs   part = "Jobs"   // a queue of the stack Data, which Shop and Worker import
	mail   part = "Mail"   // a queue of Data that nothing uses
	shop   part = "Shop"   // a function of the stack Api, with an alias for its callers, and a grant that each edit swaps
	worker part = "Worker" // a function of Api
	hook   part = "Hook"   // a function of Api that uses nothing of Data
	news   part = "News"   // a topic of Api, which is absent while its value is 0
	probe  part = "Probe"  // a target group of Api, which has no health check path while its value is 0; AWS keeps a removed one
	patch  part = "Patch"  // a second setting of Worker, in lines of its own, which only a branch from a good commit edits
)

var (
	lastingParts = []part{jobs, mail, shop, worker, hook}
	allParts     = []part{jobs, mail, shop, worker, hook, news, probe}
	allValues    = append(slices.Clone(allParts), patch)
	bothStages   = []string{"Dev", "Prod"}
)

// values are what a commit declares, or what a stage serves. Each edit has a higher value than all before it.
type values map[part]int

// differences returns the parts in which two sets of values differ.
func (v values) differences(other values) (parts []part) {
	for _, p := range allValues {
		if v[p] != other[p] {
			parts = append(parts, p)
		}
	}
	return parts
}

// assembly returns the files that the CDK would write for both stages.
func (v values) assembly() map[string]string {
	files := map[string]string{}
	var stages []string
	for _, stage := range bothStages {
		folder := "assembly-" + stage
		stages = append(stages, fmt.Sprintf(
			`%[1]q: {"type": "cdk:cloud-assembly", "properties": {"directoryName": %[1]q, "displayName": %[2]q}}`, folder, stage))
		files[folder+"/manifest.json"] = strings.ReplaceAll(stageManifest, "STAGE", stage)
		files[folder+"/Data.json"] = strings.ReplaceAll(v.data(), "STAGE", stage)
		files[folder+"/Api.json"] = strings.ReplaceAll(v.api(), "STAGE", stage)
	}
	files["manifest.json"] = `{"artifacts": {` + strings.Join(stages, ", ") + "}}"
	return files
}

const stageManifest = `{"artifacts": {
  "STAGEData": {"type": "aws:cloudformation:stack", "displayName": "STAGE/Data",
    "properties": {"templateFile": "Data.json", "stackName": "STAGE-Data"}},
  "STAGEApi": {"type": "aws:cloudformation:stack", "displayName": "STAGE/Api", "dependencies": ["STAGEData"],
    "properties": {"templateFile": "Api.json", "stackName": "STAGE-Api"}}}}`

func (v values) data() string {
	return fmt.Sprintf(`{"Resources": {
  "Jobs": {"Type": "AWS::SQS::Queue", "Properties": {"QueueName": "STAGE-Jobs", "DelaySeconds": %d}},
  "Mail": {"Type": "AWS::SQS::Queue", "Properties": {"QueueName": "STAGE-Mail", "DelaySeconds": %d}}},
"Outputs": {"Jobs": {"Value": {"Ref": "Jobs"}, "Export": {"Name": "STAGE-jobs"}}}}`, v[jobs], v[mail])
}

func (v values) api() string {
	function := func(p part, queue, role, dependency string) string {
		description := values{worker: v[patch]}[p]
		return fmt.Sprintf(`%[1]q: {"Type": "AWS::Lambda::Function", "DependsOn": %[5]q, "Properties": {
    "Description": "%[6]d",
    "FunctionName": "STAGE-%[1]s",
    "Role": {"Fn::GetAtt": [%[4]q, "Arn"]}, "Runtime": "python3.13", "Handler": "index.run", "Code": {"ZipFile": "run = %[2]d"},
    "Environment": {"Variables": {"VALUE": "%[2]d", "QUEUE": %[3]s}}}}`, p, v[p], queue, role, dependency, description)
	}
	const imported = `{"Fn::ImportValue": "STAGE-jobs"}`
	role := func(id string) string {
		return fmt.Sprintf(`%[1]q: {"Type": "AWS::IAM::Role", "Properties": {"RoleName": "STAGE-%[1]s", "AssumeRolePolicyDocument": {
    "Statement": [{"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"}]}}}`, id)
	}
	checkedPath := ""
	if v[probe] > 0 {
		checkedPath = fmt.Sprintf(`, "HealthCheckPath": "/%d"`, v[probe])
	}
	resources := []string{role("Role"), role("ShopRole"), function(shop, imported, "ShopRole", "ShopPolicy"),
		function(worker, imported, "Role", "Role"), function(hook, `"none"`, "Role", "Role"),
		fmt.Sprintf(`"ShopPolicy": {"Type": "AWS::IAM::Policy", "Properties": {"PolicyName": "own", "Roles": [{"Ref": "ShopRole"}],
    "PolicyDocument": {"Statement": [{"Effect": "Allow", "Action": "sns:Publish", "Resource": "%s%d"}]}}}`, topicARN, v[shop]),
		`"Probe": {"Type": "AWS::ElasticLoadBalancingV2::TargetGroup",
    "Properties": {"Name": "STAGE-Probe", "Protocol": "HTTP", "Port": 80, "VpcId": "vpc-0a1b2c3d"` + checkedPath + "}}",
		fmt.Sprintf(`"ShopCurrentVersion%032[1]x": {"Type": "AWS::Lambda::Version", "Properties": {"FunctionName": {"Ref": "Shop"}}},
  "Live": {"Type": "AWS::Lambda::Alias", "Properties": {"Name": "live", "FunctionName": {"Ref": "Shop"},
    "FunctionVersion": {"Fn::GetAtt": ["ShopCurrentVersion%032[1]x", "Version"]}}}`, v[shop])}
	if v[news] > 0 {
		resources = slices.Insert(resources, 1,
			fmt.Sprintf(`"News": {"Type": "AWS::SNS::Topic", "Properties": {"TopicName": "STAGE-News", "DisplayName": "%d"}}`, v[news]))
	}
	return `{"Resources": {` + strings.Join(resources, ",\n\n  ") + "}}"
}

// granted returns the values of Shop that its role allows in a stage.
func (tm *team) granted(stage string) []string {
	for _, role := range tm.cloud.State().Roles {
		if role.Name == stage+"-ShopRole" {
			return grantedTopics(role)
		}
	}
	return nil
}

// served reads a stage's values from the cloud. For Shop, that is what its alias serves.
func (tm *team) served(stage string) values {
	state := tm.cloud.State()
	found := values{}
	note := func(name string, text any) {
		if p, isOfStage := strings.CutPrefix(name, stage+"-"); isOfStage {
			n, err := strconv.Atoi(fmt.Sprint(text))
			tm.must(err)
			found[part(p)] = n
		}
	}
	valueOf := func(function any) string {
		var c configuration
		tm.convert(function, &c)
		return c.Environment.Variables["VALUE"]
	}
	for _, f := range state.Functions {
		note(f.Name, valueOf(f.FunctionConfig))
		if f.Name == stage+"-Worker" {
			note(stage+"-Patch", f.Description)
		}
	}
	for _, r := range state.Resources {
		switch {
		case !r.GoneAt.IsZero():
		case r.Type == "AWS::SQS::Queue":
			note(path.Base(r.ID), r.Model["DelaySeconds"])
		case r.Type == "AWS::SNS::Topic":
			note(fmt.Sprint(r.Model["TopicName"]), r.Model["DisplayName"])
		case r.Type == "AWS::ElasticLoadBalancingV2::TargetGroup":
			note(models.Text(r.Model, "Name"), strings.Replace(models.Text(r.Model, "HealthCheckPath"), "/", "0", 1))
		case r.Type == "AWS::Lambda::Alias" && strings.Contains(r.ID, stage+"-Shop"):
			note(stage+"-Shop", valueOf(tm.servedBy(state, r)["configuration"]))
		}
	}
	return found
}
