package prepare

import (
	"context"
	"crypto/rand"
	"errors"
	"os"
	"path/filepath"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/filewatch"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// Two terminals deploy dev and prod from one folder, and both builds write .aws-sam/build. If the build of dev ran while
// prod is planned or uploaded, prod would get the code of dev, or half an archive. So a plan locks the folder of
// reclaim.yaml while it builds, plans and packs its code. A question, a review and a run hold no lock. A plan that
// follows a question therefore checks the folder's mark before it reuses its build.
//
// The lock is on the folder itself, and the mark is in the user's cache, because the Serverless Framework would put any
// new file of the folder into its archives.

const (
	lockPoll  = 50 * time.Millisecond
	quietWait = 2 * time.Second // before the user is told about the wait
)

// A folderLock is zero until it is taken.
type folderLock struct{ folder *os.File }

// lockFolder waits for a folder's lock, unless lock is taken already. It goes on without the lock where a folder cannot
// be locked, as on some network file systems.
func (sl *Selector) lockFolder(ctx context.Context, lock *folderLock, dir string) error {
	if lock.folder != nil {
		return nil
	}
	lock.folder = optional.Value(os.Open(dir))
	if lock.folder == nil {
		return nil
	}
	try := func() error { return unix.Flock(int(lock.folder.Fd()), unix.LOCK_EX|unix.LOCK_NB) }
	return awaitLock(ctx, try, func() { sl.Tell(words.BuildWaiting.With(dir)) })
}

// awaitLock repeats try for as long as somebody else has the lock. It calls isSlow once if that takes a while.
func awaitLock(ctx context.Context, try func() error, isSlow func()) error {
	patience := time.After(quietWait)
	for errors.Is(try(), unix.EWOULDBLOCK) {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-patience:
			isSlow()
		case <-time.After(lockPoll):
		}
	}
	return nil
}

func (l *folderLock) release() {
	if l.folder != nil {
		l.folder.Close()
	}
}

// A buildMark identifies the latest build in a folder, whichever Reclaim ran it. It is zero if the cache has none.
type buildMark struct {
	id string
	at int64 // by the file system's clock; see changeTime
}

// markFile returns the path of a folder's mark, or "" if the user has no cache folder.
func markFile(dir string) string {
	cache, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	name := fileutil.Digest([]byte(optional.Value(filepath.EvalSymlinks(dir))))
	return filewatch.InRealFolder(filepath.Join(cache, "reclaim", "builds", name))
}

func readMark(dir string) buildMark {
	file := markFile(dir)
	return buildMark{id: string(optional.Value(os.ReadFile(file))), at: changeTime(file)}
}

// renewMark gives a folder a new mark. The result is zero if the cache cannot be written, and no build is then reused.
func renewMark(dir string) buildMark {
	file := markFile(dir)
	mark := buildMark{id: rand.Text()}
	if file == "" || os.MkdirAll(filepath.Dir(file), 0o700) != nil || os.WriteFile(file, []byte(mark.id), 0o600) != nil {
		return buildMark{}
	}
	mark.at = changeTime(file)
	return mark
}

// changeTime returns when a file was last written or moved, in nanoseconds, or 0 if the file is missing. Unlike the time
// of modification, "cp -p" and a build's cache cannot set it back.
func changeTime(file string) int64 {
	var stat unix.Stat_t
	if unix.Stat(file, &stat) != nil {
		return 0
	}
	return stat.Ctim.Nano()
}

// A buildOutput is what the builds of one command have left in their folder. A further build makes a new buildOutput.
type buildOutput struct {
	builds       []build
	began, ended buildMark
	templates    sync.Map // the path of each planned template → its stamp
}

// isIntact reports whether nothing has overwritten the output since. o may be nil.
func (o *buildOutput) isIntact(dir string) bool {
	if o == nil || o.ended.id == "" || readMark(dir).id != o.ended.id {
		return false
	}
	for file, planned := range o.templates.Range { // A sam build by hand leaves no mark.
		if stampOf(file.(string)) != planned {
			return false
		}
	}
	return true
}

// wrote reports whether a file has been written since the builds began. o may be nil.
func (o *buildOutput) wrote(file string) bool {
	return o != nil && o.began.id != "" && changeTime(file) >= o.began.at
}
