//go:build long

package operator

import (
	"crypto/sha256"
	"fmt"
	"maps"

	"reclaim/providers/awssim"
)

// A service is the part of a commit that ordinary releases change. Only a project with hasService declares it:
//
//   - The stack api has a function whose code is uploaded, a version of that function, and an alias.
//   - The stack data writes an SSM parameter, and the stack jobs reads it.
type service struct {
	code int // changes with each edit of the function's code
	mode int // changes with each edit of the parameter's value
}

const (
	functionStack = "api"
	writerStack   = "data"
	readerStack   = "jobs"

	codeFolder    = "src"
	parameterType = "AWS::SSM::Parameter"
	parameterName = "/shop/mode"
)

// The numbers of the tables that the service refers to, as long as they are in the referring stack.
const (
	parameterTable = 1
	functionTable  = 3
)

// serviceUsers are the logical IDs of the resources that can have a table's name in a property.
var serviceUsers = []string{"Handler", "Mode", "Reader"}

// addService adds a stack's share of the service to its template.
func (c commit) addService(template tree, stack string) {
	resources := template["Resources"].(tree)
	switch stack {
	case functionStack:
		maps.Copy(resources, c.function())
	case writerStack:
		value := tree{"Fn::Join": []any{" ", []any{fmt.Sprint("mode ", c.mode), c.tableReference(parameterTable, stack)}}}
		resources["Mode"] = tree{"Type": parameterType, "Properties": tree{"Name": parameterName, "Type": "String", "Value": value}}
	case readerStack:
		template["Parameters"].(tree)["Mode"] = tree{"Type": "AWS::SSM::Parameter::Value<String>", "Default": parameterName}
		resources["Reader"] = tree{"Type": "AWS::SNS::Topic", "Properties": tree{"DisplayName": tree{"Ref": "Mode"}}}
	}
}

// tableReference returns a Ref to a table, or a placeholder if the stack does not have the table.
func (c commit) tableReference(number int, stack string) any {
	r := c.find(number)
	if r == nil || r.stack != stack {
		return "none"
	}
	return tree{"Ref": r.id()}
}

// function declares the function, its role, its version and its alias. As in the CDK, the version's logical ID contains a hash of
// the function's declaration. Renaming the table therefore renames the version, although the function stays the same.
func (c commit) function() tree {
	properties := tree{
		"Runtime": "nodejs22.x", "Handler": "index.handler", "Role": tree{"Fn::GetAtt": "Role.Arn"}, "Code": codeFolder,
		"Environment": tree{"Variables": tree{"TABLE": c.tableReference(functionTable, functionStack)}},
	}
	key := 0
	if r := c.find(functionTable); r != nil && r.stack == functionStack {
		key = r.key
	}
	version := fmt.Sprintf("Version%.4x", sha256.Sum256([]byte(encode([]any{properties, c.code, key}))))
	return tree{
		"Role":    lambdaRole(),
		"Handler": tree{"Type": "AWS::Lambda::Function", "Properties": properties},
		version:   tree{"Type": "AWS::Lambda::Version", "Properties": tree{"FunctionName": tree{"Ref": "Handler"}}},
		"Live": tree{"Type": "AWS::Lambda::Alias", "Properties": tree{
			"Name": "live", "FunctionName": tree{"Ref": "Handler"}, "FunctionVersion": tree{"Fn::GetAtt": version + ".Version"},
		}},
	}
}

func lambdaRole() tree {
	trust := tree{"Effect": "Allow", "Principal": tree{"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"}
	policy := tree{"Version": "2012-10-17", "Statement": []tree{trust}}
	return tree{"Type": "AWS::IAM::Role", "Properties": tree{"AssumeRolePolicyDocument": policy}}
}

// parameterValue returns what the service's SSM parameter has in the cloud, or "" if there is no such parameter.
func (w *world) parameterValue() string {
	for _, r := range w.cloud.State().Resources {
		if r.Type == parameterType && r.ID == parameterName {
			return fmt.Sprint(r.Model["Value"])
		}
	}
	return ""
}

// checkAliasIsCurrent checks that each alias serves the code that its function has.
func checkAliasIsCurrent(cloud *awssim.Server) {
	state := cloud.State()
	for _, function := range state.Functions {
		for _, alias := range state.Resources {
			if alias.Type != "AWS::Lambda::Alias" || alias.Model["FunctionName"] != function.Name {
				continue
			}
			if version := state.ServedBy(alias); version == nil || version.Frozen["codeSha256"] != function.CodeSha256 {
				fail("an alias serves other code than was deployed", "%s points to version %s", alias.ID, alias.Model["FunctionVersion"])
			}
		}
	}
}
