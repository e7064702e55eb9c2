package project

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
)

// ShareGitAnswers returns a context in which git is asked each question only once, such as which commit is checked out.
// The answers age with every edit and commit, so call stop as soon as the stacks that share them are planned. From then
// on, the context asks git every time.
func ShareGitAnswers(ctx context.Context) (_ context.Context, stop func()) {
	answers := &gitAnswers{}
	return context.WithValue(ctx, gitAnswersKey{}, answers), func() { answers.isStopped.Store(true) }
}

type gitAnswersKey struct{}

type gitAnswers struct {
	byQuestion sync.Map // of *gitAnswer
	isStopped  atomic.Bool
}

type gitAnswer struct {
	mu      sync.Mutex // held while git runs, so that parallel callers wait for one process
	isKnown bool
	out     string
	refusal error // nil, or an error for which saysNo holds
}

// askOnce returns the context's answer to a question, or else calls ask. It does not share a failure, which may only be
// one caller's timeout.
func askOnce(ctx context.Context, question []string, ask func() (string, error)) (string, error) {
	answers, isShared := ctx.Value(gitAnswersKey{}).(*gitAnswers)
	if !isShared || answers.isStopped.Load() {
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
