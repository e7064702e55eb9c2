package session

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/smithy-go/logging"
	"github.com/aws/smithy-go/middleware"

	"reclaim/engine/support/signin"
	"reclaim/engine/support/trace"
)

// Loaded is the SDK's configuration, with Reclaim's cache as its Credentials.
type Loaded struct {
	aws.Config
	Keys *KeyCache

	needsMFA bool
}

// Load reads the SDK's configuration. It calls no service. Clients made from it report to the tracer of ctx, and sign
// in through the signin.Coordinator of ctx.
func Load(ctx context.Context, c Config, opts ...func(*config.LoadOptions) error) (Loaded, error) {
	links := &chain{}
	opts = append(opts,
		config.WithRegion(c.Region),
		config.WithSharedConfigProfile(c.Profile),
		config.WithWebIdentityRoleCredentialOptions(links.at.assumeByToken),
		config.WithAPIOptions([]func(*middleware.Stack) error{traceSDK(trace.From(ctx))}),
		config.WithLogger(logging.Nop{}), // the SDK's logger would write into the UI
	)
	cfg, err := config.LoadDefaultConfig(ctx, append(opts, links.recorders()...)...)
	if missing, ok := errors.AsType[config.SharedConfigProfileNotExistError](err); ok {
		return Loaded{}, fmt.Errorf("read AWS configuration: %w; pass an existing profile with --profile", missing)
	}
	if err != nil {
		return Loaded{}, fmt.Errorf("read AWS configuration: %w", err)
	}
	signIns := signin.From(ctx)
	if links.needsMFA() && signIns.Terminal() == nil {
		return Loaded{}, cannotPrompt(chosenProfile(cfg).Profile)
	}
	links.at.base = cfg.BaseEndpoint
	if c.Transport != nil {
		cfg.HTTPClient = &http.Client{Transport: c.Transport}
		links.at.network = cfg.HTTPClient
	}
	keys := links.build(cfg, signIns)
	cfg.Credentials = keys
	return Loaded{Config: cfg, Keys: keys, needsMFA: links.needsMFA()}, nil
}
