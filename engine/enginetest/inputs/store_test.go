//go:build long

package inputs

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/enginetest/testtool"
)

const (
	unattended = " --yes --scope " + scope

	dataStack = `
Parameters: {Days: {Type: Number, Default: 1}}
Resources:
  Orders: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: orders, RetentionInDays: !Ref Days}}
  Audit: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: audit}}
Outputs: {Orders: {Value: !Ref Orders, Export: {Name: orders}}}
`
	webStack = `
Resources:
  Access: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: access, Tags: [{Key: of, Value: !ImportValue orders}]}}
`
	bothStacks = "stacks: {data: {template: data.yaml}, web: {template: web.yaml}}\n"
)

// A scenario is a command after an edit. Before the edit, both stacks are deployed with a parameter and a tag that
// later deploys must keep.
type scenario struct {
	files   map[string]string
	command string
	exit    int
	// isNewStack says that the plan has a random stack ID, so its fingerprint differs each time.
	isNewStack bool
}

var release = map[string]string{
	"data.yaml":    strings.Replace(dataStack, "Audit:", "Trail:", 1),
	"web.yaml":     webStack + "  Errors: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: errors}}\n",
	"reclaim.yaml": bothStacks + "moved: [data:Audit=data:Trail]\n",
}

var scenarios = map[string]scenario{
	"plan":   {files: release, command: "plan reclaim.yaml"},
	"deploy": {files: release, command: "deploy reclaim.yaml" + unattended},
	"deploy against a stored guard": {
		files:   map[string]string{"web.yaml": strings.Replace(webStack, "LogGroupName: access", "LogGroupName: other", 1)},
		command: "deploy web --allow-replace Access --allow-data-loss Access" + unattended,
		exit:    4,
	},
	"plan of a renamed stack": {
		files:      map[string]string{"reclaim.yaml": strings.Replace(bothStacks, " web:", " site:", 1)},
		command:    "plan site",
		isNewStack: true,
		exit:       4,
	},
	"plan of a stack that only the store names": {
		files:   map[string]string{"reclaim.yaml": "moved: []"},
		command: "plan web",
	},
	"plan that needs an undeployed stack": {
		files: map[string]string{
			"more.yaml":    "Resources: {More: {Type: AWS::Logs::LogGroup}}\nOutputs: {More: {Value: !Ref More, Export: {Name: more}}}",
			"web.yaml":     strings.Replace(webStack, "!ImportValue orders", "!ImportValue more", 1),
			"reclaim.yaml": strings.Replace(bothStacks, "{data:", "{more: {template: more.yaml}, data:", 1),
		},
		command:    "plan web",
		isNewStack: true,
	},
	"destroy": {command: "destroy web --ignore-protection --allow-delete Access --allow-data-loss Access" + unattended},
}

// Each read of the store fails in turn. The command must then report the failure, or have the same plan and the same effect.
func TestACommandReportsAFailedReadOrIsUnaffected(t *testing.T) {
	testtool.Long(t)
	for name, s := range scenarios {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { newWorld(t).failEachRead(s) })
		})
	}
}

func (w *world) failEachRead(s scenario) {
	w.write("data.yaml", dataStack)
	w.write("web.yaml", webStack)
	w.write("reclaim.yaml", strings.Replace(bothStacks, "web.yaml", "web.yaml, never: {replace: Access}", 1))
	w.succeed("deploy reclaim.yaml --parameters data:Days=7 --tags team=shop" + unattended)
	time.Sleep(time.Hour)
	w.write("reclaim.yaml", bothStacks)
	for name, text := range s.files {
		w.write(name, text)
	}
	restore := w.snapshot()

	line := s.command + " --json --parallel 1" // The reads then come in the same order each time.
	undisturbed := w.run(line, nil)
	if undisturbed.exit != s.exit {
		w.Fatalf("exit %d, want %d\n%s%s", undisturbed.exit, s.exit, undisturbed.stdout, undisturbed.stderr)
	}
	want := s.effectOf(undisturbed)
	if strings.HasPrefix(s.command, "plan") && len(want.Plans) == 0 {
		w.Fatalf("the output has no plan to compare:\n%s", undisturbed.stdout)
	}

	reported := 0
	for n := int64(1); ; n++ {
		restore()
		f := &fault{n: n}
		r := w.run(line, f.wrap)
		switch {
		case f.stack == nil:
			w.Logf("of %d failed reads, %d were reported", n-1, reported)
			if reported == 0 {
				w.Error("no failure was reported")
			}
			return
		case r.exit != 0 && strings.Contains(r.stdout+r.stderr, errInjected.Error()):
			reported++
		default:
			if diff := cmp.Diff(want, s.effectOf(r)); diff != "" {
				w.Errorf("read %d failed silently (-undisturbed +disturbed):\n%s\n%s", n, diff, f.stack)
			}
		}
	}
}

// snapshot copies the world's folder, and returns a function that brings the copy back.
func (w *world) snapshot() (restore func()) {
	saved := w.TempDir()
	w.must(os.CopyFS(saved, os.DirFS(w.dir)))
	return func() {
		entries, err := os.ReadDir(w.dir)
		w.must(err)
		for _, entry := range entries {
			w.must(os.RemoveAll(entry.Name()))
		}
		w.must(os.CopyFS(w.dir, os.DirFS(saved)))
		w.must(os.Chmod(".reclaim/hash.key", 0o600))
	}
}

// An effect is what a failed read must not change unnoticed.
type effect struct {
	Exit    int
	Plans   []string // the actions, notes and fingerprints that the command has printed
	Changes []string // the changing calls
}

var (
	planDetail  = regexp.MustCompile(`"action":"\w+"|"notes":\[[^]]*]`)
	fingerprint = regexp.MustCompile(`"(?:fingerprint|plan)": ?"[0-9a-f]{64}"`)
	oneTimeTag  = regexp.MustCompile(`reclaim:nonce:\w+`)
)

func (s scenario) effectOf(r result) effect {
	e := effect{Exit: r.exit, Plans: planDetail.FindAllString(r.stdout, -1)}
	if !s.isNewStack {
		e.Plans = append(e.Plans, fingerprint.FindAllString(r.stdout, -1)...)
	}
	for _, call := range r.calls {
		if call.Changing {
			e.Changes = append(e.Changes, oneTimeTag.ReplaceAllString(fmt.Sprint(call.Operation, call.Params), ""))
		}
	}
	slices.Sort(e.Changes)
	return e
}
