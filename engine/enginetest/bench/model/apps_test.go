//go:build long

package model

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"reclaim/engine/plan"
	"reclaim/providers/awssim"
)

// leastTime is the time from the start of a create until its dependents may start, with the service's own calls.
// A create is a read (S5) and one call. Only the work that AWS itself takes time for is added, never that of a handler around it.
func leastTime(typ string) time.Duration {
	least := 2 * callTime
	switch typ {
	case "AWS::EC2::Instance", "AWS::ElasticLoadBalancingV2::LoadBalancer", "AWS::ECS::Service", "AWS::CloudFront::Distribution":
		least += awssim.HandlerTime(typ)
	case "AWS::EC2::NatGateway":
		least += awssim.WorkTime("nat-gateway")
	case "AWS::Lambda::Function":
		least += awssim.WorkTime("function-create")
	case "AWS::DynamoDB::Table":
		least += awssim.WorkTime("table-create")
	case "AWS::IAM::InstanceProfile":
		least += callTime // it gets its role with a second call
	}
	return least
}

// spreading is how long a user's service refuses a new dependency.
func spreading(user, dependency string) time.Duration {
	switch {
	case user == "AWS::EC2::Instance" && dependency == "AWS::IAM::InstanceProfile":
		return awssim.WorkTime("instance-profile")
	case user == "AWS::Lambda::Function" && dependency == "AWS::IAM::Role":
		return awssim.WorkTime("role")
	}
	return 0
}

// criticalPath is the least time of a first deploy: the check of the account (S2), the plan's reads, and the time until the
// last resource ends if each starts as soon as its dependencies allow.
func criticalPath(p *plan.Plan) time.Duration {
	ends := map[string]time.Duration{}
	var longest time.Duration
	for _, it := range p.Items { // they are in the order of their dependencies
		var start time.Duration
		for _, id := range it.DependsOn {
			start = max(start, ends[id]+spreading(it.Type, p.Item(id, 0).Type))
		}
		ends[it.ID] = start + leastTime(it.Type)
		longest = max(longest, ends[it.ID])
	}
	return 2*callTime + longest
}

// template joins the named parts in testdata.
func (w *world) template(parts ...string) string {
	var text strings.Builder
	text.WriteString("Resources:\n")
	for _, name := range parts {
		part, err := os.ReadFile(filepath.Join("testdata", name+".yaml"))
		w.must(err)
		text.Write(part)
	}
	return text.String()
}

func TestAppsInAVPC(t *testing.T) {
	for name, parts := range map[string][]string{
		"instances":                 {"vpc", "instances"},
		"NAT and functions":         {"vpc", "nat", "functions"},
		"load balancer and service": {"vpc", "service"},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				p, took := w.deploy(w.template(parts...), false)
				w.report(fmt.Sprintf("first deploy of %d resources ÷ critical path", len(p.Items)), took, criticalPath(p), 1.15)
			})
		})
	}
}

func TestASiteWithoutWaiting(t *testing.T) {
	inWorld(t, func(w *world) {
		_, took := w.deploy(w.template("site"), true)
		w.report("first deploy with --no-wait ÷ the distribution's time", took, awssim.HandlerTime("AWS::CloudFront::Distribution"), 0.1)
	})
}

func TestANetworkWithoutWaiting(t *testing.T) {
	inWorld(t, func(w *world) {
		template := w.template("vpc", "nat", "functions")
		_, took := w.deploy(template, true)
		w.report("first deploy with --no-wait ÷ the NAT gateway's time", took, awssim.WorkTime("nat-gateway"), 0.15)
		w.deploy(template, false)
		if p, _ := w.deploy(template, false); p.HasChanges() {
			w.Error("the stack does not come to rest")
		}
	})
}
