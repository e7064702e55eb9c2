package project

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
)

// This file compares the files of a git work tree with its commits. It only runs git's plumbing, which writes nothing,
// not even the index. history.go has the questions about earlier commits.

// ErrNoGit means that a folder is in no git work tree, or in one without any commit.
var ErrNoGit = errors.New("no git commit")

// A Clone is a git work tree, with the commit that was checked out when it was opened. Paths are relative to Top, with
// slashes. The blob ID of a missing file is "".
type Clone struct {
	Top       string
	Head      string
	IsShallow bool
}

// WorkTreeOf returns the top of the git work tree around a folder or, without one, the project's Root. It does not
// start git.
func WorkTreeOf(dir string) string {
	dir = resolved(dir)
	if top := workTree(dir); top != "" {
		return top
	}
	return resolved(RootAround(dir))
}

// RootAround is Root, but returns dir itself instead of a working folder that does not contain dir.
func RootAround(dir string) string {
	if root := Root(dir); fileutil.IsInside(resolved(root), resolved(dir)) {
		return root
	}
	return dir
}

// OpenClone opens the git work tree around a folder.
func OpenClone(ctx context.Context, dir string) (*Clone, error) {
	c := &Clone{Top: workTree(resolved(dir))}
	if c.Top == "" {
		return nil, ErrNoGit
	}
	out, err := c.git(ctx, "rev-parse", "--is-shallow-repository", "--verify", "--quiet", "HEAD")
	if saysNo(err) {
		return nil, ErrNoGit
	}
	if err != nil {
		return nil, err
	}
	shallow, head, _ := strings.Cut(out, "\n")
	c.Head = head
	c.IsShallow = shallow == "true"
	return c, nil
}

func (c *Clone) git(ctx context.Context, args ...string) (string, error) {
	return runGit(ctx, c.Top, "", args...)
}

// PathOf returns the path of a file or folder in the work tree. ok is false if it is outside.
func (c *Clone) PathOf(file string) (path string, ok bool) {
	relative, err := filepath.Rel(c.Top, resolved(file))
	return filepath.ToSlash(relative), err == nil && filepath.IsLocal(relative)
}

// A Revision is a commit with its tree and its committer's time.
type Revision struct {
	ID, Tree string
	Time     time.Time
}

// revisions lists the commits that git rev-list selects, the newest first.
func (c *Clone) revisions(ctx context.Context, args ...string) (all []Revision, _ error) {
	out, err := c.git(ctx, slices.Concat([]string{"rev-list", "--format=%H %T %ct"}, args, []string{"--"})...)
	if err != nil {
		return nil, err
	}
	for line := range strings.Lines(out) {
		if strings.HasPrefix(line, "commit ") {
			continue
		}
		var r Revision
		var seconds int64
		if _, err := fmt.Sscan(line, &r.ID, &r.Tree, &seconds); err != nil {
			return nil, fmt.Errorf("git rev-list: %w", err)
		}
		r.Time = time.Unix(seconds, 0).UTC()
		all = append(all, r)
	}
	return all, nil
}

// Revision describes a commit that the clone has.
func (c *Clone) Revision(ctx context.Context, commit string) (Revision, error) {
	found, err := c.revisions(ctx, "--max-count=1", commit)
	if len(found) == 0 {
		return Revision{}, err
	}
	return found[0], nil
}

// MergeBase returns the newest commit that Head shares with origin's default branch, or else Head. Many clones do not
// know which branch that is, so the usual names stand in for it.
func (c *Clone) MergeBase(ctx context.Context) (string, error) {
	const origin = "refs/remotes/origin/"
	branch, err := c.git(ctx, "for-each-ref", "--count=1", "--format=%(objectname)", origin+"HEAD", origin+"main", origin+"master")
	if err != nil || branch == "" || branch == c.Head {
		return c.Head, err
	}
	base, err := c.git(ctx, "merge-base", c.Head, branch)
	if saysNo(err) {
		return c.Head, nil
	}
	return base, err
}

// List returns the files at or below some paths. It leaves out the files that git ignores.
func (c *Clone) List(ctx context.Context, paths []string) (tracked, untracked []string, _ error) {
	out, err := c.gitAt(ctx, c.widened(ctx, paths), "ls-files", "-z", "-t", "--cached", "--others", "--exclude-standard")
	for entry := range strings.SplitSeq(out, "\x00") {
		switch tag, name, found := strings.Cut(entry, " "); {
		case !found || !isAtOrBelowAny(paths, name):
		case tag == "?":
			untracked = append(untracked, name)
		default:
			tracked = append(tracked, name)
		}
	}
	return tracked, untracked, err
}

// gitAt runs a git command for some paths. Without any, git would take all paths, so it does not run.
func (c *Clone) gitAt(ctx context.Context, paths []string, args ...string) (string, error) {
	if len(paths) == 0 {
		return "", nil
	}
	return c.git(ctx, slices.Concat(args, []string{"--"}, paths)...)
}

// A BlobChange says that the file at Path has had the blob Old, and has the blob New.
type BlobChange struct{ Path, Old, New string }

// Committed returns the files at or below some paths that differ between an earlier commit and Head.
func (c *Clone) Committed(ctx context.Context, earlier string, paths []string) ([]BlobChange, error) {
	return c.between(ctx, earlier, c.Head, paths)
}

// between returns the files at or below some paths that differ between two commits.
func (c *Clone) between(ctx context.Context, earlier, later string, paths []string) ([]BlobChange, error) {
	if earlier == later {
		return nil, nil
	}
	out, err := c.gitAt(ctx, c.widened(ctx, paths), "diff-tree", "-r", "-z", earlier, later)
	return changesAt(paths, parseRawDiff(out)), err
}

// changesAt returns the changes of the files at or below some paths.
func changesAt(paths []string, changes []BlobChange) []BlobChange {
	return lists.Filter(changes, func(change BlobChange) bool { return isAtOrBelowAny(paths, change.Path) })
}

// Edits returns the tracked files at or below some paths that differ from Head. nil means all paths.
func (c *Clone) Edits(ctx context.Context, paths []string) ([]BlobChange, error) {
	paths = orEverything(paths)
	out, err := c.gitAt(ctx, c.widened(ctx, paths), "diff-index", "-z", "--ignore-submodules", c.Head)
	if err != nil {
		return nil, err
	}
	edits, err := c.WithNewBlobs(ctx, parseRawDiff(out)) // Git lists a file that was only touched, too.
	return changesAt(paths, edits), err
}

func orEverything(paths []string) []string { return lists.Or(paths, []string{"."}) }

// WithNewBlobs sets New to the blob ID that each file has in the work tree, and keeps the files that have changed.
func (c *Clone) WithNewBlobs(ctx context.Context, files []BlobChange) (changes []BlobChange, _ error) {
	blobs, err := c.Blobs(ctx, lists.Map(files, func(c BlobChange) string { return c.Path }))
	for _, change := range files {
		id, isFile := blobs[change.Path]
		change.New = id
		if isFile && change.New != change.Old {
			changes = append(changes, change)
		}
	}
	return changes, err
}

// IsAtOrBelow compares two paths of a work tree.
func IsAtOrBelow(folder, path string) bool {
	rest, found := strings.CutPrefix(path, folder)
	return folder == "." || (found && (rest == "" || rest[0] == '/'))
}

func isAtOrBelowAny(folders []string, path string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool { return IsAtOrBelow(folder, path) })
}

// parseRawDiff reads git's raw format with -z. An entry has a colon, a mode and a blob ID for each parent, then the
// mode and blob ID of the result, and a status. Old is that of the first parent.
func parseRawDiff(out string) (changes []BlobChange) {
	parts := strings.Split(out, "\x00")
	for i := 0; i+1 < len(parts); i++ {
		entry := strings.TrimSpace(parts[i])
		if !strings.HasPrefix(entry, ":") {
			continue
		}
		fields := strings.Fields(entry)
		ids := fields[len(fields)/2 : len(fields)-1]
		i++
		changes = append(changes, BlobChange{Path: parts[i], Old: blobID(ids[0]), New: blobID(ids[len(ids)-1])})
	}
	return changes
}

// blobID turns the zeros that git prints for a missing file into "".
func blobID(printed string) string {
	if strings.Trim(printed, "0") == "" {
		return ""
	}
	return printed
}

// Blobs returns the blob IDs that some files would get if they were added now. The result lacks whatever exists and is
// no regular file, such as a symbolic link.
func (c *Clone) Blobs(ctx context.Context, paths []string) (map[string]string, error) {
	blobs := map[string]string{}
	var files []string
	var input strings.Builder
	for _, path := range paths {
		switch info, err := os.Lstat(filepath.Join(c.Top, path)); {
		case err != nil:
			blobs[path] = ""
		case info.Mode().IsRegular():
			files = append(files, path)
			input.WriteString(quoteForGit(path) + "\n")
		}
	}
	if len(files) == 0 {
		return blobs, nil
	}
	out, err := runGit(ctx, c.Top, input.String(), "hash-object", "--stdin-paths")
	ids := strings.Fields(out)
	for i := range min(len(ids), len(files)) {
		blobs[files[i]] = ids[i]
	}
	return blobs, err
}

// quoteForGit quotes a path that git could not read from a line as it is.
func quoteForGit(path string) string {
	if strings.ContainsAny(path, "\"\r\n") {
		return strconv.Quote(path)
	}
	return path
}
