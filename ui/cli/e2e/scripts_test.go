package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"reclaim/engine/enginetest/testtool"
	"reclaim/store"
)

// The folders of the scripts. docs/dev/contributing.md says which script belongs where.
const (
	everydayScripts = checkout + "/testdata/scripts"
	fullScripts     = everydayScripts + "/full"
	processScripts  = everydayScripts + "/process"
)

// scriptCommands adds to the commands of testscript. Each function's comment gives its syntax.
var scriptCommands = map[string]func(*testscript.TestScript, bool, []string){
	"action":      strangerActs,
	"capture":     capture,
	"cloud":       printCloud,
	"execution":   setRunID,
	"exits":       exits,
	"fault":       addFault,
	"faultless":   dropFaults,
	"follows":     followsNext,
	"gc-keeps":    collectorKeeps,
	"held":        setHeld,
	"insert":      insertLines,
	"interrupts":  interrupts,
	"json":        jsonHolds,
	"keyless":     makeKeyless,
	"lock":        makeLock,
	"loses-store": losesStore,
	"meanwhile":   meanwhile,
	"mode":        hasMode,
	"packages":    packages,
	"pastes":      pastes,
	"reclaim":     runReclaim,
	"repeats":     repeats,
	"same":        storeSame,
	"says":        says,
	"sent":        wasSent,
	"serves":      serves,
	"settled":     awaitStacks,
	"sim":         useCloud,
	"torn":        makeTornLock,
	"until":       repeatUntil,
	"unusable":    makeUnusable,
	"waits":       waits,
}

// TestScripts runs testdata/scripts. rebuild.txtar tests S59.
func TestScripts(t *testing.T) { runInProcess(t, everydayScripts) }

func TestScriptsOfTheFullSuite(t *testing.T) {
	testtool.Long(t)
	runInProcess(t, fullScripts)
}

// These scripts run the built program. They all start at once, because they mostly wait.
func TestScriptsWithProcesses(t *testing.T) {
	t.Parallel()
	builtProgram(t)
	testtool.Short(t) // This notes that [short] leaves scripts out.
	testscript.Run(t, scriptParams(t, processScripts, func(env *testscript.Env, cloud *cloud) error {
		cloud.listen()
		env.Values[launcherKey{}] = launcher(launchProcess)
		return nil
	}))
}

func runInProcess(t *testing.T, folder string) {
	params := scriptParams(t, folder, func(env *testscript.Env, cloud *cloud) error {
		name := strings.TrimPrefix(filepath.Base(env.WorkDir), "script-")
		p, err := newInProcess(filepath.Join(folder, name+".txtar"), env, cloud)
		if err != nil {
			return err
		}
		env.Values[launcherKey{}] = launcher(p.run)
		return nil
	})
	params.Files = testtool.Share(t, params.Files)
	testscript.RunT(simulatedT{t}, params)
}

// scriptParams gives each script of a folder its own home folder and cloud. connect must set the script's launcher.
func scriptParams(t *testing.T, folder string, connect func(*testscript.Env, *cloud) error) testscript.Params {
	testtool.SkipUnlessConcurrent(t)
	testdata, err := filepath.Abs(checkout + "/testdata")
	must(t, err)
	return testscript.Params{
		Files:              scriptsIn(t, folder),
		Cmds:               scriptCommands,
		ContinueOnError:    true,
		RequireUniqueNames: true,
		Setup: func(env *testscript.Env) error {
			home := filepath.Join(env.WorkDir, "home")
			env.Setenv("HOME", home)
			env.Setenv("XDG_CONFIG_HOME", configFolder(home))
			env.Setenv("GIT_CONFIG_NOSYSTEM", "1")
			env.Setenv("MACHINE", store.MachineID())
			if err := copyMachineID(home); err != nil {
				return err
			}
			env.Setenv("AWS_EC2_METADATA_DISABLED", "true")
			env.Setenv(testtool.MutantsVariable, os.Getenv(testtool.MutantsVariable))
			env.Setenv("LIBRARY", filepath.Join(testdata, "library/out"))
			env.Setenv("CANARY", filepath.Join(testdata, "canary"))
			env.Setenv("SERVERLESS", filepath.Join(testdata, "serverless"))
			env.Setenv("ROLLING", filepath.Join(testdata, "rolling"))
			cloud, err := newCloud("sim-script")
			if err != nil {
				return err
			}
			env.Values[cloudKey{}] = cloud
			env.Defer(cloud.stop)
			return connect(env, cloud)
		},
	}
}

func scriptsIn(t *testing.T, folders ...string) (scripts []string) {
	t.Helper()
	for _, folder := range folders {
		files, err := filepath.Glob(filepath.Join(folder, "*.txtar"))
		if err != nil || len(files) == 0 {
			t.Fatalf("no scripts in %s: %v", folder, err)
		}
		scripts = append(scripts, files...)
	}
	return scripts
}
