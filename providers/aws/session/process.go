package session

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials/processcreds"

	"reclaim/engine/support/optional"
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

// errProcessOutput does not quote the output, which may have keys in it.
var errProcessOutput = errors.New("the output is not valid JSON with Version 1, AccessKeyId and SecretAccessKey")

// exitGrace is how long a process has to exit after it was asked to.
const exitGrace = 2 * time.Second

// run returns the keys once the process has printed them and exited. The SDK's provider would also wait for the end of
// the output, which a child of the process, such as a browser, can keep open for hours.
func (p process) run(ctx context.Context, connect func(*exec.Cmd)) (aws.Credentials, error) {
	output, sink, err := os.Pipe()
	if err != nil {
		return aws.Credentials{}, fmt.Errorf("open a pipe: %w", err)
	}
	printed := make(chan aws.Credentials, 1)
	go func() {
		defer output.Close()
		printed <- readKeys(output)
		optional.Value(io.Copy(io.Discard, output)) // A closed pipe would end a child that prints something later.
	}()

	cmd := exec.CommandContext(ctx, "sh", "-c", p.command)
	cmd.Stdout = sink
	cmd.WaitDelay = exitGrace
	connect(cmd)
	err = errors.Join(cmd.Run(), sink.Close())
	if err != nil {
		return aws.Credentials{}, &processcreds.ProviderError{Err: fmt.Errorf("error in credential_process: %w", err)}
	}
	select {
	case keys := <-printed:
		if !keys.HasKeys() {
			return aws.Credentials{}, &processcreds.ProviderError{Err: errProcessOutput}
		}
		return keys, nil
	case <-ctx.Done():
		return aws.Credentials{}, ctx.Err()
	}
}

// readKeys reads the first JSON value of a process's output. The result has no keys if that value is invalid.
func readKeys(output io.Reader) aws.Credentials {
	var response processcreds.CredentialProcessResponse
	err := json.NewDecoder(output).Decode(&response)
	if err != nil || response.Version != 1 {
		return aws.Credentials{}
	}
	return aws.Credentials{
		Source:          processcreds.ProviderName,
		AccessKeyID:     response.AccessKeyID,
		SecretAccessKey: response.SecretAccessKey,
		SessionToken:    response.SessionToken,
		AccountID:       response.AccountID,
		CanExpire:       response.Expiration != nil,
		Expires:         aws.ToTime(response.Expiration),
	}
}
