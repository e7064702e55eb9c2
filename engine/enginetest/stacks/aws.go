package main

import (
	"bufio"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"strings"

	"reclaim/engine/input/template"
	shell "reclaim/engine/support/command"
	"reclaim/providers"
)

// realCloud names the account that the caller's own AWS settings lead to.
const realCloud = "aws"

var scopeShape = regexp.MustCompile(`^([0-9]{12})/([a-z0-9-]+)$`)

// account is a cloud that is somebody's, and that others use at the same time.
type account struct {
	id, region string
	prefix     string // of the stacks' names; no earlier run had it
}

func openAccount(scope string) (*account, error) {
	m := scopeShape.FindStringSubmatch(scope)
	if m == nil {
		return nil, errors.New("CLOUD=aws needs SCOPE=ACCOUNT/REGION, such as SCOPE=123456789012/eu-west-1. Nothing was sent")
	}
	return &account{id: m[1], region: m[2], prefix: "try-" + strings.ToLower(rand.Text()[:6])}, nil
}

func (a *account) open(_ string, n int) (*place, error) {
	return &place{
		account: a.id,
		scope:   a.id + "/" + a.region,
		stack:   fmt.Sprintf("%s-%d", a.prefix, n+1),
	}, nil
}

// left finds nothing, since an account cannot list all that it has. Each life asks for its own stack.
func (*account) left() (map[*place][]string, error) { return nil, nil }

// ask says what the templates create, and goes on only if the user types the scope. It sends nothing.
func (a *account) ask(files []string, in io.Reader, out io.Writer) error {
	scope := a.id + "/" + a.region
	fmt.Fprintf(out, "This creates, updates and deletes these in %s, and AWS may charge for them:\n", scope)
	for i, file := range files {
		if isAssembly(file) {
			return fmt.Errorf("%s is a CDK assembly, whose stacks cannot get names of their own. Nothing was sent", file)
		}
		t, err := template.ParseFile(file)
		if t == nil {
			return err
		}
		fmt.Fprintf(out, "  stack %s-%d from %s:\n    %s\n", a.prefix, i+1, filepath.Base(file), strings.Join(t.Types(), ", "))
	}
	fmt.Fprintln(out, "Each stack that can be exported also becomes a CloudFormation stack of that name for a while.")
	fmt.Fprintf(out, "A function that runs leaves its log group, and local code leaves the bucket reclaim-assets-%s-%s.\n", a.id, a.region)
	fmt.Fprintf(out, "Type %s to go on: ", scope)
	typed, _ := bufio.NewReader(in).ReadString('\n') // no answer is not the scope either
	if strings.TrimSpace(typed) != scope {
		return errors.New("that is not the scope. Nothing was sent")
	}
	return nil
}

// checkScope stops a life before its first change if the credentials lead elsewhere than the user agreed to.
func (l *life) checkScope(stack string) error {
	_, scope, _ := strings.Cut(stack, "@")
	scope, _, _ = strings.Cut(scope, "+")
	if l.at.scope != "" && scope != l.at.scope {
		return fmt.Errorf("SCOPE is %s, but calls go to %s. Nothing was changed", l.at.scope, scope)
	}
	return nil
}

// tidyUp tries to remove the stack of a life that broke in a real account, and notes what the store still has there.
func (l *life) tidyUp(ctx context.Context, broken bool) {
	if l.stack == "" {
		return
	}
	if broken && ctx.Err() == nil {
		if err := errors.Join(l.recover(ctx), l.bringHome(ctx), l.destroy(ctx)); err != nil {
			l.notes = append(l.notes, "could not be destroyed: "+err.Error())
		}
	}
	if l.away {
		l.left = append(l.left, "perhaps CloudFormation's stack "+l.at.stack+", with its resources")
	}
	ctx = context.WithoutCancel(ctx)
	if err := errors.Join(l.noteRecords(ctx), l.noteTagged(ctx)); err != nil {
		l.left = append(l.left, "perhaps more: "+err.Error())
	}
}

func (l *life) noteRecords(ctx context.Context) error {
	a, err := l.reclaim(ctx, "state", "list", l.stack)
	if err != nil {
		return err
	}
	if a.Exit != 0 {
		return a
	}
	for _, r := range a.Result.Records {
		l.left = append(l.left, fmt.Sprintf("%s %s %s (%s)", r.Type, r.ID, r.Physical, r.Status))
	}
	if len(a.Result.Records) > 0 {
		l.notes = append(l.notes, "to go on: "+shell.Shell("reclaim", "status", l.stack, "--store", filepath.Join(l.dir, storeDir)))
	}
	return nil
}

// noteTagged asks AWS itself, since the program's records are what is being tested. Its list lags, so an entry is no failure.
func (l *life) noteTagged(ctx context.Context) error {
	const anyTaggedType = "AWS::SQS::Queue"
	_, region, _ := strings.Cut(l.at.scope, "/")
	cloud, err := providers.Open(ctx, providers.Config{Region: region}, []string{anyTaggedType})
	if err != nil {
		return err
	}
	tagged, err := cloud.Inventory(ctx, l.stack)(anyTaggedType)
	for _, object := range tagged {
		l.notes = append(l.notes, "still in AWS's list of tags, which can lag: "+object.ARN)
	}
	return err
}
