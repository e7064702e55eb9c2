package session

import (
	"context"
	"errors"
	"os/exec"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials/processcreds"

	"reclaim/engine/support/signin"
)

// process is a profile's credential_process.
type process struct {
	command string
	signIns *signin.Coordinator
}

func (p process) fetch(ctx context.Context, r keyRequest) (keys aws.Credentials, err error) {
	run := func(ctx context.Context, connect func(*exec.Cmd)) (err error) {
		keys, err = inTime(ctx, func(ctx context.Context) (aws.Credentials, error) { return p.run(ctx, connect) })
		return err
	}
	if r.isEarly {
		err = signin.RunUnattended(ctx, run)
	} else {
		err = p.signIns.Run(ctx, run, r.onPrompt)
	}
	if errors.Is(err, signin.ErrWithdrawn) {
		return keys, &SignInError{Err: err, Next: "try again, and finish the sign-in"}
	}
	return keys, err
}

// errProcessOutput replaces the SDK's error, which quotes the output with any keys in it.
var errProcessOutput = &processcreds.ProviderError{
	Err: errors.New("the output is not valid JSON with Version 1, AccessKeyId and SecretAccessKey"),
}

// exitGrace is how long a process has to exit after it was asked to.
const exitGrace = 2 * time.Second

func (p process) run(ctx context.Context, connect func(*exec.Cmd)) (aws.Credentials, error) {
	cmd := exec.CommandContext(ctx, "sh", "-c", p.command)
	cmd.WaitDelay = exitGrace
	connect(cmd)
	builder := processcreds.NewCommandBuilderFunc(func(context.Context) (*exec.Cmd, error) { return cmd, nil })
	withoutOwnLimit := func(o *processcreds.Options) { o.Timeout = -1 }
	keys, err := processcreds.NewProviderCommand(builder, withoutOwnLimit).Retrieve(ctx)
	hasSucceeded := cmd.ProcessState != nil && cmd.ProcessState.Success() && !errors.Is(err, exec.ErrWaitDelay)
	if err != nil && hasSucceeded {
		return keys, errProcessOutput
	}
	return keys, err
}
