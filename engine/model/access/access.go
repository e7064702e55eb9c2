// Package access describes what a user must be allowed in order to plan or deploy.
//
// The application collects the [Usage] of some stacks. Providers and stores turn it into the [Statement]s of an IAM [Policy].
package access

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/names"
	"reclaim/engine/support/invariant"
)

// Usage is what some stacks use of an account. A pipeline's setup template stores its JSON form, so the fields must
// keep their names.
type Usage struct {
	PlanOnly   bool     `json:"-"` // nothing is changed
	Export     bool     `json:"-"` // the stacks are handed to CloudFormation
	CDKLookups bool     `json:"-"` // a CDK app may look up VPCs, hosted zones and keys
	Types      []string `json:",omitempty"`
	InAWS      bool     `json:",omitempty"` // the stacks are in AWS whatever their types, as those of a CDK app are
	// What the templates read from the account.
	Parameters, Secrets bool     `json:",omitempty"`
	BootstrapVersions   []string `json:",omitempty"` // names of the SSM parameters with the CDK's bootstrap version
	Objects             []string `json:",omitempty"` // as s3://BUCKET/KEY
	Applications        []string `json:",omitempty"` // ARNs in the Serverless Application Repository
	Macros              bool     `json:",omitempty"`
	Alarms              bool     `json:",omitempty"` // a deploy watches some
	LocalCode           bool     `json:",omitempty"` // it goes to Reclaim's own bucket
	AssetList           bool     `json:",omitempty"` // a CloudFormation stack lists the assets for cdk gc
	Uploads             []Upload `json:",omitempty"`
	// Names has the objects whose content a planner may read, by type. A * stands for any text.
	Names map[string][]string `json:",omitempty"`
}

// AddName adds a name or a pattern to Names. It copies the map, because copies of a Usage share that.
func (u *Usage) AddName(typ, name string) {
	if slices.ContainsFunc(u.Names[typ], func(pattern string) bool { return Covers(pattern, name) }) {
		return
	}
	all := map[string][]string{}
	maps.Copy(all, u.Names)
	others := slices.DeleteFunc(slices.Clone(all[typ]), func(other string) bool { return Covers(name, other) })
	all[typ] = set(append(others, name))
	u.Names = all
}

// Covers reports whether a pattern matches all that another one does. It treats a * in the other as a character, so only
// a pattern that is at least as wide covers it.
func Covers(pattern, other string) bool {
	return pattern == other || (strings.Contains(pattern, "*") && names.Glob(pattern)(other))
}

// Compact returns the usage with its lists sorted and without repeats.
func (u Usage) Compact() Usage {
	u.Types = set(u.Types)
	u.BootstrapVersions = set(u.BootstrapVersions)
	u.Objects = set(u.Objects)
	u.Applications = set(u.Applications)
	byText := func(a, b Upload) int { return cmp.Compare(fmt.Sprint(a), fmt.Sprint(b)) }
	u.Uploads = slices.Compact(slices.SortedFunc(slices.Values(u.Uploads), byText))
	return u
}

// Upload is where a CDK app's asset goes. A * stands for an account or region that the app leaves open.
type Upload struct {
	Store string // a bucket, or for an image a repository
	Image bool
	Role  string // to assume for it, or ""
}

// Policy is an IAM policy.
type Policy struct {
	Version   string
	Statement []Statement
}

// Statement allows or denies some actions on some resources.
type Statement struct {
	Sid       string
	Effect    string
	Action    []string
	Resource  []string
	Condition Condition `json:",omitempty"`
}

// Condition has the values that a request must match, by operator and then by condition key.
type Condition map[string]map[string]string

// Decrypt is the action that opens a KMS ciphertext. ViaService is its condition key for the service that calls KMS on
// a user's behalf, which a direct call lacks.
const (
	Decrypt    = "kms:Decrypt"
	ViaService = "kms:ViaService"
)

// APIKeys are the resources of API Gateway whose reads return the values of API keys.
var APIKeys = []string{"arn:*:apigateway:*::/apikeys*", "arn:*:apigateway:*::/usageplans/*/keys*"}

// Allows reports whether the statement allows its actions.
func (s Statement) Allows() bool { return s.Effect == "Allow" }

// Deny returns a statement that denies an action on any resource, if the request meets a condition.
func Deny(sid, action string, when Condition) Statement {
	return Statement{Sid: sid, Effect: "Deny", Action: []string{action}, Resource: []string{"*"}, Condition: when}
}

// DenyOn returns a statement that always denies some actions on some resources.
func DenyOn(sid string, actions []string, resources ...string) Statement {
	return Statement{Sid: sid, Effect: "Deny", Action: set(actions), Resource: set(resources)}
}

// Allow returns a statement with its lists sorted and without repeats.
func Allow(sid string, actions []string, resources ...string) Statement {
	return Statement{Sid: sid, Effect: "Allow", Action: set(actions), Resource: set(resources)}
}

func set(texts []string) []string { return slices.Compact(slices.Sorted(slices.Values(texts))) }

// NewPolicy returns the policy of the statements that apply to anything.
func NewPolicy(statements []Statement) Policy {
	p := Policy{Version: "2012-10-17", Statement: []Statement{}}
	for _, s := range statements {
		if len(s.Action) > 0 && len(s.Resource) > 0 {
			p.Statement = append(p.Statement, s)
		}
	}
	return p
}

// MaxSize is how many characters IAM takes in one managed policy.
const MaxSize = 6144

// Size counts characters as IAM does, which is without white space.
func (p Policy) Size() int {
	return len(invariant.Must(json.Marshal(p)))
}

// Split returns policies of at most MaxSize that together allow the same.
func (p Policy) Split() []Policy {
	parts := []Policy{NewPolicy(nil)}
	for todo := slices.Clone(p.Statement); len(todo) > 0; {
		last := &parts[len(parts)-1]
		next := todo[0]
		fitting := last.fittingActions(next)
		if fitting == 0 && len(last.Statement) == 0 {
			head := next.withFittingResources()
			last.Statement = append(last.Statement, head)
			todo[0].Resource = next.Resource[len(head.Resource):]
			todo = NewPolicy(todo).Statement
			if len(todo) > 0 {
				parts = append(parts, NewPolicy(nil))
			}
			continue
		}
		if fitting > 0 {
			head := next
			head.Action = next.Action[:fitting]
			last.Statement = append(last.Statement, head)
		}
		if fitting == len(next.Action) {
			todo = todo[1:]
			continue
		}
		todo[0].Action = next.Action[fitting:]
		parts = append(parts, NewPolicy(nil))
	}
	return parts
}

// withFittingResources returns the statement with as many of its resources as fit into a policy, and at least one.
func (s Statement) withFittingResources() Statement {
	for len(s.Resource) > 1 && NewPolicy([]Statement{s}).Size() > MaxSize {
		s.Resource = s.Resource[:len(s.Resource)-1]
	}
	return s
}

// fittingActions returns how many of a statement's actions the policy has room for.
func (p Policy) fittingActions(s Statement) int {
	all := s.Action
	for n := range all {
		s.Action = all[:n+1]
		if NewPolicy(append(slices.Clone(p.Statement), s)).Size() > MaxSize {
			return n
		}
	}
	return len(all)
}
