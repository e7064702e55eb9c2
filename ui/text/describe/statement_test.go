package describe

import (
	"testing"

	"reclaim/engine/model/value"
)

func TestARuleForAllTrafficShowsNoPorts(t *testing.T) {
	all := value.Of("-1")
	rule := value.Map{"IpProtocol": all, "FromPort": all, "ToPort": all, "CidrIp": value.Of("0.0.0.0/0")}
	got := gaps(nil).rule(value.OfMap(rule))
	if want := "all traffic 0.0.0.0/0"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
