package assembly

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/shell"
	"reclaim/engine/words"
)

const projectFile = "cdk.json"

// App is a folder with a cdk.json.
type App struct {
	Dir             string // absolute
	Settings        *Settings
	Context         []string // KEY=VALUE, from the command line
	Account, Region string   // the caller's; may be empty offline
	Offline         bool     // Account is only assumed, and the assembly will not be deployed
	Profile         string
	Output          io.Writer // gets what the app prints
	Detached        bool      // see shell.Command
	// Lookup answers what the app asks of an account. It may be nil.
	Lookup func(context.Context, Lookup) (answer any, err error)
}

// OfflineFolder is the folder, inside the usual output folder, to which an app writes when it runs offline.
const OfflineFolder = "offline"

// IsApp reports whether a folder has a cdk.json.
func IsApp(dir string) bool { return exists(filepath.Join(dir, projectFile)) }

// AppAbove returns the nearest folder above a path that has a cdk.json.
func AppAbove(path string) (dir string, ok bool) {
	for dir = filepath.Dir(path); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if IsApp(dir) {
			return dir, true
		}
	}
	return "", false
}

// Synthesize runs the app, and again after each round of lookups, and reads its assembly.
func (a *App) Synthesize(ctx context.Context) (*Assembly, error) {
	out, err := a.synthesize(ctx)
	if out != nil {
		out.AppDir = a.Dir
		out.Context = a.Context
	}
	return out, err
}

func (a *App) synthesize(ctx context.Context) (*Assembly, error) {
	command := a.command()
	if command == "" {
		return nil, words.AppMissing.With(a.path(projectFile))
	}
	if a.Settings.build != "" {
		if err := a.shell(ctx, a.Settings.build, nil); err != nil {
			return nil, err
		}
	}
	if info, err := os.Stat(a.path(command)); err == nil && info.IsDir() {
		return Read(a.path(command))
	}
	results := lookupResults{}
	out, err := a.runWithLookups(ctx, command, results)
	if err != nil {
		return nil, err
	}
	a.explainMissing(out, results)
	return out, nil
}

func (a *App) path(name string) string { return inFolder(a.Dir, name) }

// command returns the command line of cdk.json's app. A .js file that is not executable gets node before it.
func (a *App) command() string {
	command := a.Settings.app
	first, _, _ := strings.Cut(command, " ")
	if info, err := os.Stat(a.path(first)); err == nil && filepath.Ext(first) == ".js" && info.Mode()&0o111 == 0 {
		return "node " + command
	}
	return command
}

// run runs the app once. It hides the old manifest first, so an app that writes nothing cannot pass off its last assembly.
func (a *App) run(ctx context.Context, command string, answers map[string]json.RawMessage) (*Assembly, error) {
	values, err := a.context(answers)
	if err != nil {
		return nil, err
	}
	out := a.Settings.output
	if a.Account == "" || a.Offline { // the templates may differ, so they must not replace the real ones
		out = filepath.Join(out, OfflineFolder)
	}
	if err := os.MkdirAll(out, 0o755); err != nil {
		return nil, err
	}
	env := map[string]string{"CDK_OUTDIR": out, "CDK_CONTEXT_JSON": string(values),
		"CDK_DEFAULT_ACCOUNT": a.Account, "CDK_DEFAULT_REGION": a.Region, "AWS_PROFILE": a.Profile}
	if len(values) > maxVariable {
		overflow := filepath.Join(out, "context-overflow.json")
		if err := os.WriteFile(overflow, values, 0o600); err != nil {
			return nil, err
		}
		defer os.Remove(overflow)
		env["CDK_CONTEXT_JSON"] = "{}"
		env["CONTEXT_OVERFLOW_LOCATION_ENV"] = overflow
	}
	undo, err := hideAssembly(out)
	if err != nil {
		return nil, err
	}
	err = a.shell(ctx, command, env)
	if err == nil && !exists(filepath.Join(out, manifestName)) {
		err = words.AppWroteNothing.With(command, out)
	}
	if err != nil {
		return nil, errors.Join(err, undo())
	}
	return readWithoutStore(out)
}

// maxVariable stays below Linux's limit for one environment variable.
const maxVariable = 120 << 10

// context merges the app's context, weakest source first.
func (a *App) context(answers map[string]json.RawMessage) ([]byte, error) {
	saved, err := a.savedContext()
	if err != nil {
		return nil, err
	}
	all := a.Settings.switches()
	for _, source := range []map[string]json.RawMessage{a.Settings.userContext, saved, answers, a.Settings.projectContext} {
		maps.Copy(all, source)
	}
	for _, pair := range a.Context {
		key, text, ok := strings.Cut(pair, "=")
		if !ok || key == "" {
			return nil, errors.New("--context takes KEY=VALUE")
		}
		all[key] = invariant.Must(json.Marshal(text))
	}
	return json.Marshal(all)
}

func (a *App) shell(ctx context.Context, command string, env map[string]string) error {
	err := shell.Command{Line: command, Dir: a.Dir, Env: env, Output: a.Output, Detached: a.Detached}.Run(ctx)
	if err != nil && ctx.Err() == nil {
		return words.AppFailed.With(command, err)
	}
	return err
}

// skipMissing drops the error of a missing file.
func skipMissing(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// hideAssembly removes an assembly's manifest and validation reports before its app runs. An app without validation
// plugins would otherwise inherit an old report. Call undo if the app fails.
//
// undo restores the files if the app changed nothing. Otherwise it leaves no manifest, since old and new files are
// mixed (S52). The manifest is removed first and restored last, so that it never exists without its reports.
func hideAssembly(dir string) (undo func() error, _ error) {
	type hiddenFile struct {
		path    string
		content []byte
	}
	var hidden []hiddenFile
	var readErr error
	for _, name := range []string{manifestName, reportName, legacyReportName} {
		path := filepath.Join(dir, name)
		content, err := fileutil.ReadAtMost(path, maxFileSize)
		if err == nil {
			hidden = append(hidden, hiddenFile{path, content})
		}
		readErr = cmp.Or(readErr, skipMissing(err))
		err = skipMissing(os.Remove(path))
		if err != nil {
			return nil, err
		}
	}
	before, listErr := fileStamps(dir)
	return func() error {
		after, err := fileStamps(dir)
		if cmp.Or(readErr, listErr, err) != nil || !slices.Equal(before, after) {
			return discardManifest(dir)
		}
		for _, file := range slices.Backward(hidden) {
			err = os.WriteFile(file.path, file.content, 0o644)
			if err != nil {
				return err
			}
		}
		return nil
	}, nil
}

// discardManifest makes the assembly in a folder unusable.
func discardManifest(dir string) error {
	return skipMissing(os.Remove(filepath.Join(dir, manifestName)))
}

// fileStamps lists the name, size and time of an assembly's files.
func fileStamps(dir string) (stamps []string, _ error) {
	err := fs.WalkDir(os.DirFS(dir), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || path == "." {
			return err
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		stamps = append(stamps, fmt.Sprintln(path, info.Size(), info.ModTime().UnixNano()))
		if entry.IsDir() && strings.HasPrefix(entry.Name(), "asset.") { // often huge, and new content gets a new name
			return fs.SkipDir
		}
		return nil
	})
	return stamps, err
}
