package deploy_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/event"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/awssim"
)

// S39
func TestChangesToOneObjectNeverOverlap(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	const children = 10
	for name, c := range map[string]struct {
		parent, child string
		habit         awssim.FaultKind
		ops           []string
	}{
		"routes": {stack(api), "  R%d: {Type: AWS::ApiGatewayV2::Route, Properties: {ApiId: !Ref Api, RouteKey: GET /%[1]d}}\n",
			awssim.OverlapRefused, []string{"CreateRoute", "DeleteRoute"}},
		"permissions": {stack(role, code), strings.Replace(permission, "Permission:", "P%d:", 1),
			awssim.OverlapLost, []string{"AddPermission", "RemovePermission"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(c.parent))
			all := c.parent
			for i := range children {
				all += fmt.Sprintf(c.child, i)
			}
			for i, text := range []string{all, c.parent} {
				w.elapse()
				w.sim.AddFault(awssim.Fault{Operation: c.ops[i], Kind: c.habit, Delay: 20 * time.Millisecond, Times: -1})
				wantDone(t, w.deployWith(text, deploy.Request{Parallel: 16}))
				if sent, executed := w.requests(c.ops[i]), w.executed(c.ops[i]); sent != children || executed != children {
					t.Errorf("%s: %d sent, %d executed, want %d", c.ops[i], sent, executed, children)
				}
				w.wantNoop(text)
			}
		})
	}
}

// S39
func TestADroppedCreateIsNotDone(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	text := stack(role, code, permission)
	h := w.hook()
	h.create = func(typ string) (resource.Created, bool) {
		return resource.Created{Key: resource.Key{"FunctionName": "orders", "Id": "dropped"}, Output: value.Map{"Id": value.Of("dropped")}},
			typ == "AWS::Lambda::Permission"
	}
	if o := w.deploy(text); result(o, "Permission") != event.Failed {
		t.Fatalf("the permission is %s", result(o, "Permission"))
	}
	h.create = nil
	wantDone(t, w.deploy(text))
	w.wantNoop(text)
}
