//go:build long

package model

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"reclaim/providers/awssim"
)

func logGroups(n int) string {
	var template strings.Builder
	template.WriteString("Resources:\n")
	for i := range n {
		fmt.Fprintf(&template, "  Logs%d: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: logs-%d}}\n", i, i)
	}
	return template.String()
}

// A stack that is far larger than a service's limit should take little longer than that limit demands.
func TestAStackBeyondARateLimit(t *testing.T) {
	const (
		groups    = 200
		perSecond = 10 // of DescribeLogGroups, and as many may go at once
	)
	least := func(readsOfEach int) time.Duration {
		return time.Duration(groups*readsOfEach-perSecond) * time.Second / perSecond
	}
	inWorld(t, func(w *world) {
		_, took := w.deploy(logGroups(groups), false)
		w.report("first deploy ÷ its reads at the limit", took, least(3), 1.3) // for the plan, before the create (S5), for the echo (S29)
		_, took = w.deploy(logGroups(groups), false)
		w.report("no change ÷ its reads at the limit", took, least(1), 1.3)
	})
}

func functions(n int) string {
	var template strings.Builder
	template.WriteString(`Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {Service: lambda.amazonaws.com}}]
`)
	const properties = `{Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.handler, Code: {ZipFile: pass}}`
	for i := range n {
		fmt.Fprintf(&template, "  Function%d: {Type: AWS::Lambda::Function, Properties: %s}\n", i, properties)
	}
	return template.String()
}

// Lambda counts nearly all of its operations against one limit, so slowing each operation down on its own wastes time.
func TestOperationsThatShareARateLimit(t *testing.T) {
	const (
		count       = 30
		readsOfEach = 3  // beside GetFunction, which has its own limit
		perSecond   = 15 // and as many may go at once
	)
	least := time.Duration(count*readsOfEach-perSecond) * time.Second / perSecond
	inWorld(t, func(w *world) {
		w.deploy(functions(count), false)
		_, took := w.deploy(functions(count), false)
		w.report("no change ÷ its reads at the limit", took, least, 1.1)
	})
}

// API Gateway creates one edge API in 30 seconds, and deletes one as rarely, so the handlers of the other two are throttled.
func TestThreeRESTAPIsWaitForTheirTurns(t *testing.T) {
	const template = `Resources:
  Shop: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop}}
  Admin: {Type: AWS::ApiGateway::RestApi, Properties: {Name: admin}}
  Hooks: {Type: AWS::ApiGateway::RestApi, Properties: {Name: hooks}}
`
	least := 2*30*time.Second + awssim.HandlerTime("AWS::ApiGateway::RestApi")
	inWorld(t, func(w *world) {
		p, deployed := w.deploy(template, false)
		destroyed := w.destroy(p.Stack)
		w.report("first deploy ÷ its creates at the limit", deployed, least, 1.5)
		w.report("destroy ÷ its deletes at the limit", destroyed, least, 1.5)
		if min(deployed, destroyed) < least {
			w.Error("the model has not applied the limit")
		}
	})
}
