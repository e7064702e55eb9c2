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

func TestARuleForAllCodesOfAnICMPTypeShowsOnlyTheType(t *testing.T) {
	rule := value.Map{"IpProtocol": value.Of("icmp"), "FromPort": value.Of("8"), "ToPort": value.Of("-1")}
	got := gaps(nil).rule(value.OfMap(rule))
	if want := "icmp 8"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
