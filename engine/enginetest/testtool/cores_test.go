package testtool

import (
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// failingCase makes TestEachCaseRunsInOneProcess play the suite whose cases are shared.
const failingCase = "RECLAIM_TEST_FAILING_CASE"

func TestEachCaseRunsInOneProcess(t *testing.T) {
	cases := []string{"a", "b", "c", "d", "e"}
	if failing, isSuite := os.LookupEnv(failingCase); isSuite {
		for _, name := range Share(t, cases) {
			fmt.Println("ran", name, "in", os.Getpid())
			if name == failing {
				t.Error("the case fails")
			}
		}
		return
	}
	for _, failing := range []string{"none", "a", "b"} {
		suite := exec.Command(os.Args[0], "-test.v", "-test.run="+t.Name())
		suite.Env = append(os.Environ(), failingCase+"="+failing, "GOMAXPROCS=3")
		out, err := suite.CombinedOutput()
		var ran []string
		processes := map[string]bool{}
		for _, line := range regexp.MustCompile(`ran \w in \d+`).FindAllString(string(out), -1) {
			ran = append(ran, strings.Fields(line)[1])
			processes[strings.Fields(line)[3]] = true
		}
		slices.Sort(ran)
		hasPassed := err == nil
		if !slices.Equal(ran, cases) || len(processes) != 3 || hasPassed != (failing == "none") {
			t.Errorf("with the failing case %s, the suite ends with %v:\n%s", failing, err, out)
		}
	}
}
