package lambda_test

import (
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/providertest"
)

func inVPC(subnet string, groups ...string) value.Map {
	return value.Map{"VpcConfig": value.Of(map[string]any{"SubnetIds": []string{subnet}, "SecurityGroupIds": groups})}
}

func TestADeletedFunctionHoldsOnlyTheInterfacesThatNoOtherUses(t *testing.T) {
	ours := inVPC("subnet-0a", "sg-0a", "sg-0b")
	for name, c := range map[string]struct {
		neighbour value.Map
		holds     bool
	}{
		"no VPC":          {nil, true},
		"the same place":  {inVPC("subnet-0a", "sg-0b", "sg-0a"), false},
		"another subnet":  {inVPC("subnet-0b", "sg-0a", "sg-0b"), true},
		"one group fewer": {inVPC("subnet-0a", "sg-0a"), true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := start(t)
				time.Sleep(time.Second) // until Lambda can assume the role
				s.made(t, ours, nil)
				_, err := s.p.Create(t.Context(), resource.Create{Params: s.params(t, c.neighbour.With("FunctionName", value.Of("neighbour")))})
				if err != nil {
					t.Fatal(err)
				}
				providertest.Stranger(t, s.cloud, "lambda", "DeleteFunction", map[string]any{"FunctionName": "orders"})

				if held, err := resource.StillUsed(t.Context(), s.p, orders, ours); err != nil || (held != "") != c.holds {
					t.Errorf("right after the delete it holds %q, %v", held, err)
				}
				time.Sleep(time.Second)
				if held, err := resource.StillUsed(t.Context(), s.p, orders, ours); err != nil || held != "" {
					t.Errorf("later it holds %q, %v; want nothing", held, err)
				}
			})
		})
	}
}
