package testtool

import (
	"errors"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"
)

// Git runs git in a folder, and returns its output without the surrounding white space. Git gets none of the
// contributor's settings. The author and the date are fixed, so the same history always has the same commit IDs.
func Git(t testing.TB, dir string, args ...string) string {
	t.Helper()
	return GitAt(t, time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC), dir, args...)
}

// GitAt is Git with another date, for a history that follows a simulated clock.
func GitAt(t testing.TB, now time.Time, dir string, args ...string) string {
	t.Helper()
	date := now.Format(time.RFC3339)
	var stderr strings.Builder
	cmd := exec.Command(Need(t, "git"), args...)
	cmd.Dir = dir
	cmd.Stderr = &stderr
	cmd.Env = []string{
		"PATH=" + os.Getenv("PATH"), "GIT_CONFIG_GLOBAL=" + os.DevNull, "GIT_CONFIG_NOSYSTEM=1",
		"GIT_AUTHOR_NAME=dev", "GIT_AUTHOR_EMAIL=dev@example.com", "GIT_AUTHOR_DATE=" + date,
		"GIT_COMMITTER_NAME=dev", "GIT_COMMITTER_EMAIL=dev@example.com", "GIT_COMMITTER_DATE=" + date,
	}
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("git %s: %v\n%s%s", strings.Join(args, " "), err, out, &stderr)
	}
	return strings.TrimSpace(string(out))
}

// isolateGit hides the contributor's repository and configuration from any git that inherits this process's environment.
// For example, a hook or `git rebase --exec` can set GIT_DIR, which would override the repository of a test.
func isolateGit() error {
	var err error
	for _, setting := range os.Environ() {
		name, _, _ := strings.Cut(setting, "=")
		if strings.HasPrefix(name, "GIT_") {
			err = errors.Join(err, os.Unsetenv(name))
		}
	}
	return errors.Join(err, os.Setenv("GIT_CONFIG_GLOBAL", os.DevNull), os.Setenv("GIT_CONFIG_NOSYSTEM", "1"))
}
