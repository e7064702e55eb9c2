package resource

import (
	"testing"

	"reclaim/engine/model/value"
)

func TestWhatTwoObjectsCannotShare(t *testing.T) {
	s := &Schema{Natural: []string{"Api", "Route"},
		Exclusive: []Exclusive{{Param: "Name", Within: []string{"Vpc"}}}}
	type params = map[string]any
	for name, c := range map[string]struct {
		a, b params
		want string
	}{
		"one name":              {params{"Name": "web"}, params{"Name": "web"}, "Name"},
		"no names":              {params{"Vpc": "1"}, params{"Vpc": "1"}, ""},
		"one name in two VPCs":  {params{"Name": "web", "Vpc": "1"}, params{"Name": "web", "Vpc": "2"}, ""},
		"a VPC that is unknown": {params{"Name": "web", "Vpc": value.Wait("V")}, params{"Name": "web", "Vpc": value.Wait("V")}, ""},
		"one natural key":       {params{"Api": "a", "Route": "GET /"}, params{"Api": "a", "Route": "GET /"}, "Route"},
	} {
		if got := s.Contested(value.Of(c.a).Fields(), value.Of(c.b).Fields()); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestAHolderIsATypeOrAService(t *testing.T) {
	s := &Schema{DeleteTraits: DeleteTraits{BlockingUsers: []string{"Cloud::DB", "Cloud::Net::Listener"}}}
	for typ, want := range map[string]bool{"Cloud::DB::Cluster": true, "Cloud::Net::Listener": true, "Cloud::Net::ListenerRule": false} {
		if s.IsBlockedByUser(typ) != want {
			t.Errorf("%s: want %v", typ, want)
		}
	}
}
