package project

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"

	"reclaim/engine/support/lists"
)

// ShareGitAnswers returns a context in which git is asked each question only once, such as which commit is checked out.
// Questions about files in a folder, which may be "", become one question about the whole folder.
// The answers age with every edit and commit, so call stop as soon as the stacks that share them are planned, or have
// run. From then on, the context asks git every time.
func ShareGitAnswers(ctx context.Context, folder string) (_ context.Context, stop func()) {
	answers := &gitAnswers{folder: folder}
	return context.WithValue(ctx, gitAnswersKey{}, answers), func() { answers.isStopped.Store(true) }
}

type gitAnswersKey struct{}

type gitAnswers struct {
	folder     string
	byQuestion sync.Map // of *gitAnswer
	isStopped  atomic.Bool
}

type gitAnswer struct {
	mu      sync.Mutex // held while git runs, so that parallel callers wait for one process
	isKnown bool
	out     string
	refusal error // nil, or an error for which saysNo holds
}

// sharedAnswers returns nil if the context shares none.
func sharedAnswers(ctx context.Context) *gitAnswers {
	answers, isShared := ctx.Value(gitAnswersKey{}).(*gitAnswers)
	if !isShared || answers.isStopped.Load() {
		return nil
	}
	return answers
}

// widened replaces those of some paths that are in the context's shared folder with that folder. For example, the
// questions about app/db.yaml and app/web.yaml both become one about app. The caller must filter the answer.
func (c *Clone) widened(ctx context.Context, paths []string) []string {
	answers := sharedAnswers(ctx)
	if answers == nil || answers.folder == "" {
		return paths
	}
	folder, isInClone := c.PathOf(answers.folder)
	return lists.Unique(lists.Map(paths, func(path string) string {
		if isInClone && IsAtOrBelow(folder, path) {
			return folder
		}
		return path
	}))
}

// askOnce returns the context's answer to a question, or else calls ask. It does not share a failure, which may only be
// one caller's timeout.
func askOnce(ctx context.Context, question []string, ask func() (string, error)) (string, error) {
	answers := sharedAnswers(ctx)
	if answers == nil {
		return ask()
	}
	found, _ := answers.byQuestion.LoadOrStore(fmt.Sprintf("%q", question), &gitAnswer{})
	answer := found.(*gitAnswer)
	answer.mu.Lock()
	defer answer.mu.Unlock()
	if answer.isKnown {
		return answer.out, answer.refusal
	}
	out, err := ask()
	if err == nil || saysNo(err) {
		answer.isKnown = true
		answer.out = out
		answer.refusal = err
	}
	return out, err
}
