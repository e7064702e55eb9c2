package workspace

import (
	"errors"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/words"
)

// projectFiles are the reclaim.yaml files that the current command has loaded. Each is read once, so all parts of a
// command see the same settings.
type projectFiles struct {
	mu     sync.Mutex
	inUse  *loadedFile            // nil until first used
	unread []project.Unread       // loaded together with inUse
	others map[string]*loadedFile // by path; see OtherProject
}

type loadedFile struct {
	project.File
	err error
}

// Project returns the reclaim.yaml that is nearest to the current folder. It loads the file on first use, and returns
// the same result until ReloadProject is called. Callers share the result's maps and lists, and must not change them.
//
// Code that has a Stack or a selection uses the Project field of that value instead.
func (ws *Workspace) Project() (project.File, error) {
	files := &ws.projects
	files.mu.Lock()
	defer files.mu.Unlock()
	if files.inUse == nil {
		files.inUse, files.unread = ws.findProject()
	}
	return files.inUse.File, files.inUse.err
}

// UnreadSettings returns the settings that the search for Project has passed over.
func (ws *Workspace) UnreadSettings() []project.Unread {
	files := &ws.projects
	files.mu.Lock()
	defer files.mu.Unlock()
	if files.inUse == nil {
		files.inUse, files.unread = ws.findProject()
	}
	return files.unread
}

func (ws *Workspace) findProject() (*loadedFile, []project.Unread) {
	wd, err := ws.Getwd()
	if err != nil {
		return &loadedFile{err: err}, nil
	}
	file, err := project.Find(wd)
	return &loadedFile{file, err}, project.FindUnread(wd, file)
}

// ProjectForRemoval is like Project, for a destroy or a repair, which work from the store and need no template. If
// reclaim.yaml has errors, ProjectForRemoval normally warns and returns an empty file. It fails instead if the file may
// have a guard against the removal (unless --ignore-protection is passed), or may choose the credentials (unless
// --profile or --role-arn is passed).
func (ws *Workspace) ProjectForRemoval() (project.File, error) {
	file, err := ws.Project()
	if err == nil {
		return file, nil
	}
	maySkipGuard := file.MayForbidRemoval() && !ws.Asked.IgnoreProtection
	mayUseOtherCredentials := file.MayChooseCredentials() && ws.Role == "" && ws.Profile == ""
	if maySkipGuard {
		return file, err
	}
	if mayUseOtherCredentials {
		return file, withFurtherProblem(err, words.ProjectMayChooseCredentials.With(project.FileName))
	}
	firstProblem, _, _ := strings.Cut(err.Error(), "\n")
	ws.TellOnce(words.ProjectSkipped.With(project.FileName, firstProblem))
	return project.File{}, nil
}

// withFurtherProblem adds a message to the error from loading a file. If the error is a list of problems, the UIs print
// only the list's entries. The message then becomes the last entry, with the file, line and column of the first.
func withFurtherProblem(err error, m words.Message) error {
	problems, _ := errors.AsType[template.Problems](err)
	if len(problems) == 0 {
		return errors.Join(err, m)
	}
	first := problems[0]
	further := template.Problem{File: first.File, Line: first.Line, Col: first.Col, Code: m.Code, Text: m.String()}
	return append(slices.Clip(problems), further)
}

// OtherProject returns the reclaim.yaml that is nearest to a folder, unless that is the file in use.
// It returns the zero File if there is no such other file.
func (ws *Workspace) OtherProject(dir string, inUse project.File) (project.File, error) {
	path, err := project.Nearest(dir)
	if path == "" || path == inUse.Path {
		return project.File{}, err
	}
	files := &ws.projects
	files.mu.Lock()
	defer files.mu.Unlock()
	if files.others == nil {
		files.others = map[string]*loadedFile{}
	}
	if files.others[path] == nil {
		file, err := project.Load(path)
		files.others[path] = &loadedFile{file, err}
	}
	return files.others[path].File, files.others[path].err
}

// ReloadProject makes the next use of reclaim.yaml read the file again. A process that outlives one command, such as
// a UI, calls it before each action, because the user may have edited the file.
func (ws *Workspace) ReloadProject() {
	files := &ws.projects
	files.mu.Lock()
	defer files.mu.Unlock()
	files.inUse = nil
	files.others = nil
}
