package cloudcontrol

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// history is a deployed resource of a real type, in JSON with single quotes. echo and template default to deployed, and
// now defaults to echo.
type history struct{ typ, deployed, echo, now, template string }

func quotedParams(t *testing.T, text string) value.Map {
	t.Helper()
	v, err := value.ParseJSON([]byte(strings.ReplaceAll(text, "'", `"`)))
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return v.Fields()
}

func (h history) input(t *testing.T) diff.Input {
	t.Helper()
	schema, _ := Described("AWS::" + h.typ)
	in := diff.Input{Schema: schema, Sealer: newSealer(t), Deployed: true, Own: diff.OwnsAll}
	in.Desired = quotedParams(t, h.deployed)
	in.Recorded = in.Desired
	in.Observed = &resource.Observation{Params: quotedParams(t, cmp.Or(h.echo, h.deployed))}
	in.Echo = diff.FirstEcho(in)
	in.Own = diff.OwnsNothing
	in.Desired = quotedParams(t, cmp.Or(h.template, h.deployed))
	in.Observed = &resource.Observation{Params: quotedParams(t, cmp.Or(h.now, h.echo, h.deployed))}
	return in
}

// planned lists the changes that a comparison calls for.
func planned(in diff.Input) string {
	var changes []string
	for _, f := range diff.Compare(in).Fields {
		if f.Replaces() {
			changes = append(changes, "replace "+string(f.Path))
		} else if f.Changes() {
			changes = append(changes, "write "+string(f.Path))
		}
	}
	return strings.Join(changes, ", ")
}

func TestRealChangesAreFound(t *testing.T) {
	const acl, resolver, task = "WAFv2::WebACL", "AppSync::Resolver", "ECS::TaskDefinition"
	for name, c := range map[string]struct {
		history
		want string
	}{
		"another alternative": {history{typ: acl, deployed: `{'DefaultAction':{'Block':{}}}`,
			now: `{'DefaultAction':{'Allow':{}}}`}, "write DefaultAction"},
		"an empty object that has gone": {history{typ: acl, deployed: `{'Rules':[{'Name':'a','Action':{'Block':{}}}]}`,
			now: `{'Rules':[{'Name':'a'}]}`}, "write Rules[Name=a].Action.Block"},
		"an empty object that the template drops": {history{typ: acl, deployed: `{'Rules':[{'Name':'a','Action':{'Block':{}}}]}`,
			template: `{'Rules':[{'Name':'a'}]}`}, "write Rules[0].Action"},
		"an empty object that AWS never returned": {history{typ: acl, deployed: `{'CaptchaConfig':{}}`, echo: `{}`}, ""},
		"another case beside a default": {history{typ: "Logs::Transformer", deployed: `{'TransformerConfig':[{'Grok':{'Match':'a'}}]}`,
			echo: `{'TransformerConfig':[{'Grok':{'Match':'a','Source':'s'}}]}`,
			now:  `{'TransformerConfig':[{'Grok':{'Match':'A','Source':'s'}}]}`}, "write TransformerConfig"},
		"another case in an unordered list": {history{typ: resolver, deployed: `{'CachingConfig':{'CachingKeys':['a','b']}}`,
			now: `{'CachingConfig':{'CachingKeys':['b','A']}}`}, "write CachingConfig.CachingKeys"},
		"a read of an unordered list in another order": {history{typ: resolver, deployed: `{'CachingConfig':{'CachingKeys':['a','b']}}`,
			now: `{'CachingConfig':{'CachingKeys':['b','a']}}`}, ""},
		"a read of stages in another order": {history{typ: "CodePipeline::Pipeline", deployed: `{'Stages':[{'Name':'a'},{'Name':'b'}]}`,
			now: `{'Stages':[{'Name':'b'},{'Name':'a'}]}`}, "write Stages"},
		"a template that reorders named items": {history{typ: "CloudWatch::Alarm", deployed: `{'Metrics':[{'Id':'a'},{'Id':'b'}]}`,
			template: `{'Metrics':[{'Id':'b'},{'Id':'a'}]}`}, "write Metrics"},
		"a template that reorders a known set": {history{typ: "ElasticLoadBalancingV2::LoadBalancer", deployed: `{'Subnets':['a','b']}`,
			template: `{'Subnets':['b','a']}`}, ""},
		"a template that reorders an immutable list": {history{typ: task, deployed: `{'ContainerDefinitions':[{'Name':'a','Links':['x','y']}]}`,
			template: `{'ContainerDefinitions':[{'Name':'a','Links':['y','x']}]}`}, ""},
		"an edit that the item's neighbour shows": {history{typ: acl,
			deployed: `{'Rules':[{'Name':'a','Priority':1},{'Name':'b','Priority':2}]}`,
			echo:     `{'Rules':[{'Name':'b','Priority':2},{'Name':'a','Priority':1}]}`,
			template: `{'Rules':[{'Name':'a','Priority':2},{'Name':'b','Priority':1}]}`}, "write Rules"},
		"an item in the place of another": {history{typ: acl, deployed: `{'Rules':[{'Name':'a'},{'Name':'b'}]}`,
			template: `{'Rules':[{'Name':'a'},{'Name':'c'}]}`}, "write Rules"},
		"a dropped cluster": {history{typ: "ECS::Service", deployed: `{'Cluster':'shop'}`, template: `{}`}, "replace Cluster"},
		"a dropped bus":     {history{typ: "Events::EventBusPolicy", deployed: `{'EventBusName':'shop'}`, template: `{}`}, "replace EventBusName"},
		"a dropped default cluster": {history{typ: "ECS::Service", deployed: `{'Cluster':'arn:aws:ecs:eu-west-1:1:cluster/default'}`,
			template: `{}`}, ""},
		"a dropped name": {history{typ: acl, deployed: `{'Name':'shop'}`, template: `{}`}, ""},
	} {
		if got := planned(c.input(t)); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestAnOrderThatAWSIgnoresIsSentOnce(t *testing.T) {
	in := history{typ: "AppSync::Resolver",
		deployed: `{'CachingConfig':{'CachingKeys':['a','b']},'PipelineConfig':{'Functions':['a','b']}}`,
		template: `{'CachingConfig':{'CachingKeys':['b','a']},'PipelineConfig':{'Functions':['b','a']}}`}.input(t)
	if got := planned(in); got != "write CachingConfig.CachingKeys, write PipelineConfig.Functions" {
		t.Errorf("the first plan has %q", got)
	}
	write := diff.Write{Input: in, Fields: diff.Compare(in).Fields, After: in.Observed}
	in.Echo = write.Echo(in.Desired)
	in.Recorded = in.Desired
	if got, lost := planned(in), write.Unmoved(diff.Lost); got != "" || len(lost) > 0 {
		t.Errorf("the second plan has %q; not applied: %v", got, lost)
	}
}

func TestTheNormalizedReadHidesOnlyWhatAWSAdded(t *testing.T) {
	in := history{typ: "ECS::TaskDefinition",
		deployed: `{'ContainerDefinitions':[{'Name':'b'},{'Name':'a'}]}`,
		echo:     `{'ContainerDefinitions':[{'Name':'a','Cpu':0,'Links':[]},{'Name':'b','Cpu':0,'User':'app'}]}`,
		now:      `{'ContainerDefinitions':[{'Name':'a','Cpu':8,'Links':[]},{'Name':'b','Cpu':0,'User':'app'}]}`,
		template: `{'ContainerDefinitions':[{'Name':'b'},{'Name':'a'},{'Name':'c'}]}`}.input(t)
	got, err := json.Marshal(diff.Compare(in).Fields[0].Normalized)
	if want := `[{"Name":"b"},{"Cpu":8,"Name":"a"}]`; err != nil || string(got) != want {
		t.Errorf("got %s (%v), want %s", got, err, want)
	}
}

func TestEachOrderedListExists(t *testing.T) {
	for typ, paths := range orderedLists {
		schema, _ := Described(typ)
		for _, path := range paths {
			f := resource.Field{Fields: schema.Params}
			for name := range strings.SplitSeq(path, "/") {
				i := slices.IndexFunc(f.Nested(), func(member resource.Field) bool { return member.Name == name })
				if i < 0 {
					t.Fatalf("%s has no %s", typ, path)
				}
				f = f.Nested()[i]
			}
			if f.Type != resource.TList || !f.Ordered {
				t.Errorf("%s: %s is not an ordered list", typ, path)
			}
		}
	}
}
