package cli

import (
	"testing"

	"reclaim/engine/model/resource"
)

func TestTheEndpointOfAScopeIsOptional(t *testing.T) {
	sc := resource.Scope{Partition: "aws", Account: "123456789012", Region: "eu-west-1", Endpoint: "sim-1"}
	local := resource.Scope{Partition: resource.LocalPartition, Account: "m1"}
	for why, c := range map[string]struct {
		flag string
		sc   resource.Scope
		ok   bool
	}{
		"in full":               {"123456789012/eu-west-1+sim-1", sc, true},
		"without the endpoint":  {"123456789012/eu-west-1", sc, true},
		"another endpoint":      {"123456789012/eu-west-1+sim-2", sc, false},
		"another region":        {"123456789012/eu-west-2", sc, false},
		"none, in a cloud":      {"", sc, false},
		"none, on this machine": {"", local, true},
		"another machine":       {"local/m2", local, false},
		"the account alone":     {"123456789012", sc, false},
	} {
		s, _ := testSession("", 80)
		s.app.Scope = c.flag
		if err := s.checkUnattended(true, c.sc, ""); (err == nil) != c.ok {
			t.Errorf("%s: %v", why, err)
		}
	}
}
