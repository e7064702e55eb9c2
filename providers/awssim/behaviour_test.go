package awssim

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
)

// behaviour is a testable claim about AWS: the last call returns want, or fails with code and status. It runs on the simulator and moto.
type behaviour struct {
	claim  string
	do     func(k clients) (got, want any, err error)
	refuse refusal
}

// behaviours is every claim; each service has its own file.
func behaviours() []behaviour {
	var out []behaviour
	for _, part := range [][]behaviour{stsBehaviours(), roleBehaviours(), policyBehaviours(), documentBehaviours(), logBehaviours(), apiBehaviours(),
		integrationBehaviours(), routeBehaviours(), authorizerBehaviours(), stageBehaviours(), deploymentBehaviours(), lambdaBehaviours(),
		eventBehaviours(), tableBehaviours()} {
		out = append(out, part...)
	}
	return out
}

// check returns "" or what is wrong.
func (b behaviour) check(k clients) string {
	got, want, err := b.do(k)
	if r := refusalOf(err); r != b.refuse {
		if err != nil {
			return cmp.Diff(b.refuse, r) + err.Error()
		}
		return cmp.Diff(b.refuse, r)
	}
	if err != nil {
		return ""
	}
	return cmp.Diff(want, got)
}

func TestTheSDKIsAnsweredAsByTheServices(t *testing.T) {
	var log []Request
	all, ran := behaviours(), 0
	for _, b := range all {
		t.Run(b.claim, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s, k := inMemory(t, Config{Scale: claimScale, Latency: time.Millisecond}) // so that polling moves the clock
				if diff := b.check(k); diff != "" {
					t.Error(diff)
				}
				log, ran = append(log, s.Log()...), ran+1
			})
		})
	}
	if ran == len(all) { // -run may have left some out
		checkCoverage(t, log)
	}
}

// modelErrors is what the services' models list for each operation that is served: "service.Operation CODE=STATUS …".
//
//go:embed testdata/errors.txt
var modelErrors string

// besideTheModels are refusals that no model lists for the operation, with the reason why they are answered anyway.
var besideTheModels = map[string]string{
	"ValidationError":                                     "common to all operations of the Query protocol",
	"ValidationException":                                 "common to all operations: a bound of the model is broken",
	"AccessDenied":                                        "common to all operations of the Query protocol",
	"AccessDeniedException":                               "common to all operations",
	"iam.CreateRole NoSuchEntity=404":                     "the permissions boundary is not there",
	"apigateway.CreateAuthorizer ConflictException=429":   "a quota: reports",
	"apigateway.DeleteAuthorizer ConflictException=409":   "a route uses it: reports",
	"apigateway.DeleteIntegration ConflictException=409":  "a route uses it: reports",
	"apigateway.DeleteDeployment BadRequestException=400": "a stage serves it: reports",
}

// fromTheModels reports whether a refusal is one that the service's model lists, with its status.
func fromTheModels(r Request) bool {
	what := fmt.Sprintf("%s=%d", r.Outcome, r.Status)
	for line := range strings.Lines(modelErrors) {
		if words := strings.Fields(line); words[0] == r.Service+"."+r.Operation {
			return slices.Contains(words, what) || besideTheModels[r.Outcome] != "" || besideTheModels[words[0]+" "+what] != ""
		}
	}
	return false
}

// modelled reports whether the models of testdata have a service, or an operation of one.
func modelled(what string) bool { return strings.Contains("\n"+modelErrors, "\n"+what) }

// checkCoverage requires a claim for every modelled operation, and the model's code and status for every error.
func checkCoverage(t *testing.T, log []Request) {
	executed, refused := map[string]bool{}, map[string]bool{}
	for _, r := range log {
		executed[r.Service+"."+r.Operation] = executed[r.Service+"."+r.Operation] || r.Executed
		refused[r.Service+"."+r.Operation] = refused[r.Service+"."+r.Operation] || !r.Executed
		if !r.Executed && !fromTheModels(r) {
			t.Errorf("%s.%s is refused with %s, HTTP %d, which its model does not list", r.Service, r.Operation, r.Outcome, r.Status)
		}
	}
	cannotFail := map[string]bool{"sts.GetCallerIdentity": true}
	for service, served := range services {
		for name := range served.operations {
			if !modelled(service + "." + name + " ") {
				continue
			}
			op := service + "." + name
			if !executed[op] {
				t.Errorf("no claim carries out %s", op)
			}
			if !refused[op] && !cannotFail[op] {
				t.Errorf("no claim has %s refused", op)
			}
		}
	}
}
