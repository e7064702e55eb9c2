//go:build long

package explore_test

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

var (
	which = flag.String("mutants", "", "regular expression of the seeded bugs to look for")
	table = flag.String("table", "", "file for the table of seeded bugs and the number of schedules after which each was found")
)

// root is the module's folder, from here.
const root = "../../.."

// Every seeded bug is found. Without -mutants, only the markers are checked, because the search needs a second build.
func TestMutants(t *testing.T) {
	if testtool.Racing {
		t.Skip("it builds its own binary, which the race detector would not cover")
	}
	t.Parallel()
	only, o, bin := regexp.MustCompile(*which), newOverlay(t), t.TempDir()
	if *which == "" {
		return // newOverlay has checked the markers.
	}
	chosen := slices.DeleteFunc(slices.Clone(mutants), func(m mutant) bool { return !only.MatchString(m.name) || m.where == secondPart })
	build := []string{"test", "-c", "-tags=long", "-vet=off", "-ldflags=-s", "-overlay", o.write(t), "-o", bin + "/", "."}
	if slices.ContainsFunc(chosen, mutant.byTest) {
		build = append(build, "../../deploy")
	}
	if slices.ContainsFunc(chosen, mutant.byEdits) {
		build = append(build, "../edits")
	}
	if slices.ContainsFunc(chosen, mutant.byOperator) {
		build = append(build, "../operator")
	}
	if out, err := testtool.Go(build...); err != nil {
		t.Fatalf("build with the seeded bugs: %v\n%s", err, out)
	}
	rows := make([]string, len(chosen))
	t.Run("seeded", func(t *testing.T) {
		for i, m := range chosen {
			t.Run(m.name, func(t *testing.T) {
				t.Parallel()
				search := m.hunt
				switch {
				case m.byTest():
					search = m.runTest
				case m.byEdits():
					search = m.deployEdits
				case m.byOperator():
					search = m.operate
				}
				schedules, how := search(t, bin)
				t.Logf("found after %s schedules: %s", schedules, how)
				rows[i] = fmt.Sprintf("| `%s` | `%s` | %s | `%s` |\n", m.name, o.files[m.marker], schedules, how)
			})
		}
	})
	if *table != "" && !t.Failed() {
		must(t, os.WriteFile(*table, []byte(tableHead+strings.Join(rows, "")), 0o644))
	}
}

const tableHead = "# Seeded bugs\n\n`make explore` writes this page. " +
	"\"Schedules\" counts the runs, or the stories, until a check failed; 0 means the setup failed one.\n\n" +
	"| seeded bug | in | schedules | first failure |\n|---|---|---|---|\n"

func (m mutant) byTest() bool { return strings.HasPrefix(m.where, "Test") }

func (m mutant) byEdits() bool { return strings.HasPrefix(m.where, "-") }

func (m mutant) byOperator() bool { return m.where == operatorStories }

// runWithBug runs the test binary of the package in dir with one bug on.
func runWithBug(bin, dir, bug string, args ...string) (string, error) {
	cmd := exec.Command(filepath.Join(bin, filepath.Base(dir)+".test"), args...)
	cmd.Dir = filepath.Join(root, dir)
	cmd.Env = append(os.Environ(), bugVariable+"="+bug)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// runTest requires a test to pass without the bug and to fail with it.
func (m mutant) runTest(t *testing.T, bin string) (schedules, how string) {
	if out, err := runWithBug(bin, "engine/deploy", "", "-test.run", m.where); err != nil {
		t.Fatalf("%s fails without the bug:\n%s", m.where, out)
	}
	out, _ := runWithBug(bin, "engine/deploy", m.name, "-test.run", m.where)
	failed := regexp.MustCompile(`--- FAIL: (\w+)`).FindStringSubmatch(out)
	if failed == nil {
		t.Fatalf("%s does not find it:\n%s", m.where, out)
	}
	return "–", failed[1]
}

// maxStories is how many stories a bug gets to show itself.
const maxStories = "1000"

// brokenStory matches how many stories passed, the seed of the one that did not, and the check that it failed.
var brokenStory = regexp.MustCompile(`(?s)failed after (\d+) tests.*?-rapid.seed=(\d+).*BROKEN: ([^\n]*)`)

// deployEdits requires a story of package edits to fail with the bug, and to pass without it.
func (m mutant) deployEdits(t *testing.T, bin string) (stories, how string) {
	const dir = "engine/enginetest/edits"
	args := append([]string{"-test.run", "^TestRandomEdits"}, strings.Fields(m.where)...)
	out, _ := runWithBug(bin, dir, m.name, append(args, "-rapid.checks", maxStories)...)
	match := brokenStory.FindStringSubmatch(out)
	if match == nil {
		t.Fatalf("not found with %s:\n%s", m.where, out)
	}
	if out, err := runWithBug(bin, dir, "", append(args, "-rapid.checks", "1", "-rapid.seed", match[2])...); err != nil {
		t.Fatalf("the story fails without the bug:\n%s", out)
	}
	passed, err := strconv.Atoi(match[1])
	must(t, err)
	return strconv.Itoa(passed + 1), "edits: " + match[3]
}

// brokenOperation matches the number and the seed of the operator's story that failed, and the check.
var brokenOperation = regexp.MustCompile(`story (\d+) \(-seed (\d+) .*BROKEN: (.*)`)

// operate requires a story of package operator to fail with the bug, and to pass without it.
func (m mutant) operate(t *testing.T, bin string) (stories, how string) {
	const dir = "engine/enginetest/operator"
	out, _ := runWithBug(bin, dir, m.name, "-test.run", "^TestStories$", "-test.cpu", "1", "-seed", "1", "-stories", maxStories)
	match := brokenOperation.FindStringSubmatch(out)
	if match == nil {
		t.Fatalf("no story finds it:\n%s", out)
	}
	out, err := runWithBug(bin, dir, "", "-test.run", "^TestStories$", "-seed", match[2], "-stories", "1")
	if err != nil {
		t.Fatalf("the story fails without the bug:\n%s", out)
	}
	return match[1], "operator: " + match[3]
}

// hunt runs the explorer with the bug until a check fails.
func (m mutant) hunt(t *testing.T, bin string) (schedules, how string) {
	count := filepath.Join(t.TempDir(), "count")
	out, err := runWithBug(bin, "engine/enginetest/explore", m.name, "-test.run", "^TestHunt$", "-faults", strconv.Itoa(*faults), "-scenario", m.where, "-hunt", count)
	if err == nil || !found(out) {
		t.Fatalf("not found in %s: %v\n%s", m.where, err, out)
	}
	n, err := os.ReadFile(count)
	must(t, err)
	return string(n), firstFailure(out)
}

// found reports whether the output shows a failed check or a panic of the engine.
func found(out string) bool {
	_, first, broke := strings.Cut(out, " BROKEN: ")
	return broke && !strings.HasPrefix(first, another) || strings.Contains(out, "panic: ") && !strings.Contains(out, "panic: "+endless)
}

func TestOnlyAFailedCheckFindsABug(t *testing.T) {
	says := func(what string) string {
		x := &run{clock: &clock{}}
		x.broken("%s", what)
		return "explore_test.go:281: Named/create\n" + broken(x).Error()
	}
	for out, want := range map[string]bool{
		says("a second object was made"):                                          true,
		"panic: runtime error: invalid memory address or nil pointer dereference": true,
		"panic: " + endless:           false,
		says(another + ": 3 choices"): false,
		"explore_test.go:278: open store.db: no space left on device": false,
	} {
		if found(out) != want {
			t.Errorf("%v, want %v: %s", !want, want, out)
		}
	}
}

// firstFailure returns the first failure, without random names.
func firstFailure(out string) string {
	switch lines := strings.Split(out, "\n"); {
	case strings.Contains(out, "panic: "):
		return "the program breaks: " + strings.TrimSpace(regexp.MustCompile(`panic: (.*)`).FindStringSubmatch(out)[1])
	default:
		for i, line := range lines {
			if strings.Contains(line, "explore_test.go:") && i+1 < len(lines) {
				scenario := regexp.MustCompile(`explore_test.go:\d+: `).Split(line, 2)[1]
				text := strings.TrimPrefix(strings.TrimSpace(scenario), "prepare ")
				if !strings.Contains(text, ": ") {
					text += ": " + strings.TrimSpace(lines[i+1])
				}
				return strings.ReplaceAll(varying.ReplaceAllString(text, "…"), "|", "/")
			}
		}
	}
	return "it failed"
}
