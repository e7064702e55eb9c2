package lookup_test

import (
	"fmt"
	"testing"

	"reclaim/engine/input/assembly"
)

func TestTheLookupsOfACDKApp(t *testing.T) {
	r := serve(t, "/a", `{"Parameters":[{"Name":"/a","Value":"one"}]}`,
		"DescribeAvailabilityZones", `<R><availabilityZoneInfo><item><zoneName>a</zoneName><zoneState>available</zoneState></item>
			<item><zoneName>b</zoneName><zoneState>impaired</zoneState></item></availabilityZoneInfo></R>`,
		"Filter.1.Name=name&Filter.1.Value.1=web&Owner.1=self", `<R><imagesSet>
			<item><imageId>old</imageId><creationDate>2025</creationDate></item>
			<item><imageId>new</imageId><creationDate>2026</creationDate></item></imagesSet></R>`)
	for provider, want := range map[string]string{"ssm": "one", "availability-zones": "[a]", "ami": "new", "plugin": "<nil>"} {
		l := assembly.Lookup{Provider: provider}
		l.Props.ParameterName, l.Props.Owners, l.Props.Filters = "/a", []string{"self"}, map[string][]string{"name": {"web"}}
		if got, err := r.ContextValue(t.Context(), l); fmt.Sprint(got) != want || (err != nil) != (got == nil) {
			t.Errorf("%s: %v, %v", provider, got, err)
		}
	}
}
