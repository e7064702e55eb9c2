package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	shell "reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers"
)

// listTimeout limits the reads for the report, which no interrupt stops.
const listTimeout = time.Minute

// cleanUp tries to remove a stack that did not reach the end of its test in a real account.
func (l *life) cleanUp(ctx context.Context) {
	if !l.mayExist || ctx.Err() != nil {
		return
	}
	l.announce("clean-up")
	err := errors.Join(l.recover(ctx), l.bringHome(ctx), l.destroy(ctx))
	switch {
	case err != nil && ctx.Err() != nil:
		l.notes = append(l.notes, "the clean-up was stopped")
	case err != nil:
		l.notes = append(l.notes, "could not be destroyed: "+err.Error())
	}
}

// noteRemains lists what a stack may have left in a real account, and how to remove it.
func (l *life) noteRemains(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), listTimeout)
	defer cancel()
	l.abort = ctx
	err := l.noteTemporaryStacks()
	if l.mayExist {
		err = errors.Join(err, l.noteRecords(ctx), l.noteTagged(ctx))
	}
	if err != nil {
		l.left = append(l.left, "perhaps more: "+err.Error())
	}
}

// noteTemporaryStacks lists the empty CloudFormation stacks that a killed command created to expand a SAM template.
func (l *life) noteTemporaryStacks() error {
	markers, err := filepath.Glob(filepath.Join(l.dir, storeDir, "macros", "reclaim-expand-*"))
	for _, marker := range markers {
		l.notes = append(l.notes, "an empty stack may remain; to remove it: "+l.deleteStackCommand(filepath.Base(marker)))
	}
	return err
}

func (l *life) noteRecords(ctx context.Context) error {
	if l.away {
		l.noteExported()
		return nil
	}
	a, err := l.must(ctx, []string{"state", "list", l.stack})
	if err != nil {
		return err
	}
	for _, r := range a.Result.Records {
		l.left = append(l.left, fmt.Sprintf("%s %s %s (%s)", r.Type, r.ID, cmp.Or(r.Physical, fmt.Sprint(r.Key)), r.Status))
	}
	if len(a.Result.Records) > 0 {
		destroy := shell.Shell(l.program, "destroy", l.stack, "--resume",
			"--region", l.at.region, "--store", filepath.Join(l.dir, storeDir))
		l.notes = append(l.notes, "to remove them: "+destroy)
	}
	return nil
}

// noteExported lists the resources of a stack that CloudFormation may have, and that the store may no longer record.
func (l *life) noteExported() {
	l.left = append(l.left, "perhaps CloudFormation's stack "+l.at.stack)
	for _, id := range lists.SortedKeys(l.exported) {
		l.left = append(l.left, id+" "+l.exported[id])
	}
	l.notes = append(l.notes,
		"to remove them: "+l.deleteStackCommand(l.at.stack),
		"then delete by hand each listed resource that still exists, because an unfinished export or import retains them")
}

func (l *life) deleteStackCommand(name string) string {
	return shell.Shell("aws", "cloudformation", "delete-stack", "--region", l.at.region, "--stack-name", name)
}

// noteTagged asks AWS itself, because the program's records are what is being tested. AWS's list lags, so an entry is
// not a failure.
func (l *life) noteTagged(ctx context.Context) error {
	cloud, err := providers.Open(ctx, providers.Config{Region: l.at.region}, []string{anyTaggedType})
	if err != nil {
		return err
	}
	tagged, err := cloud.Inventory(ctx, l.stack)(anyTaggedType)
	for _, object := range tagged {
		l.notes = append(l.notes, "still in AWS's list of tags, which can lag: "+object.ARN)
	}
	return err
}

// noteFunctions remembers the functions that a command reports, because their log groups outlive the stack.
func (r *result) noteFunctions(a *answer) {
	note := func(typ, name string) {
		if typ == "AWS::Lambda::Function" && name != "" && !slices.Contains(r.functions, name) {
			r.functions = append(r.functions, name)
		}
	}
	for _, it := range a.Result.Items {
		if it.Result == "done" {
			note(it.Type, it.Physical)
		}
	}
	for _, record := range a.Result.Records {
		note(record.Type, record.Physical)
	}
}

// buckets returns the names of the buckets that all of Reclaim's stacks in the account and Region share.
func (a *account) buckets() []string {
	suffix := a.id + "-" + a.region
	return []string{"reclaim-assets-" + suffix, "reclaim-answers-" + suffix}
}

// reportNeverDeleted lists what belongs to no stack, with the commands that remove it.
func (a *account) reportNeverDeleted(w io.Writer, results []*result) {
	var commands []string
	for _, r := range results {
		for _, function := range r.functions {
			commands = append(commands, shell.Shell("aws", "logs", "delete-log-group",
				"--region", a.region, "--log-group-name", "/aws/lambda/"+function))
		}
	}
	if len(commands) > 0 {
		fmt.Fprintln(w, "\nEach function that ran has left a log group. To remove them:")
		fmt.Fprintln(w, "  "+strings.Join(commands, "\n  "))
	}
	fmt.Fprintln(w, "\nThese buckets may exist. Remove them only if you deploy no other stack with Reclaim in this Region:")
	for _, bucket := range a.buckets() {
		fmt.Fprintln(w, "  "+shell.Shell("aws", "s3", "rb", "--force", "--region", a.region, "s3://"+bucket))
	}
}
