package prepare

import (
	"context"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/project"
	"reclaim/engine/support/filewatch"
	"reclaim/engine/support/optional"
)

// A Lambda function in src/ imports lib/shared.py, which no template names. Only the build knows its sources, so Reclaim
// watches the whole folder of reclaim.yaml. But the build writes there too, for example dist/app.js. If that counted as
// an edit, "reclaim watch" would build forever. If no change during a build counted, watch would miss the user's save of
// shared.py during a slow sam build. So a change is ignored only in these cases:
//
//   - The file is hidden, a log, in node_modules or ignored by git, and is not a settings file.
//   - The file is a template, and a plan has read it since.
//   - The file has changed during the last two builds, and has the same content after both.
//   - The file has changed during the last five builds, and never between them, like a version.py with the current time.
//     It may still be the user's save, so watch names it; see RestlessFiles. All new files count as one.
//
// The builds of another Reclaim count too, or two watchers in one folder would start each other's builds forever.
// Start at NextEdit; build_log.go applies the rules.

// mostBuildsInARow is how often a file may change during a build, and start the next one.
const mostBuildsInARow = 5

// NextEdit calls next, a watcher's Next, until it reports changes that are not the output of a build.
func (sl *Selector) NextEdit(ctx context.Context, next func(context.Context) ([]string, error)) ([]string, error) {
	for {
		changed, err := next(ctx)
		if err != nil {
			return nil, err
		}
		edits, err := sl.editsAmong(ctx, changed)
		if err != nil || len(edits) > 0 {
			return edits, err
		}
	}
}

// editsAmong first waits for the end of any build in the folder, because only that tells what the build has written.
func (sl *Selector) editsAmong(ctx context.Context, changed []string) ([]string, error) {
	sl.AwaitBuild() // A UI keeps watching during its next plan.
	dir := sl.builds.currentFolder().path
	if dir == "" {
		return changed, nil
	}
	if !sl.builds.hasSeen(readMark(dir)) {
		var lock folderLock
		defer lock.release()
		if err := sl.lockFolder(ctx, &lock, dir); err != nil {
			return nil, err
		}
	}
	return sl.builds.editsAmong(ctx, changed, sl.ReadingOnlyWarns), nil
}

// RestlessFiles returns the files that have changed during the latest build, and that NextEdit will not report because
// they have changed during so many builds.
func (sl *Selector) RestlessFiles() []string { return sl.builds.restless() }

// readsBuildFolder tells the watcher about the folder in which builds run.
func (sr *sourceReporter) readsBuildFolder(ctx context.Context, file project.File) {
	if sr.Reading == nil {
		return
	}
	folder := readBuildFolder(ctx, filepath.Dir(filewatch.InRealFolder(file.Path)))
	sr.builds.setFolder(folder)
	sr.Reading(filewatch.Source{Path: folder.path, Skip: func(relative string, _ bool) bool { return folder.skips(relative) }})
	sr.noteSettings(file.Path)
}

// A buildFolder is the folder of reclaim.yaml at one moment.
type buildFolder struct {
	path    string          // without symbolic links, like the paths that a watcher reports
	ignored map[string]bool // what git ignores, relative to path
	mark    string          // see markFile, which may be below path
}

func readBuildFolder(ctx context.Context, path string) buildFolder {
	return buildFolder{path: path, ignored: project.IgnoredByGit(ctx, path), mark: markFile(path)}
}

// skips reports whether a relative path is no source of a build.
func (f buildFolder) skips(relative string) bool {
	for above := relative; above != "."; above = path.Dir(above) {
		if f.ignored[above] {
			return true
		}
	}
	isMark := filepath.Join(f.path, relative) == f.mark
	return isMark || skipsByName(relative)
}

// skipsByName is the part of skips that needs no git.
func skipsByName(relative string) bool {
	isLog := path.Ext(relative) == ".log" // Under "reclaim watch | tee watch.log", each build's report would start the next build.
	return isLog || (relative != "." && slices.ContainsFunc(strings.Split(relative, "/"), isHiddenOrInstalled))
}

func isHiddenOrInstalled(name string) bool {
	return strings.HasPrefix(name, ".") || name == "node_modules"
}

// excludes reports whether an absolute path is in the folder, and is no source.
func (f buildFolder) excludes(file string) bool {
	relative, err := filepath.Rel(f.path, file)
	return err == nil && filepath.IsLocal(relative) && f.skips(filepath.ToSlash(relative))
}

// stamps returns the stamp of each source in the folder. It is empty if the folder has no path.
func (f buildFolder) stamps() map[string]stamp {
	stamps := map[string]stamp{}
	optional.Step(filepath.WalkDir(f.path, func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil: // The watcher leaves out what cannot be read, too.
		case entry.IsDir() && (f.excludes(file) || IsNoSource(file)):
			return fs.SkipDir
		case !entry.IsDir() && !f.excludes(file):
			stamps[file] = stampOf(file)
		}
		return nil
	}))
	return stamps
}

// A stamp tells versions of a file apart. It is zero for a missing file.
type stamp struct{ size, modified int64 }

func stampOf(file string) stamp {
	info, err := os.Lstat(file)
	if err != nil {
		return stamp{}
	}
	return stamp{size: info.Size(), modified: info.ModTime().UnixNano()}
}
