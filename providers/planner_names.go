package providers

import (
	"slices"
	"strings"

	"reclaim/engine/model/access"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
)

// This file limits a planner to its own app, for the reads that return code or settings. For example, lambda:GetFunction
// returns a function's variables and a link to its code, so the planner of the stack shop gets it only on function:shop-*.
//
// The limits are ARNs, and not conditions on tags. An object that does not exist has no tags, so IAM would deny the read
// with which a plan checks that a new name is free.

// A privateRead describes the actions that reveal the content of one kind of object, and that IAM can limit by name.
type privateRead struct {
	sid     string
	actions []string
	// named is the type whose names identify the objects, and others are further types whose reads have these actions.
	named  string
	others []string
	arns   func(name string) []string
}

var (
	functionReads = privateRead{
		sid:     "OwnFunctions",
		actions: []string{"lambda:GetFunction", "lambda:GetFunctionConfiguration", "lambda:ListVersionsByFunction"},
		named:   "AWS::Lambda::Function",
		others:  []string{"AWS::Lambda::Version"},
		arns:    functionARNs,
	}
	parameterReads = privateRead{
		sid:     "OwnParameters",
		actions: []string{"ssm:GetParameter", "ssm:GetParameters"},
		named:   resource.ParameterType,
		arns:    parameterARNs,
	}
	privateReads = []privateRead{functionReads, parameterReads}
)

func (r privateRead) covers(typ string) bool { return typ == r.named || slices.Contains(r.others, typ) }

// PrivateName returns the schema that gives the param and the rule for the names to which a planner's reads of a type
// are limited. For a function's version, that is the schema of a function. ok is false if the reads have no limit.
func PrivateName(typ string) (named *resource.Schema, ok bool) {
	for _, read := range privateReads {
		if read.covers(typ) {
			return Lookup(read.named)
		}
	}
	return nil, false
}

// isPrivateRead reports whether forOwnNames has the statement for one of a type's actions.
func isPrivateRead(typ, action string) bool {
	return slices.ContainsFunc(privateReads, func(r privateRead) bool { return r.covers(typ) && slices.Contains(r.actions, action) })
}

// forOwnNames allows a planner the private reads of its types and of its templates' SSM references.
func forOwnNames(u access.Usage) (statements []access.Statement) {
	for _, read := range privateReads {
		var actions, arns []string
		for _, typ := range lists.Filter(u.Types, read.covers) {
			needed := slices.Concat(Actions(typ)["read"], Actions(typ)["list"])
			actions = append(actions, lists.Filter(read.actions, func(action string) bool { return slices.Contains(needed, action) })...)
		}
		if read.named == resource.ParameterType && u.Parameters {
			actions = read.actions
		}
		for _, name := range u.Names[read.named] {
			arns = append(arns, read.arns(name)...)
		}
		statements = append(statements, access.Allow(read.sid, actions, arns...))
	}
	return statements
}

// functionARNs matches a function and its versions.
func functionARNs(name string) []string {
	arn := "arn:*:lambda:*:*:function:" + name
	if strings.HasSuffix(arn, "*") {
		return []string{arn}
	}
	return []string{arn, arn + ":*"}
}

// wholeFolder matches the folders whose parameters are allowed together, so that a new one needs no administrator: AWS's
// public parameters, and the values that the CDK passes to a stack from other Regions.
var wholeFolder = lazy.Regexp(`^(aws/service|cdk/exports/[^/]+)/`)

// parameterARNs matches a parameter. A reference may name it by its ARN, and may end with a version or a label.
func parameterARNs(name string) []string {
	_, afterKind, isARN := strings.Cut(name, ":parameter/")
	if isARN {
		name = afterKind
	}
	name, _, _ = strings.Cut(strings.TrimPrefix(name, "/"), ":")
	if folder := wholeFolder().FindString(name); folder != "" {
		name = folder + "*"
	}
	return []string{"arn:*:ssm:*:*:parameter/" + name}
}

// apiKeyTypes are the types whose reads return the value of an API key.
var apiKeyTypes = []string{"AWS::ApiGateway::ApiKey", "AWS::ApiGateway::UsagePlanKey"}

// forAPIKeys takes the account's API keys out of a planner's apigateway:GET, unless its app has a key. Then the statement
// allows them by name, so that the check of a role finds the denial that has to go.
func forAPIKeys(u access.Usage, allowed []access.Statement) []access.Statement {
	const read = "apigateway:GET"
	if !slices.ContainsFunc(allowed, func(s access.Statement) bool { return slices.Contains(s.Action, read) }) {
		return nil
	}
	if slices.ContainsFunc(u.Types, func(typ string) bool { return slices.Contains(apiKeyTypes, typ) }) {
		return []access.Statement{access.Allow("ApiKeys", []string{read}, access.APIKeys...)}
	}
	return []access.Statement{access.DenyOn("NoApiKeys", []string{read}, access.APIKeys...)}
}
