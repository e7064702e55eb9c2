package forecast_test

import "testing"

func TestASlipThatEditsNoPropertyGetsARow(t *testing.T) {
	waiting := resources(queue("Jobs", "", `"DependsOn": "Off"`), queue("Off", "", `"Condition": "Never"`))
	for name, c := range map[string]struct{ next, row string }{
		"a misspelt attribute":          {resources(queue("Jobs", "", `"DeletionPolcy": "Retain"`)), "Resources.Jobs"},
		"a misspelt policy":             {resources(queue("Jobs", "", `"DeletionPolicy": "retain"`)), "Resources.Jobs"},
		"a property beside Properties":  {resources(queue("Jobs", "", `"VisibilityTimeout": 60`)), "Resources.Jobs"},
		"a dependency that is left out": {with(waiting, "Conditions", `"Never": {"Fn::Equals": ["a", "b"]}`), "Jobs"},
		"a malformed export":            {with(resources(queue("Jobs", "")), "Outputs", `"A": {"Value": "a", "Export": {"Name": "a_b"}}`), "a_b"},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.build(resources(queue("Jobs", "")))
				w.rows(w.forecast(c.next), c.row+" noop [failure]")
			})
		})
	}
}
