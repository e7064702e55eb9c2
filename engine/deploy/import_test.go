package deploy_test

import (
	"cmp"
	"os"
	"path"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/providers"
)

// CloudFormation lists what Ref gives. That must lead back to each resource, whatever its type's key is.
func TestAnImportFindsResourcesByTheirRef(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for _, file := range []string{"native/clicks.yaml", "native/uploads.yaml", "typical/help-desk.yaml", "typical/invoice-run.yaml",
		"typical/members.yaml", "typical/network.yaml", "typical/parcel-events.json", "typical/sensor-pipeline.yaml",
		"typical/static-site.json", "typical/weather-api.json"} {
		t.Run(path.Base(file), func(t *testing.T) {
			t.Parallel()
			w := newCustomWorld(t, quickCloud)
			text, err := os.ReadFile("../../testdata/stacks/" + file)
			must(t, err)
			parsed, err := template.Parse(file, text)
			must(t, err)
			g, err := planner.Bind(t.Context(), w.planEnv(), parsed,
				template.Binding{Stack: w.stack.Name, Scope: w.stack.Scope, Schemas: providers.Lookup}, w.stack, nil, nil)
			must(t, err)
			p := w.plan(g)
			w.exits(0, w.run(approved(p, g)))

			deployed, known, listed := w.records(), plan.NewKnown(), map[string]cfn.Resource{}
			for id, r := range deployed {
				provider, _ := w.cloud.Provider(r.Type)
				obs, err := provider.Read(t.Context(), r.Key)
				must(t, err)
				known.Set(id, provider.Schema(), r.Params, obs.Output)
				ref, _ := known.Attribute(id, "")
				listed[id] = cfn.Resource{Type: r.Type, Physical: cmp.Or(ref.Reveal(), "made-up"), Status: "CREATE_COMPLETE"}
				_, err = deploy.Forget(t.Context(), w.env(), deploy.ForgetRequest{Stack: w.stack, ID: id, Gen: r.Gen, Rev: r.Rev})
				must(t, err)
			}
			im := &planner.Import{Stacks: []*cfn.Stack{{ID: g.StackID, Resources: listed}}, Graph: g}
			must(t, im.Make(t.Context(), w.planEnv(), w.stack))
			for _, it := range im.Plan.Items {
				if it.Action != action.Noop || it.Physical != deployed[it.ID].Physical {
					t.Errorf("%s %s, was %s: %s", it.Action, it.Physical, deployed[it.ID].Physical, it.Detail)
				}
			}
		})
	}
}
