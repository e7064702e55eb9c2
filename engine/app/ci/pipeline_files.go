package ci

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"reclaim/engine/pipeline"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// ciFiles matches the files from which GitHub and GitLab usually read jobs.
const ciFiles = "{*.gitlab-ci,{.github,.gitlab,.gitlab-ci,.ci,ci}/**/*}.{yml,yaml}"

// maxPipelineFileSize is the size of the largest workflow or setup template that init reads.
const maxPipelineFileSize = 64 << 20

// eachFile visits the repository's files that match a pattern.
func (in *initializer) eachFile(pattern string, visit func(name string, text []byte) error) error {
	return doublestar.GlobWalk(in.root.FS(), pattern, func(name string, _ fs.DirEntry) error {
		text, err := fileutil.ReadInRoot(in.root, name, maxPipelineFileSize)
		if err != nil {
			return err
		}
		return visit(name, text)
	}, doublestar.WithFilesOnly(), doublestar.WithNoFollow())
}

// readSetups reads the setup templates of all environments.
func (in *initializer) readSetups() error {
	return in.eachFile(pipeline.SetupPattern, func(name string, text []byte) error {
		setup, err := pipeline.ParseSetup(text)
		if err == nil {
			err = setup.Check()
		}
		switch {
		case err != nil:
			return words.InitBadSetup.With(name, err)
		case setup.SetupPath() != name:
			return words.InitBadSetup.With(name, words.SetupMisplaced.With(setup.SetupPath()))
		case setup.System == in.request.System && setup.Environment == in.request.Environment:
			in.former = setup
		default:
			in.others = append(in.others, setup)
		}
		return nil
	})
}

// refuseOtherPipeline fails if a CI file that init did not write installs Reclaim. Once the environment exists,
// such a file is the team's own addition, and must not stop the regeneration of the roles.
func (in *initializer) refuseOtherPipeline() error {
	if in.former.Exists() {
		return nil
	}
	return in.eachFile(ciFiles, func(name string, text []byte) error {
		isGenerated := in.spec.HasWorkflow(name) ||
			slices.ContainsFunc(in.others, func(other pipeline.Setup) bool { return other.HasWorkflow(name) })
		if !isGenerated && strings.Contains(string(text), "RECLAIM_URL") {
			return words.InitOtherPipeline.With(name)
		}
		return nil
	})
}

// addFile adds a file to the result, without writing it. Another version in the repository is kept, unless
// its text is a replaceable one.
func (in *initializer) addFile(file pipeline.File, replaceable ...string) (status pipeline.FileStatus, existing []byte, err error) {
	existing, err = fileutil.ReadInRoot(in.root, file.Path, maxPipelineFileSize)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		file.Status = pipeline.Created
	case err != nil:
		return "", nil, fmt.Errorf("read %s: %w", file.Path, err)
	case string(existing) == file.Content:
		file.Status = pipeline.Unchanged
	case slices.Contains(replaceable, string(existing)):
		file.Status = pipeline.Updated
	default:
		file.Status = pipeline.Kept
	}
	in.result.Files = append(in.result.Files, file)
	return file.Status, existing, nil
}

// includeInGitLab adds .gitlab-ci.yml to the result or, if that file exists, a step with the lines to add.
func (in *initializer) includeInGitLab(workflow pipeline.File) error {
	lines := pipeline.GitLabInclude(workflow)
	existing, err := fileutil.ReadInRoot(in.root, pipeline.GitLabFile, maxPipelineFileSize)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		file := pipeline.File{Path: pipeline.GitLabFile, Status: pipeline.Created, Content: strings.Join(lines, "\n") + "\n"}
		in.result.Files = append(in.result.Files, file)
	case err != nil:
		return fmt.Errorf("read %s: %w", pipeline.GitLabFile, err)
	case !strings.Contains(string(existing), workflow.Path):
		step := pipeline.NewStep(words.InitInclude.With(pipeline.GitLabFile), lines...)
		in.result.RepositorySteps = append(in.result.RepositorySteps, step)
	}
	return nil
}

// write saves the result's files. reclaim.yaml comes last, so that a failure leaves the other commands working.
func (in *initializer) write() error {
	for _, file := range in.result.Files {
		if file.Status != pipeline.Created && file.Status != pipeline.Updated {
			continue
		}
		err := in.root.MkdirAll(path.Dir(file.Path), 0o755)
		if err == nil {
			err = in.root.WriteFile(file.Path, []byte(file.Content), 0o644)
		}
		if err != nil {
			return fmt.Errorf("write %s: %w", file.Path, err)
		}
	}
	return in.project.Append(in.settingLines()...)
}
