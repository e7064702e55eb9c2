package project

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"time"

	"reclaim/engine/support/optional"
)

// Origin is what a clone knows about its remote origin. Whatever git cannot tell is empty.
type Origin struct {
	Root    string // the top of the clone's work tree
	Address string // may contain credentials, so it must never be printed or saved
	Branch  string // the default branch
}

// OriginOf reads the origin of the clone around a folder. It does not contact the remote.
func OriginOf(ctx context.Context, dir string) Origin {
	ctx, cancel := context.WithTimeout(ctx, GitTimeout)
	defer cancel()
	git := gitIn(ctx, dir)
	const branches = "refs/remotes/origin/"
	return Origin{
		Root:    workTree(dir),
		Address: optional.Value(git("remote", "get-url", "origin")),
		Branch:  strings.TrimPrefix(optional.Value(git("symbolic-ref", "--quiet", branches+"HEAD")), branches),
	}
}

// GitHubRepository is GitHub's description of a repository.
type GitHubRepository struct {
	FullName string `json:"full_name"`
	ID       json.Number
	Owner    struct{ ID json.Number }
}

const gitHubTimeout = 30 * time.Second

// AskGitHub reads the repository OWNER/NAME with GitHub's command line, which has the user's credentials.
func AskGitHub(ctx context.Context, path string) (repository GitHubRepository, _ error) {
	ctx, cancel := context.WithTimeout(ctx, gitHubTimeout)
	defer cancel()
	out, err := exec.CommandContext(ctx, "gh", "api", "repos/"+path, "--hostname", "github.com").Output()
	if exit, failed := errors.AsType[*exec.ExitError](err); failed && len(exit.Stderr) > 0 {
		reason, _, _ := strings.Cut(string(exit.Stderr), "\n")
		return repository, fmt.Errorf("%w: %s", err, reason)
	}
	if err != nil {
		return repository, err
	}
	err = json.Unmarshal(out, &repository)
	if err == nil && (repository.ID == "" || repository.Owner.ID == "") {
		err = errors.New("the response has no IDs")
	}
	return repository, err
}
