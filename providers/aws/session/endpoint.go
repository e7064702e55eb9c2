package session

import (
	"context"
	"fmt"
	"os"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/sts"
)

// Endpoint returns the configured endpoint of a service by its SDK ID ("SQS"), or nil for AWS's own.
func (s *Session) Endpoint(id string) *string {
	variable := "AWS_ENDPOINT_URL_" + strings.ToUpper(strings.ReplaceAll(id, " ", "_"))
	if _, own := os.LookupEnv(variable); s.cfg.BaseEndpoint != nil && !own {
		return s.cfg.BaseEndpoint
	}
	for _, source := range s.cfg.ConfigSources {
		if c, ok := source.(interface {
			GetIgnoreConfiguredEndpoints(context.Context) (bool, bool, error)
		}); ok {
			if ignore, found, err := c.GetIgnoreConfiguredEndpoints(context.Background()); err == nil && found && ignore {
				return nil
			}
		}
	}
	for _, source := range s.cfg.ConfigSources {
		if c, ok := source.(interface {
			GetServiceBaseEndpoint(context.Context, string) (string, bool, error)
		}); ok {
			if url, found, err := c.GetServiceBaseEndpoint(context.Background(), id); err == nil && found {
				return &url
			}
		}
	}
	return nil
}

// OwnEndpoint returns AWS's endpoint for a host label. It derives partition, FIPS and dual stack from STS, which every region has.
func (s *Session) OwnEndpoint(ctx context.Context, label, region string) (string, error) {
	fips, dualStack := s.Variants()
	at, err := sts.NewDefaultEndpointResolverV2().ResolveEndpoint(ctx, sts.EndpointParameters{
		Region:            &region,
		UseFIPS:           &fips,
		UseDualStack:      &dualStack,
		UseGlobalEndpoint: aws.Bool(false),
	})
	if err != nil {
		return "", fmt.Errorf("find the endpoint of %s: %w", label, err)
	}
	rest := strings.TrimPrefix(at.URI.Host, "sts")
	if fips && strings.HasPrefix(region, "us-gov-") { // there, services differ in whether the plain endpoint serves FIPS
		switch label {
		case "lambda", "cloudcontrolapi":
			rest = "-fips" + strings.TrimPrefix(rest, "-fips")
		case "events":
			rest = strings.TrimPrefix(rest, "-fips")
		}
	}
	if fips && label == "api.sagemaker" {
		label, rest = "api-fips.sagemaker", strings.TrimPrefix(rest, "-fips")
	}
	return "https://" + label + rest, nil
}

// Variants reports which kind of AWS's own endpoints the configuration asks for.
func (s *Session) Variants() (fips, dualStack bool) {
	o := s.sts.Options().EndpointOptions
	return o.UseFIPSEndpoint == aws.FIPSEndpointStateEnabled, o.UseDualStackEndpoint == aws.DualStackEndpointStateEnabled
}

// SharesEndpoint reports whether a service's calls would go where all others go. Registering one that does not makes Verify fail.
func (s *Session) SharesEndpoint(id string) bool {
	host := customHost(s.Endpoint(id))
	s.mu.Lock()
	defer s.mu.Unlock()
	others, err := oneHost(s.endpoints)
	return err == nil && host == others
}
