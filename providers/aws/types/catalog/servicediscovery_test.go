package catalog_test

import (
	"testing"
	"testing/synctest"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/session"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

func TestNamespaces(t *testing.T) {
	for _, kind := range []string{"HttpNamespace", "PrivateDnsNamespace", "PublicDnsNamespace"} {
		t.Run(kind, func(t *testing.T) {
			typ := "AWS::ServiceDiscovery::" + kind
			c := fullCase(typ, "GetNamespace", numbered("Name"))
			c.Absent = resource.Key{"Id": "ns-0000000000000000"}
			c.ListOp = "ListNamespaces"
			c.Parts = map[string]string{"ListTagsForResource": "Tags"}
			c.Disagrees = map[string]string{"second create": "the service assigns the ID, but refuses a second namespace of a name"}
			runFull(t, providertest.Sim(t), typ, c)
		})
	}
}

// S10, S11
func TestANamespacesOperationDecidesHowItsCreateEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := providertest.Sim(t)
		p := b.Provider(t, "AWS::ServiceDiscovery::PrivateDnsNamespace", "")
		var operation string
		create := func(name string) (resource.Created, error) {
			return p.Create(t.Context(), resource.Create{Params: params("Name", name, "Vpc", "vpc-1"), Accepted: func(id string) { operation = id }})
		}
		if _, err := create("shop.local"); err != nil {
			t.Fatal(err)
		}

		_, err := create("shop.local")
		if !resource.DefinitelyNotExecuted(err) || session.Typed(err).Code != "CANNOT_CREATE_HOSTED_ZONE" {
			t.Errorf("a failed operation that left nothing: %v, want its refusal", err)
		}

		b.Sim.AddFault(awssim.Fault{Operation: "GetOperation", Kind: awssim.Denied})
		if _, err := create("back.local"); !resource.Is(err, resource.Uncertain) || resource.DefinitelyNotExecuted(err) {
			t.Errorf("an operation that cannot be read: %v, want uncertain", err)
		}
		r, err := p.(resource.Requester).Request(t.Context(), operation)
		if err != nil || r.State != resource.RequestDone || providertest.Read(t, p, r.Key).Params.Text("Name") != "back.local" {
			t.Errorf("a recovery learns %+v, %v; want the namespace that was made", r, err)
		}
	})
}
