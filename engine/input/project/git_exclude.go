package project

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/optional"
)

// patternEscapes makes a path stand for itself in a .gitignore pattern.
var patternEscapes = strings.NewReplacer(`\`, `\\`, "*", `\*`, "?", `\?`, "[", `\[`, " ", `\ `, "\n", "?")

// HideFromGit keeps "git add -A" from staging a file, and reports whether that was needed. It lists the file in the
// repository's info/exclude, so that no tracked file changes. It does nothing outside a repository, or
// if git already tracks or ignores the file.
func HideFromGit(ctx context.Context, file string) (hidden bool, _ error) {
	dir := resolved(filepath.Dir(fileutil.Absolute(file)))
	if _, err := exec.LookPath("git"); err != nil || workTree(dir) == "" {
		return false, nil
	}
	ctx, cancel := context.WithTimeout(ctx, GitTimeout)
	defer cancel()
	git := gitIn(ctx, dir)
	untracked, listErr := git("ls-files", "--others", "--exclude-standard", "--full-name", "-z", "--", filepath.Base(file))
	exclude, pathErr := git("rev-parse", "--git-path", "info/exclude")
	if err := cmp.Or(listErr, pathErr); err != nil {
		return false, fmt.Errorf("ask git: %w", err)
	}
	if untracked == "" {
		return false, nil
	}
	if !filepath.IsAbs(exclude) {
		exclude = filepath.Join(dir, exclude)
	}
	err := appendLine(exclude, "/"+patternEscapes.Replace(strings.TrimSuffix(untracked, "\x00")))
	return err == nil, err
}

func appendLine(file, line string) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
		return err
	}
	if old := optional.Value(os.ReadFile(file)); len(old) > 0 && !bytes.HasSuffix(old, []byte("\n")) {
		line = "\n" + line
	}
	f, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o666)
	if err != nil {
		return err
	}
	_, err = f.WriteString(line + "\n")
	return errors.Join(err, f.Close())
}
