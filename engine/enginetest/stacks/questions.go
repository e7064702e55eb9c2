package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/support/lists"
)

// This file asks AWS what no source settles. Each question has a template in testdata/stacks/questions, with one edit.
// In an account, such a stack is only deployed, asked and destroyed, so that no other step can get in the way of its
// answer. On a local cloud it has the usual life, which also checks the permissions that its edit needs.

const questionsDir = "questions"

// A question is answered by deploying an edit. ask returns an error that wraps errNo if AWS does not do as Reclaim assumes.
type question struct {
	template, text string
	ask            func(l *life, ctx context.Context, edit *yaml.Node) error
}

var questions = []question{
	{"new-grant.yaml", "Does a function have its new grant as soon as the deploy ends?", (*life).askNewGrant},
	{"added-property.yaml", "Does a rollback take back the properties that a release has added?", (*life).askRollback},
	{"rest-stage.yaml", "Does an edit of a REST API's stage work, and leave no drift?", (*life).askEdit},
	{"global-table.yaml", "Does an edit of a global table work, and leave no drift?", (*life).askEdit},
}

var (
	errNo = errors.New("no")
	// errCannotTell ends a question that the cloud is not able to answer. The test does not fail for it.
	errCannotTell = errors.New("this cloud cannot tell")
)

// inquiry is what became of one question.
type inquiry struct {
	*question
	verdict  string   // "" if the test has stopped before the answer
	evidence []string // what AWS responded
}

// questionOf returns the question that a template's file is for, or nil.
func questionOf(file string) *question {
	i := slices.IndexFunc(questions, func(q question) bool { return q.template == filepath.Base(file) })
	if i < 0 || filepath.Base(filepath.Dir(file)) != questionsDir {
		return nil
	}
	return &questions[i]
}

func (l *life) questionSteps() []step {
	return []step{{"plan", l.plan}, {"deploy", l.deploy}, {"question", l.askQuestion}, {"destroy", l.destroy}}
}

// askQuestion records and prints the verdict.
func (l *life) askQuestion(ctx context.Context) error {
	edits, err := l.readEdits()
	if err != nil {
		return err
	}
	if len(edits) != 1 {
		return fmt.Errorf("%s must have one edit, and has %d", l.file+editsSuffix, len(edits))
	}
	err = l.inquiry.ask(l, ctx, edits[0])
	switch {
	case ctx.Err() != nil: // An interrupted command is no answer.
		return ctx.Err()
	case err == nil:
		l.inquiry.verdict = "yes"
	case errors.Is(err, errCannotTell):
		l.inquiry.verdict = err.Error()
		err = nil
	case errors.Is(err, errNo):
		l.inquiry.verdict = err.Error()
	default:
		return err
	}
	l.announce(l.inquiry.text + " " + l.inquiry.verdict)
	return err
}

// askEdit deploys an edit. The answer is yes if neither a plan nor drift then finds a difference.
func (l *life) askEdit(ctx context.Context, edit *yaml.Node) error {
	before, err := l.readStack(ctx)
	if err != nil {
		return err
	}
	deployErr := l.deployEdit(ctx, edit)
	after, driftErr := l.readStack(ctx)
	for _, p := range editedProperties(edit, before) {
		l.inquiry.note("%s was %s, and is %s", p, before.of(p), after.of(p))
	}
	return asNo(deployErr, driftErr)
}

// askRollback deploys an edit, and rolls it back. The answer is yes if each edited property reads as it did at first.
func (l *life) askRollback(ctx context.Context, edit *yaml.Node) error {
	before, err := l.readStack(ctx)
	if err != nil {
		return err
	}
	if err := l.deployEdit(ctx, edit); err != nil {
		return err
	}
	release := l.lastRun
	released, err := l.readStack(ctx)
	if err != nil {
		return err
	}
	_, rollbackErr := l.must(ctx, append([]string{"rollback", release}, l.consent()...))
	after, driftErr := l.readStack(ctx)
	edited := editedProperties(edit, before)
	for _, p := range edited {
		l.inquiry.note("%s was %s, then %s, and after the rollback is %s", p, before.of(p), released.of(p), after.of(p))
	}
	if err := asNo(rollbackErr, driftErr); err != nil {
		return err
	}
	if kept := lists.Filter(edited, func(p property) bool { return after.of(p) != before.of(p) }); len(kept) > 0 {
		return fmt.Errorf("%w: the rollback exits 0, but AWS does not show the earlier value of %s", errNo, kept)
	}
	return nil
}

// asNo turns the first error into the answer no, if that error is a command's exit code.
func asNo(errs ...error) error {
	for _, err := range errs {
		if _, isExit := errors.AsType[*answer](err); isExit {
			return fmt.Errorf("%w: %w", errNo, err)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (i *inquiry) note(format string, args ...any) {
	i.evidence = append(i.evidence, fmt.Sprintf(format, args...))
}

// reportAnswers prints each question that the run had, with its verdict and what AWS responded.
func reportAnswers(w io.Writer, results []*result) {
	for _, r := range results {
		if r.inquiry == nil {
			continue
		}
		verdict := r.inquiry.verdict
		if verdict == "" {
			verdict = fmt.Sprintf("no answer: see the row of %s below", r.inquiry.template)
		}
		lines := slices.Concat([]string{r.inquiry.text}, strings.Split(verdict, "\n"), r.inquiry.evidence)
		fmt.Fprintf(w, "%s\n\n", strings.Join(lines, "\n    "))
	}
}
