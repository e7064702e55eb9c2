package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/service/lambda"
	"go.yaml.in/yaml/v3"

	"reclaim/providers/aws/session"
)

const (
	// grantedResponse is what the new code of new-grant.yaml returns if it may read its parameter.
	grantedResponse = `"hello"`
	earlierResponse = `"first release"`
	// grantPatience is how long the test calls a function that fails, to measure how late its grant is.
	grantPatience = 2 * time.Minute
)

// askNewGrant deploys a release that adds a grant, and calls the function at once.
func (l *life) askNewGrant(ctx context.Context, edit *yaml.Node) error {
	ids, err := l.physicalIDs(ctx)
	if err != nil {
		return err
	}
	settings, err := session.Open(ctx, session.Config{Region: l.at.region})
	if err != nil {
		return err
	}
	client := lambda.NewFromConfig(settings.AWS())
	invoke := func() (string, error) {
		out, err := client.Invoke(ctx, &lambda.InvokeInput{FunctionName: new(ids["Function"])})
		if err != nil {
			return "", err
		}
		return string(out.Payload), nil
	}
	// A live function has used its role before the release, so IAM may have cached the earlier policy.
	if _, err := invoke(); err != nil {
		return err
	}
	if err := l.applyEdit(ctx, edit); err != nil {
		return err
	}
	return l.inquiry.awaitGrant(invoke)
}

// awaitGrant calls the function until it succeeds. The answer is yes only if the first call does.
func (i *inquiry) awaitGrant(invoke func() (response string, _ error)) error {
	deployed := time.Now()
	response, err := invoke()
	if err != nil {
		return err
	}
	i.note("the first call after the deploy returned %s", response)
	switch {
	case response == grantedResponse:
		return nil
	case response == earlierResponse:
		return fmt.Errorf("%w: the function still had its earlier code", errNo)
	case !strings.Contains(response, "AccessDenied"): // For example, an emulator runs no code, or lacks boto3.
		return fmt.Errorf("%w, because the function neither succeeded nor was denied", errCannotTell)
	}
	for time.Since(deployed) < grantPatience {
		time.Sleep(time.Second)
		response, err = invoke()
		if err != nil {
			return err
		}
		if response == grantedResponse {
			return fmt.Errorf("%w: the function failed for %s", errNo, time.Since(deployed).Round(time.Second))
		}
	}
	return fmt.Errorf("%w: the function still fails after %s", errNo, grantPatience)
}
