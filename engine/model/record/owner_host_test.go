package record

import "testing"

func TestAMacIsRecognizedOnAnotherNetwork(t *testing.T) {
	for name, c := range map[string]struct {
		system        string
		earlier, here Owner
		want          bool
	}{
		"a renamed Mac":     {"darwin", Owner{Host: "home", BootID: "1"}, Owner{Host: "office", BootID: "1"}, true},
		"a restarted Mac":   {"darwin", Owner{Host: "home", BootID: "1"}, Owner{Host: "home", BootID: "2"}, true},
		"another Mac":       {"darwin", Owner{Host: "home", BootID: "1"}, Owner{Host: "office", BootID: "2"}, false},
		"no boot IDs":       {"darwin", Owner{Host: "home"}, Owner{Host: "office"}, false},
		"another container": {"linux", Owner{Host: "job1", BootID: "1"}, Owner{Host: "job2", BootID: "1"}, false},
	} {
		if got := c.earlier.sharesHostOn(c.system, c.here); got != c.want {
			t.Errorf("%s: %t", name, got)
		}
	}
}
