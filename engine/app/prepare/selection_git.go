package prepare

import (
	"context"
	"path/filepath"

	"reclaim/engine/input/project"
)

// ShareGitAnswers returns a context in which the selected stacks share git's answers until stop is called. Git is then
// asked once about the folder of their app, instead of once about the files of each stack.
func (s *Selection) ShareGitAnswers(ctx context.Context) (_ context.Context, stop func()) {
	var folder string
	switch {
	case len(s.Members) < 2: // In a large repository, one stack's files are listed much sooner than the folder.
	case s.Members[0].Request.CDK != nil:
		folder = s.Members[0].Request.CDK.Assembly.Dir
	case s.Project.Path != "":
		folder = filepath.Dir(s.Project.Path)
	}
	return project.ShareGitAnswers(ctx, folder)
}
