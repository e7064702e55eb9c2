package ci

import (
	"cmp"
	"context"
	"strings"

	"reclaim/engine/input/project"
	"reclaim/engine/pipeline"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// applyArguments starts from the existing setup template's arguments, and overrides them with the command line's.
func (in *initializer) applyArguments() error {
	in.spec = in.former.Spec
	in.spec.System = in.request.System
	in.spec.Environment = in.request.Environment
	in.spec.After = cmp.Or(in.request.After, in.former.After)
	in.spec.Stacks = lists.Or(in.request.Stacks, in.former.Stacks)
	in.spec.Context = lists.Or(in.ci.Asked.Context, in.former.Context)
	in.spec.ConfigEnv = cmp.Or(in.ci.Asked.ConfigEnv, in.former.ConfigEnv)

	isNew := !in.former.Exists()
	mustSelect := isNew && in.spec.Environment != pipeline.Preview && in.hasSeveralStages()
	switch {
	case mustSelect && !in.spec.SelectsStacks():
		return words.InitNeedsStacks.With(in.spec.Environment)
	case in.ci.Scope != "":
		return in.spec.SetScope(in.ci.Scope)
	case isNew:
		return words.InitNeedsScope.With()
	}
	return nil
}

// chooseRepository decides whom the roles trust. It never takes that from the setup template alone, because a pull
// request can edit the template, and a copy of the repository has the original's template.
func (in *initializer) chooseRepository(ctx context.Context) (err error) {
	repository := pipeline.ParseRemote(in.spec.System, in.origin.Address)
	in.spec.Branch = in.origin.Branch
	switch former := in.former; {
	case in.request.Repository != "":
		repository, err = pipeline.ParseRepository(in.spec.System, in.request.Repository, repository)
	case repository.Path == "":
		err = words.InitNoOrigin.With(in.spec.System)
	case former.Repository.Is(repository) && former.Branch == in.spec.Branch:
		repository = former.Repository
	case former.Exists() && in.spec.Branch != "":
		err = words.InitOtherOrigin.With(former.SetupPath(), former.Branch, former.Repository,
			in.spec.Branch, repository, repository.Path)
	}
	if err != nil {
		return err
	}
	if in.spec.Branch == "" {
		return words.InitNoBranch.With()
	}
	if in.spec.System == pipeline.GitHub && repository.ID == "" {
		repository, err = withGitHubIDs(ctx, repository)
	}
	in.spec.Repository = repository
	in.spec.Name = cmp.Or(in.former.Name, in.spec.DefaultName())
	return err
}

// withGitHubIDs adds a repository's IDs. It also takes GitHub's spelling of the name, because IAM compares case.
func withGitHubIDs(ctx context.Context, r pipeline.Repository) (pipeline.Repository, error) {
	found, err := project.AskGitHub(ctx, r.Path)
	if err != nil {
		return r, words.InitNoIDs.With(r.Path, err)
	}
	path := cmp.Or(found.FullName, r.Path)
	if !strings.EqualFold(path, r.Path) {
		return r, words.InitRenamed.With(r.Path, path)
	}
	return pipeline.Repository{Host: r.Host, Path: path, OwnerID: found.Owner.ID.String(), ID: found.ID.String()}, nil
}

// checkSpec validates the arguments, and compares them with the existing setup template.
func (in *initializer) checkSpec() error {
	spec, former := in.spec, in.former
	if err := spec.Check(); err != nil {
		return err
	}
	if former.Exists() && former.Home() != spec.Home() {
		return words.InitKeepsScope.With(former.SetupPath(), former.Account+"/"+former.Home().Region)
	}
	return nil
}
