package prepare

import (
	"testing"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/samconfig"
)

func TestWhichSourceOfATagWinsAndWhichIsKept(t *testing.T) {
	team := func(name string) map[string]string { return map[string]string{"team": name} }
	cdk := &assembly.Stack{Tags: team("app")}
	sam := &samconfig.Config{Tags: team("sam")}
	for why, c := range map[string]struct {
		target     *Target
		sent, kept string
	}{
		"the app gives its own again":            {&Target{CDK: cdk}, "app", ""},
		"samconfig.toml stays on later deploys":  {&Target{sam: sam}, "sam", "sam"},
		"reclaim.yaml wins over the app":         {&Target{CDK: cdk, listedTags: team("listed")}, "listed", ""},
		"reclaim.yaml wins over samconfig.toml":  {&Target{sam: sam, listedTags: team("listed")}, "listed", ""},
		"the flag wins over all":                 {&Target{sam: sam, listedTags: team("listed"), givenTags: team("flag")}, "flag", "flag"},
		"an earlier deploy's tag stays":          {&Target{CDK: cdk, KeptTags: team("earlier")}, "earlier", "earlier"},
		"reclaim.yaml wins over an earlier flag": {&Target{KeptTags: team("earlier"), listedTags: team("listed")}, "listed", "earlier"},
	} {
		if sent, kept := c.target.Tags()["team"], c.target.StoredTags()["team"]; sent != c.sent || kept != c.kept {
			t.Errorf("%s: %q is sent and %q kept, want %q and %q", why, sent, kept, c.sent, c.kept)
		}
	}
}
