package lambda

import (
	"strings"
	"testing"

	"reclaim/engine/model/value"
)

func TestRuntimes(t *testing.T) {
	for name, meant := range map[string]string{"python312": "python3.12", "Python3.12": "python3.12", "pyhton3.9": "python3.9",
		"node22": "nodejs22.x", "nodejs20": "nodejs20.x", "java-21": "java21", "provided.al2023 ": "provided.al2023"} {
		if got := checkRuntime(value.Map{"Runtime": value.Of(name)}); len(got) != 1 || got[0].Warning || !strings.HasSuffix(got[0].Hint, meant) {
			t.Errorf("%s: %v", name, got)
		}
	}
	for _, name := range []string{"python3.19", "nodejs30.x", "java21.al2023", "provided.al2027", "rust1.x", "python3.7"} {
		if got := checkRuntime(value.Map{"Runtime": value.Of(name)}); len(got) != 1 || !got[0].Warning {
			t.Errorf("%s must stay deployable: %v", name, got)
		}
	}
	for _, v := range []value.Value{value.Of("python3.12"), value.Wait("Runtime"), {}} {
		if got := checkRuntime(value.Map{"Runtime": v}); got != nil {
			t.Errorf("%v: %v", v, got)
		}
	}
}
