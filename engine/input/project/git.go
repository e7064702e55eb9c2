package project

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"reclaim/engine/input/asset"
)

// GitTimeout keeps a huge or stuck repository from delaying a plan or a deploy.
const GitTimeout = 5 * time.Second

// Commit returns the git commit that is checked out around a template, or "" if git cannot tell.
// dirty is set if tracked files have changes, or the template itself was never added. Other new files, such as saved plans, do not count.
func Commit(ctx context.Context, template string) (commit string, dirty bool) {
	ctx, cancel := context.WithTimeout(ctx, GitTimeout)
	defer cancel()
	dir, name := inExistingFolder(template)
	clone, err := OpenClone(ctx, dir)
	if err != nil {
		return "", false
	}
	folder, _ := clone.PathOf(dir) // The clone is the one around dir.
	changed, statusErr := clone.git(ctx, "status", "--porcelain", "--untracked-files=no")
	_, notAdded, listErr := clone.List(ctx, []string{path.Join(folder, name)})
	if statusErr != nil || listErr != nil { // a commit without its mark would claim too much
		return "", false
	}
	return clone.Head, changed != "" || len(notAdded) > 0
}

// inExistingFolder splits a path at the deepest folder that exists. During a review, another stage's build may remove
// the folder of a built template.
func inExistingFolder(path string) (dir, rest string) {
	dir, rest = filepath.Dir(path), filepath.Base(path)
	for {
		if _, err := os.Stat(dir); err == nil || dir == filepath.Dir(dir) {
			return dir, rest
		}
		dir, rest = filepath.Dir(dir), filepath.Join(filepath.Base(dir), rest)
	}
}

// IgnoredByGit returns the files and folders in dir that git ignores, as relative paths with slashes. It does not list the
// contents of an ignored folder. The result is empty if git cannot tell.
func IgnoredByGit(ctx context.Context, dir string) map[string]bool {
	if workTree(dir) == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, GitTimeout)
	defer cancel()
	out, err := gitIn(ctx, dir)("ls-files", "--others", "--ignored", "--exclude-standard", "--directory", "-z")
	if err != nil {
		return nil
	}
	ignored := map[string]bool{}
	for name := range strings.SplitSeq(out, "\x00") {
		ignored[strings.TrimSuffix(name, "/")] = true
	}
	return ignored
}

// gitIn returns a function that runs git in a folder, and changes nothing there.
func gitIn(ctx context.Context, dir string) func(args ...string) (string, error) {
	return func(args ...string) (string, error) { return runGit(ctx, dir, "", args...) }
}

// runGit runs git with some input, unless the context already has its answer.
func runGit(ctx context.Context, dir, input string, args ...string) (string, error) {
	return askOnce(ctx, append([]string{dir, input}, args...), func() (string, error) { return execGit(ctx, dir, input, args) })
}

// execGit starts a git process. It forbids every protocol, because a partial clone would fetch what it lacks.
func execGit(ctx context.Context, dir, input string, args []string) (string, error) {
	options := []string{"-C", dir, "--no-optional-locks", "--literal-pathspecs", "-c", "core.fsmonitor=false"}
	cmd := exec.CommandContext(ctx, "git", append(options, args...)...)
	cmd.Env = append(os.Environ(), "GIT_NO_LAZY_FETCH=1", "GIT_ALLOW_PROTOCOL=")
	cmd.WaitDelay = time.Second // A filter that git has started may keep the output open.
	if input != "" {
		cmd.Stdin = strings.NewReader(input)
	}
	out, err := cmd.Output()
	exit, hasExited := errors.AsType[*exec.ExitError](err)
	switch {
	case err == nil:
		return strings.TrimSpace(string(out)), nil
	case ctx.Err() != nil:
		return "", fmt.Errorf("git %s took too long", args[0])
	case hasExited && len(exit.Stderr) > 0:
		reason, _, _ := strings.Cut(string(exit.Stderr), "\n")
		return "", fmt.Errorf("git %s: %s (%w)", args[0], reason, err)
	}
	return "", fmt.Errorf("git %s: %w", args[0], err)
}

// saysNo reports whether git has answered a question with no, as opposed to failing.
func saysNo(err error) bool {
	exit, hasExited := errors.AsType[*exec.ExitError](err)
	return hasExited && exit.ExitCode() == 1
}

// FilesSince lists the files of a folder that differ from an earlier commit. It is nil if git cannot tell,
// which includes a folder that ships files that git does not track: those may have changed too.
func FilesSince(ctx context.Context, folder, earlier string) (changes []asset.FileChange) {
	if !isCommitID(earlier) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, GitTimeout)
	defer cancel()
	git := gitIn(ctx, folder)
	if !shipsOnlyTrackedFiles(git, folder) {
		return nil
	}
	out, err := git("diff", "--name-status", "--no-renames", "--relative", "-z", earlier, "HEAD", "--", ".")
	if err != nil {
		return nil
	}
	fields := strings.Split(out, "\x00")
	for i := 0; i+1 < len(fields); i += 2 {
		changes = append(changes, asset.FileChange{Name: fields[i+1], Comes: fields[i] == "A", Goes: fields[i] == "D"})
	}
	return changes
}

// shipsOnlyTrackedFiles reports whether git has the content of every file that goes into a folder's archive. Git lacks
// the content of untracked and ignored files, of submodules, and of whatever a symbolic link points to.
func shipsOnlyTrackedFiles(git func(args ...string) (string, error), folder string) bool {
	staged, gitErr := git("ls-files", "--stage", "-z")
	shipped, listErr := asset.Files(folder)
	if gitErr != nil || listErr != nil {
		return false
	}
	tracked := map[string]bool{}
	for line := range strings.SplitSeq(staged, "\x00") { // MODE OBJECT STAGE<tab>NAME
		details, name, _ := strings.Cut(line, "\t")
		tracked[name] = strings.HasPrefix(details, regularFileMode)
	}
	return !slices.ContainsFunc(shipped, func(name string) bool { return !tracked[name] })
}

// regularFileMode starts git's modes 100644 and 100755.
const regularFileMode = "100"

// isCommitID keeps what a store has from being taken for an option of git.
func isCommitID(text string) bool { return text != "" && strings.Trim(text, "0123456789abcdef") == "" }

// workTree returns the top of the git work tree around a folder, or "". It does not start git.
func workTree(dir string) string {
	for {
		if _, err := os.Stat(filepath.Join(dir, ".git")); err == nil {
			return dir
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			return ""
		}
		dir = parent
	}
}
