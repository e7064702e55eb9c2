package tui

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
)

func (m *model) editor() string { return cmp.Or(m.app.Getenv("VISUAL"), m.app.Getenv("EDITOR"), "vi") }

// atLine returns the arguments that open a file at a line. An unknown editor might take the line for another file, so it gets none.
func atLine(editor, path string, line int) []string {
	if line <= 0 {
		return []string{path}
	}
	program, _, _ := strings.Cut(editor, " ")
	switch filepath.Base(program) {
	case "vi", "vim", "nvim", "gvim", "nano", "pico", "emacs", "emacsclient", "micro", "kak", "joe", "mg", "gedit", "editor":
		return []string{fmt.Sprint("+", line), path}
	case "code", "code-insiders", "codium", "cursor":
		return []string{"--goto", fmt.Sprint(path, ":", line)}
	case "hx", "subl", "zed":
		return []string{fmt.Sprint(path, ":", line)}
	}
	return []string{path}
}

// edit gives the terminal to the user's editor. The setting goes through a shell, as git's does; the arguments never do.
// prepare runs in the background. The temporary folder that it may return is removed afterwards.
func (m *model) edit(prepare func() (args []string, temporary string, err error)) {
	if why := m.whyNoPause(); why != "" {
		m.tell(why)
		return
	}
	m.do(func() tea.Msg {
		args, temporary, err := prepare()
		done := func(err error) tea.Msg {
			err = errors.Join(err, os.RemoveAll(temporary))
			if err == nil {
				return nil
			}
			return step(func() {
				m.tell(fmt.Sprintf("Cannot edit with %s: %v. Set EDITOR to choose another editor.", m.editor(), err))
			})
		}
		if err != nil {
			return done(err)
		}
		return m.exec(exec.Command("sh", append([]string{"-c", m.editor() + ` "$@"`, "sh"}, args...)...), done)()
	})
}

// editTemplate opens a template at a line, or if that is 0 where it declares a resource now. For a built template it
// opens the source instead, because the next build would erase the edit. env is the samconfig environment, or "".
func (m *model) editTemplate(path, env string, line int, id string) {
	if !filepath.IsAbs(path) {
		path = filepath.Join(m.folder, path)
	}
	m.edit(func() ([]string, string, error) {
		file, _ := m.app.Project() // a broken reclaim.yaml only lacks its build command
		if source := file.SourceOf(path, env); source != "" {
			path = source
			line = 0
		}
		t, _ := template.ParseFile(path) // a broken template must open too
		switch {
		case t == nil:
		case t.Package() != nil && project.IsSource(t.Package().Config()):
			path = t.Package().Config()
			line = 0
		case line == 0:
			line = t.LineOfOrigin(id)
		}
		return atLine(m.editor(), path, line), "", nil
	})
}

// resourceOf returns the logical ID of the resource that has a problem, or "".
func resourceOf(problem template.Problem) string {
	path, isResource := strings.CutPrefix(problem.Where, "Resources.")
	if !isResource {
		return ""
	}
	id, _, _ := strings.Cut(path, ".")
	return id
}

// editVersions opens two texts as temporary files.
func (m *model) editVersions(now, next string) {
	m.edit(func() ([]string, string, error) {
		dir, err := os.MkdirTemp("", "reclaim-diff-")
		if err != nil {
			return nil, "", err
		}
		left := filepath.Join(dir, "now")
		right := filepath.Join(dir, "new")
		return []string{left, right}, dir, errors.Join(os.WriteFile(left, []byte(now), 0o400), os.WriteFile(right, []byte(next), 0o400))
	})
}
