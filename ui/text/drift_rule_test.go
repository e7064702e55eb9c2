package text

import (
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
)

func TestARuleThatWasSetOutsideShowsItsTrafficOnly(t *testing.T) {
	rule := value.OfMap(value.Map{"IpProtocol": value.Of("tcp"), "FromPort": value.Of(22), "ToPort": value.Of(22),
		"CidrIp": value.Of("0.0.0.0/0"), "Description": value.Of("swordfish")})
	for want, read := range map[string]value.Value{"Rules[0] = tcp 22 0.0.0.0/0": rule, "Rules[0]": rule.AsSensitive()} {
		if got := setting(diff.Field{Path: "Rules[0]", Outside: true, Observed: read}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
