package tui

import (
	"cmp"
	"errors"
	"os"
	"os/exec"
	"path/filepath"

	tea "charm.land/bubbletea/v2"
)

// edit gives the terminal to the user's editor. The setting goes through a shell, as git's does; the paths never do.
func (m *model) edit(cleanUp func() error, paths ...string) {
	if why := m.whyNoPause(); why != "" {
		m.tell("%s", why)
		return
	}
	editor := cmp.Or(os.Getenv("VISUAL"), os.Getenv("EDITOR"), "vi")
	cmd := exec.Command("sh", append([]string{"-c", editor + ` "$@"`, "sh"}, paths...)...)
	m.do(tea.ExecProcess(cmd, func(err error) tea.Msg {
		err = errors.Join(err, cleanUp())
		return step(func() {
			if err != nil {
				m.tell("%s failed: %v. Set EDITOR to your editor.", editor, err)
			}
		})
	}))
}

func (m *model) editFile(path string) { m.edit(func() error { return nil }, path) }

// editVersions opens two texts as temporary files.
func (m *model) editVersions(now, next string) {
	m.do(func() tea.Msg {
		dir, err := os.MkdirTemp("", "reclaim-diff-")
		left, right := filepath.Join(dir, "now"), filepath.Join(dir, "new")
		remove := func() error { return os.RemoveAll(dir) }
		if err == nil {
			err = errors.Join(os.WriteFile(left, []byte(now), 0o400), os.WriteFile(right, []byte(next), 0o400))
		}
		if err != nil {
			err = errors.Join(err, remove())
			return step(func() { m.tell("Cannot write the two versions: %v", err) })
		}
		return step(func() { m.edit(remove, left, right) })
	})
}
