package prepare

import (
	"cmp"
	"context"
	"crypto/sha256"
	"io"
	"maps"
	"os"
	"sync"

	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/filewatch"
	"reclaim/engine/support/lists"
)

// A buildLog remembers what the builds of this process have changed; see build_sources.go. The builds of one plan count
// as one.
type buildLog struct {
	mu sync.Mutex
	// folder has no path unless somebody watches, and the latest plan has a build.
	folder    buildFolder
	settings  map[string]bool  // files that count even if they are hidden or ignored by git
	templates map[string]stamp // each planned template, as the latest plan has read it

	writes   map[string]write // the files that changed during the latest build
	newFiles int              // how many builds in a row have created a file
	mark     string           // the folder's mark after the latest build
	sources  map[string]stamp // the folder's sources after the latest build
	latest   *buildOutput     // nil unless the latest build has succeeded
}

// A write is the change of a file during a build, by that build or by the user.
type write struct {
	left    stamp // the file when the build ended
	content [sha256.Size]byte
	// isRepeated is set if the file also changed during the previous build, and not between the two. isSame is set if
	// the content is the same as after that build.
	isRepeated, isSame bool
	inARow             int // how many builds in a row have changed the content
}

func newBuildLog() *buildLog {
	return &buildLog{settings: map[string]bool{}, templates: map[string]stamp{}}
}

func (l *buildLog) setFolder(folder buildFolder) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.folder = folder
}

func (l *buildLog) currentFolder() buildFolder {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.folder
}

// covers reports whether the watch of the build's folder decides about a path.
func (l *buildLog) covers(file string) bool {
	folder := l.currentFolder().path
	return folder != "" && fileutil.IsInside(folder, filewatch.InRealFolder(file))
}

func (l *buildLog) addSettings(file string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.settings[filewatch.InRealFolder(file)] = true
}

// addTemplate notes that a plan is about to read a template, so that the template's changes until now are no edits.
func (l *buildLog) addTemplate(file string) {
	file = filewatch.InRealFolder(file)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.templates[file] = stampOf(file)
}

// observe runs the builds of a plan between two new marks, and notes which sources change meanwhile.
func (l *buildLog) observe(ctx context.Context, dir string, output *buildOutput, run func() error) error {
	folder := l.currentFolder()
	before := folder.stamps()
	continued := l.unsavedWrites(dir)
	output.began = cmp.Or(output.began, renewMark(dir))
	err := run()
	output.ended = renewMark(dir)
	if folder.path == "" || ctx.Err() != nil {
		return err
	}
	folder = readBuildFolder(ctx, folder.path) // Git lists ignored output only once it exists.
	after := folder.stamps()
	maps.DeleteFunc(before, func(file string, _ stamp) bool { return folder.excludes(file) })

	l.mu.Lock()
	defer l.mu.Unlock()
	l.addWrites(continued, before, after, err != nil)
	l.mark = output.ended.id
	l.sources = after
	if err == nil {
		l.latest = output
	}
	return err
}

// unsavedWrites returns the writes of the latest build whose files have not changed since, except in another Reclaim's build.
func (l *buildLog) unsavedWrites(dir string) map[string]write {
	mark := readMark(dir)
	l.mu.Lock()
	defer l.mu.Unlock()
	unsaved := maps.Clone(l.writes)
	maps.DeleteFunc(unsaved, func(file string, w write) bool { return stampOf(file) != w.left && !l.isFromOtherBuild(file, mark) })
	return unsaved
}

// isFromOtherBuild reports whether a file's last change may be from a build of another Reclaim.
func (l *buildLog) isFromOtherBuild(file string, mark buildMark) bool {
	return mark.id != l.mark && changeTime(file) <= mark.at
}

// addWrites replaces the writes with those of a build that has just ended. A failed build stops before it has written
// all its usual files, so the earlier writes stay.
func (l *buildLog) addWrites(continued map[string]write, before, after map[string]stamp, hasFailed bool) {
	newFiles := l.newFiles
	l.writes = map[string]write{}
	l.newFiles = 0
	if hasFailed {
		maps.Copy(l.writes, continued)
		l.newFiles = newFiles
	}
	for _, file := range lists.Unique(append(lists.SortedKeys(before), lists.SortedKeys(after)...)) {
		if before[file] == after[file] || IsNoSource(file) {
			continue
		}
		previous, isRepeated := continued[file]
		w := write{left: after[file], content: contentOf(file), isRepeated: isRepeated, inARow: previous.inARow + 1}
		w.isSame = isRepeated && w.content == previous.content
		switch {
		case w.isSame && before[file] == previous.left:
			w.inARow = 0
		case before[file] == stamp{}: // A bundler may give its output a new name each time.
			l.newFiles = newFiles + 1
			w.inARow = l.newFiles
		}
		l.writes[file] = w
	}
}

// contentOf hashes as much of a file as can be read.
func contentOf(file string) (sum [sha256.Size]byte) {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() { // Opening a pipe would block.
		return sum
	}
	f, err := os.Open(file)
	if err != nil {
		return sum
	}
	defer f.Close()
	hash := sha256.New()
	if _, err := io.Copy(hash, f); err != nil {
		return sum
	}
	return [sha256.Size]byte(hash.Sum(nil))
}

// latestIfUnedited returns the output of the latest build, unless a source other than the settings was saved since.
func (l *buildLog) latestIfUnedited() *buildOutput {
	now := l.currentFolder().stamps()
	l.mu.Lock()
	defer l.mu.Unlock()
	for file := range l.settings {
		delete(now, file)
		delete(l.sources, file)
	}
	if !maps.Equal(now, l.sources) {
		return nil
	}
	return l.latest
}

// hasSeen reports whether the folder's latest build is this process's.
func (l *buildLog) hasSeen(mark buildMark) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return mark.id == l.mark
}

// editsAmong drops the output of builds from some changed files. onlyWarns is set if no deploy depends on the result.
func (l *buildLog) editsAmong(ctx context.Context, changed []string, onlyWarns bool) []string {
	folder := readBuildFolder(ctx, l.currentFolder().path)
	mark := readMark(folder.path)
	l.mu.Lock()
	defer l.mu.Unlock()
	return lists.Filter(changed, func(file string) bool {
		now := stampOf(file)
		planned, isTemplate := l.templates[file]
		isExcluded := folder.excludes(file) && !l.settings[file]
		if isExcluded || (isTemplate && planned == now) {
			return false
		}
		w, wasWritten := l.writes[file]
		isPresumedOutput := w.inARow >= mostBuildsInARow || (onlyWarns && w.isRepeated)
		switch {
		case wasWritten && now == w.left:
			return !w.isSame && !isPresumedOutput
		case !l.isFromOtherBuild(file, mark):
			return true
		case !wasWritten:
			return l.newFiles < mostBuildsInARow || l.sources[file] != stamp{}
		}
		isRewritten := w.isSame && contentOf(file) == w.content
		return !isRewritten && !isPresumedOutput
	})
}

// restless returns the files that the latest build has changed, and that start no further build.
func (l *buildLog) restless() []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.folder.path == "" {
		return nil
	}
	return lists.Filter(lists.SortedKeys(l.writes), func(file string) bool {
		_, isTemplate := l.templates[file]
		return l.writes[file].inARow >= mostBuildsInARow && !isTemplate
	})
}
