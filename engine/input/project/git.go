package project

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// gitTimeout keeps a huge or stuck repository from delaying a deploy for a mere label.
const gitTimeout = 5 * time.Second

// Commit returns the git commit that is checked out around a template, or "" if git cannot tell.
// dirty is set if tracked files have changes, or the template itself was never added. Other new files, such as saved plans, do not count.
func Commit(ctx context.Context, template string) (commit string, dirty bool) {
	dir := filepath.Dir(template)
	if workTree(dir) == "" {
		return "", false
	}
	ctx, cancel := context.WithTimeout(ctx, gitTimeout)
	defer cancel()
	git := func(args ...string) (string, error) {
		options := []string{"-C", dir, "--no-optional-locks", "--literal-pathspecs", "-c", "core.fsmonitor=false"}
		out, err := exec.CommandContext(ctx, "git", append(options, args...)...).Output()
		return strings.TrimSpace(string(out)), err
	}
	commit, err := git("rev-parse", "--verify", "HEAD")
	if err != nil {
		return "", false
	}
	changed, statusErr := git("status", "--porcelain", "--untracked-files=no")
	notAdded, listErr := git("ls-files", "--others", "--exclude-standard", "--", filepath.Base(template))
	if statusErr != nil || listErr != nil { // a commit without its mark would claim too much
		return "", false
	}
	return commit, changed != "" || notAdded != ""
}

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
