package session

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"unicode"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/smithy-go"

	"reclaim/engine/support/command"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/signin"
)

const (
	mfaTries    = 3
	useNextCode = "A code works only once, so wait for the next one."
)

var mfaCode = lazy.Regexp(`^[0-9]{6}$`)

// sentCodes is the set of one device's codes that the command has sent to AWS.
type sentCodes struct{ sync.Map }

func cannotPrompt(profile string) error {
	return fmt.Errorf("the profile %s needs an MFA code, which Reclaim asks for only at a terminal, without --json or CI. "+
		`Export the profile's keys, and then run Reclaim without a profile in its flags, variables or files: `+
		`eval "$(aws configure export-credentials --profile %s --format env)"`, profile, command.Quote(profile))
}

// fetchWithMFA asks for a code and assumes the role with it.
func (r role) fetchWithMFA(ctx context.Context, request keyRequest) (aws.Credentials, error) {
	if request.isEarly {
		return aws.Credentials{}, signin.ErrNeedsPrompt
	}
	if _, err := r.sourceKeys(ctx); err != nil { // Without those keys, a code would be useless.
		return aws.Credentials{}, err
	}
	request.onPrompt()
	var notice []string
	if request.isRenewal {
		notice = []string{"Reclaim needs a new code to renew your AWS session.", "If you cancel, a running deploy may need recovery."}
	}
	for try := 1; ; try++ {
		code, err := r.askForCode(ctx, request, notice)
		if err != nil {
			return aws.Credentials{}, &SignInError{Err: err, Next: "try again, and enter an MFA code"}
		}
		keys, err := r.assume(ctx, code)
		failure := codeFailure(err)
		if failure == nil {
			return keys, err
		}
		if try == mfaTries {
			return keys, failure
		}
		notice = []string{printable(failure.Error()), useNextCode}
	}
}

// codeFailure returns the failure of AssumeRole if another code may succeed, and otherwise nil.
func codeFailure(err error) *SignInError {
	if _, isOfSource := errors.AsType[sourceError](err); isOfSource {
		return nil
	}
	if failure, ok := errors.AsType[*SignInError](err); ok {
		return failure
	}
	// STS uses the same error code for a wrong MFA code as for a role that does not trust the caller.
	api, ok := errors.AsType[smithy.APIError](err)
	if !ok || !strings.Contains(api.ErrorMessage(), "MultiFactorAuthentication") {
		return nil
	}
	return &SignInError{
		Err:  errors.New("AWS refused: " + strings.TrimRight(api.ErrorMessage(), ". ")),
		Next: "check the profile's mfa_serial and your device's clock, and try again",
	}
}

// askForCode prompts for a code. A renewal has no time limit, because a run whose keys expire can neither record its
// results in a team store nor release its lock.
func (r role) askForCode(ctx context.Context, request keyRequest, notice []string) (code string, err error) {
	err = r.source.signIns.Prompt(ctx, func(ctx context.Context, console signin.Console) (err error) {
		read := func(ctx context.Context) (string, error) { return r.readCode(ctx, console, notice) }
		if request.isRenewal {
			code, err = read(ctx)
		} else {
			code, err = inTime(ctx, read)
		}
		return err
	})
	return code, err
}

// readCode asks until the user enters a code that AWS could accept, so that a stray key costs no try.
func (r role) readCode(ctx context.Context, console signin.Console, notice []string) (string, error) {
	device := aws.ToString(r.options.SerialNumber)
	sent := signin.Shared[sentCodes](r.source.signIns, device)
	for {
		line, err := console.ReadLine(ctx, notice, "MFA code for "+printable(device)+": ")
		if err != nil {
			return "", err
		}
		code := strings.ReplaceAll(line, " ", "")
		if !mfaCode().MatchString(code) {
			notice = []string{"Enter six digits, or press Ctrl-C to cancel."}
			continue
		}
		_, wasSent := sent.LoadOrStore(code, true)
		if !wasSent {
			return code, nil
		}
		notice = []string{useNextCode}
	}
}

// printable replaces the characters that could control a terminal.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return unicode.ReplacementChar
	}, text)
}
