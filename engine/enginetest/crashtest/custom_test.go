//go:build crash

package crashtest

import (
	"os"
	"slices"
	"testing"

	"reclaim/providers/awssim"
)

const handlerStack = `
Parameters: {Size: {Type: String, NoEcho: true}}
Conditions: {Wanted: !Not [!Equals [!Ref Size, none]]}
Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]}
  Handler:
    Type: AWS::Lambda::Function
    Properties: {Role: !GetAtt Role.Arn, Runtime: python3.12, Handler: index.handler, Code: {ZipFile: pass}}
  Thing:
    Type: Custom::Thing
    Condition: Wanted
    Properties: {ServiceToken: !GetAtt Handler.Arn, Size: !Ref Size}
`

// deployThing is the command that gives the custom resource a size, or with "none" removes it.
func (w *simWorld) deployThing(size string) []string {
	return append([]string{"deploy", stack + ".yaml", "--parameters", "Size=" + size}, w.consent()...)
}

func eachRequest(t *testing.T, test func(w *simWorld, command []string, finish func(when string))) {
	t.Parallel()
	for request, size := range map[string][2]string{"Create": {"none", "small"}, "Update": {"small", "large"}, "Delete": {"small", "none"}} {
		t.Run(request, func(t *testing.T) {
			t.Parallel()
			w := newSimWorld(t)
			must(t, os.WriteFile(w.path("stack/"+stack+".yaml"), []byte(handlerStack), 0o644))
			w.exits(0, w.deployThing(size[0])...)
			before, command := len(w.sent("Invoke")), w.deployThing(size[1])
			if request == "Delete" {
				command = append(command, "--allow-delete", "Thing", "--allow-data-loss", "Thing")
			}
			test(w, command, func(when string) {
				recovery := w.recoverArgs(w.lock())
				if len(w.sent("Invoke")) == before && len(w.findings()) > 0 { // only an operator can know that it never left
					recovery = append(recovery, "--decide", "Thing=retry")
				}
				if w.exits(0, recovery...); request != "Delete" || len(w.records()) > 2 {
					w.exits(0, command...)
				}
				w.exits(0, slices.Concat([]string{"plan", "--detailed-exitcode"}, command[1:4])...)
				if n := len(w.sent("Invoke")) - before; n != 1 {
					t.Errorf("killed at %s: the handler got %d requests", when, n)
				}
			})
		})
	}
}

// S47, S49
func TestCustomResourceKilledAtEveryPoint(t *testing.T) {
	eachRequest(t, func(w *simWorld, command []string, finish func(string)) { w.killAtPoints("@Thing", command, finish) })
}

// S47
func TestCustomResourceKilledWhileItsHandlerWorks(t *testing.T) {
	eachRequest(t, func(w *simWorld, command []string, finish func(string)) {
		requests := make(chan *awssim.CustomRequest, 2)
		w.sim.HandleCustomResources(func(r *awssim.CustomRequest) { requests <- r })
		run := w.start(nil, command...)
		request := <-requests
		must(w.t, run.cmd.Process.Kill())
		run.wait()
		if f := w.findings(); len(f) != 1 || f[0].Row != "r4" {
			w.t.Fatalf("findings: %+v", f)
		}
		request.AnswerByDefault()
		finish("work")
	})
}
