package catalog_test

import (
	"slices"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/providertest"
)

func TestParameter(t *testing.T) {
	const typ = "AWS::SSM::Parameter"
	b := providertest.Sim(t)
	c := fullCase(typ, "GetParameter", numbered("Name"))
	c.Stranger["Tags"], c.Changed["DataType"] = object("scanner", "seen"), value.Of("aws:ec2:image")
	c.Parts = map[string]string{"DescribeParameters": "Description", "ListTagsForResource": "Tags"}
	c.Together = c.Changed.Without("Tags").Keys()
	runFull(t, b, typ, c)
}

// Every change sends the value again. A plan may list that call without the value, but it must not run.
func TestAParameterIsNotOverwrittenWithoutItsValue(t *testing.T) {
	b := providertest.Sim(t)
	p, was := native.Open(b.Session, "AWS::SSM::Parameter"), params("Name", "password", "Type", "String", "Value", "secret")
	key := parent(t, b, p.Schema().Type, was)
	for _, missing := range []value.Value{value.HashOf("of the secret"), value.Wait("Database.Password")} {
		calls, err := p.Sync(resource.Change{Key: key, Desired: both(was, params("Description", "new", "Value", missing)), Recorded: was,
			Observed: providertest.Read(t, p, key), Write: []string{"Description"}})
		if err != nil || len(calls) != 1 {
			t.Fatalf("sync with %v: %d calls, %v; want one", missing, len(calls), err)
		}
		before := len(b.Sim.Log())
		err = calls[0].Run(t.Context())
		if sent := b.Sim.LogAfter(before); !resource.Is(err, resource.Rejected) || !resource.DefinitelyNotExecuted(err) || len(sent) > 0 {
			t.Errorf("run with %v: %v, sent %v; want a refusal, and nothing sent", missing, err, sent)
		}
	}
}

// S30: the engine withholds a call by the params that it names, so it must name the unchanged ones too.
func TestAnOverwriteNamesTheDescriptionThatItSends(t *testing.T) {
	b := providertest.Sim(t)
	p, was := native.Open(b.Session, "AWS::SSM::Parameter"), params("Name", "size", "Type", "String", "Value", "1", "Description", "ours")
	key := parent(t, b, p.Schema().Type, was)
	calls, err := p.Sync(resource.Change{Key: key, Desired: both(was, params("Value", "2")), Recorded: was,
		Observed: providertest.Read(t, p, key), Write: []string{"Value"}})
	if err != nil || len(calls) != 1 || !slices.Contains(calls[0].Params, "Description") {
		t.Errorf("sync: %v, %v; want one call that names Description", calls, err)
	}
}
