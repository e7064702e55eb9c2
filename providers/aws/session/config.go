package session

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/credentials/logincreds"
	"github.com/aws/smithy-go/logging"
	"github.com/aws/smithy-go/middleware"

	"reclaim/engine/support/command"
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
		return cfg, fmt.Errorf("read AWS configuration: %w; pass an existing profile with --profile", missing)
	}
	if errors.Is(err, config.AssumeRoleTokenProviderNotSetError{}) {
		profile := cmp.Or(c.Profile, os.Getenv("AWS_PROFILE"), os.Getenv("AWS_DEFAULT_PROFILE"), "default")
		return cfg, fmt.Errorf("the profile %s has mfa_serial, and Reclaim cannot prompt for an MFA code. Add a second profile "+
			"with this line to your AWS config file, and use that profile instead: "+
			"credential_process = aws configure export-credentials --profile %s", profile, command.Quote(profile))
	}
	if err != nil {
		return cfg, fmt.Errorf("read AWS configuration: %w", err)
	}
	at.base = cfg.BaseEndpoint
	cfg.Logger = logging.Nop{} // the SDK's logger would write into the UI
	if aws.IsCredentialsProvider(cfg.Credentials, (*logincreds.Provider)(nil)) {
		// The SDK's provider would renew the keys of `aws login` only in the Region of the other calls.
		cfg.Credentials = aws.NewCredentialsCache(newCredentials(c, cfg).login)
	}
	return cfg, nil
}
