package session

import (
	"context"
	"errors"
	"fmt"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/smithy-go/logging"
	"github.com/aws/smithy-go/middleware"

	"reclaim/engine/support/trace"
)

// Load reads the SDK's configuration. It calls no service. Clients made from it report to the tracer of ctx.
func Load(ctx context.Context, c Config, opts ...func(*config.LoadOptions) error) (aws.Config, error) {
	at := &endpoint{}
	opts = append(opts,
		config.WithRegion(c.Region),
		config.WithSharedConfigProfile(c.Profile),
		config.WithAssumeRoleCredentialOptions(at.assume),
		config.WithWebIdentityRoleCredentialOptions(at.assumeByToken),
		config.WithAPIOptions([]func(*middleware.Stack) error{traceSDK(trace.From(ctx))}),
	)
	cfg, err := config.LoadDefaultConfig(ctx, opts...)
	if missing, ok := errors.AsType[config.SharedConfigProfileNotExistError](err); ok {
		return cfg, fmt.Errorf("read AWS configuration: %w; give an existing one with --profile", missing)
	}
	if errors.Is(err, config.AssumeRoleTokenProviderNotSetError{}) {
		return cfg, errors.New("the profile has mfa_serial, and Reclaim cannot ask for the code. " +
			"Use the credentials that this prints instead: aws configure export-credentials --format env --profile NAME")
	}
	if err != nil {
		return cfg, fmt.Errorf("read AWS configuration: %w", err)
	}
	at.base = cfg.BaseEndpoint
	cfg.Logger = logging.Nop{} // the SDK's logger would write into the UI
	return cfg, nil
}
