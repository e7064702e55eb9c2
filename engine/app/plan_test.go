package app

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/pace"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func TestErrorsMapToExitCodes(t *testing.T) {
	for want, err := range map[int]error{
		deploy.ExitLocked: &record.LockedError{}, deploy.ExitStore: record.ErrWrite, deploy.ExitBlocked: record.ErrConflict,
		deploy.ExitError: record.ErrNoStore,
	} {
		if got := ExitCode(err); got != want {
			t.Errorf("%v: code %d, want %d", err, got, want)
		}
	}
}

func TestSelectIncludesDependencies(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{{ID: "A"}, {ID: "B", DependsOn: []string{"A", "Elsewhere"}}, {ID: "C"}}}
	part, err := p.Select([]string{"B"})
	if err != nil || len(part.Items) != 2 || part.Items[0].ID != "A" || part.Items[1].ID != "B" || len(p.Items) != 3 {
		t.Errorf("got %v, %v", part, err)
	}
	if _, err := p.Select([]string{"D"}); err == nil {
		t.Error("an unknown ID was accepted")
	}
}

func TestPrintedCommandsCanBePasted(t *testing.T) {
	for word, want := range map[string]string{
		"orders-prod@123/eu-west-1+sim": "orders-prod@123/eu-west-1+sim",
		"my file.yaml":                  "'my file.yaml'",
		"it's":                          `'it'\''s'`,
		"$(rm -rf)":                     "'$(rm -rf)'",
		"":                              "''",
		"*":                             "'*'",
	} {
		if got := command.Quote(word); got != want {
			t.Errorf("%q: got %s, want %s", word, got, want)
		}
	}
	a := &App{Options: Options{StorePath: "/a b", Region: "eu-west-1"}}
	want := "reclaim recover orders --store '/a b' --region eu-west-1"
	if got := a.Line("recover", "orders"); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestAnInvalidTemplateDoesNotMigrateTheStore(t *testing.T) {
	dir := t.TempDir()
	errMigrated := errors.New("migrated")
	var opened []StoreOptions
	a := &App{Env: Env{
		Getwd: func() (string, error) { return dir, nil }, Getenv: func(string) string { return "" },
		Discover: func(string) (string, bool) { return filepath.Join(dir, ".reclaim"), true }, MachineID: func() string { return "m1" },
		OpenStore: func(_ string, o StoreOptions) (Store, error) {
			opened = append(opened, o)
			if o.AsItIs {
				return nil, record.ErrOlder
			}
			return nil, errMigrated
		}}}
	_, err := a.openTemplate(t.Context(), &target{file: filepath.Join(dir, "none.yaml"), name: "none"})
	if err == nil || len(opened) != 1 || !opened[0].AsItIs || opened[0].ReadOnly || opened[0].Create {
		t.Fatalf("the store was opened %+v, %v", opened, err)
	}
	if _, err := a.Store(); !errors.Is(err, errMigrated) {
		t.Errorf("got %v, want the store reopened and migrated", err)
	}
}

// S12
func TestTheVisibilityDelayReachesTheCloudAndPrintedCommands(t *testing.T) {
	var got CloudConfig
	a := &App{Options: Options{VisibilityDelay: 2 * time.Minute}, Env: Env{MachineID: func() string { return "m1" },
		OpenCloud: func(_ context.Context, c CloudConfig, _ []string) (Cloud, error) { got = c; return nil, nil }}}
	if _, err := a.openCloud(t.Context(), project.Stack{}, "eu-west-1", nil); err != nil || got.MinWindow != 2*time.Minute {
		t.Errorf("got %+v, %v", got, err)
	}
	if line := a.Line("status"); line != "reclaim status --visibility-delay 2m0s" {
		t.Error(line)
	}
}

func TestAllCloudsShareTheLimitOnCalls(t *testing.T) {
	var paces []*pace.Control
	a := &App{Env: Env{MachineID: func() string { return "m1" }}}
	a.OpenCloud = func(_ context.Context, c CloudConfig, _ []string) (Cloud, error) {
		paces = append(paces, c.Pace)
		return nil, nil
	}
	for _, profile := range []string{"test", "production"} {
		if _, err := a.openCloud(t.Context(), project.Stack{Profile: profile}, "eu-west-1", nil); err != nil {
			t.Fatal(err)
		}
	}
	if paces[0] == nil || paces[0] != paces[1] {
		t.Errorf("the clouds got %p and %p", paces[0], paces[1])
	}
}

// S5
func TestAFirstPlanWaitsForASlowCloudFormationButNotForever(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		for delay, givesUp := range map[time.Duration]bool{3 * time.Second: false, time.Hour: true} {
			w.cloud.AddFault(awssim.Fault{Operation: "DescribeStacks", Kind: awssim.AnsweredLate, Delay: delay})
			if notes := w.plan(logGroup).Plan.Notes; slices.Contains(notes, words.NamesakeUnchecked.With("app").String()) != givesUp {
				t.Errorf("with an answer after %s, the notes are %q", delay, notes)
			}
		}
	})
}
