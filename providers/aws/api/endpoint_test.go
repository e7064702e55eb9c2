package api_test

import (
	"net/url"
	"os"
	"strconv"
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/cloudcontrol"
	"github.com/aws/aws-sdk-go-v2/service/dynamodb"
	"github.com/aws/aws-sdk-go-v2/service/eventbridge"
	"github.com/aws/aws-sdk-go-v2/service/lambda"

	"reclaim/providers/aws/session"
)

// This test only computes addresses. It sends nothing.
func TestRegionalEndpointsAreThoseOfTheSDK(t *testing.T) {
	t.Setenv("AWS_CONFIG_FILE", os.DevNull)
	t.Setenv("AWS_SHARED_CREDENTIALS_FILE", os.DevNull)
	for variant := range 4 {
		ctx, fips, dual := t.Context(), variant&1 != 0, variant&2 != 0
		t.Setenv("AWS_USE_FIPS_ENDPOINT", strconv.FormatBool(fips))
		t.Setenv("AWS_USE_DUALSTACK_ENDPOINT", strconv.FormatBool(dual))
		s, err := session.Open(ctx, session.Config{Region: "eu-west-1"})
		if err != nil {
			t.Fatal(err)
		}
		for _, region := range []string{"us-east-1", "cn-northwest-1", "us-gov-east-1", "us-iso-west-1", "eusc-de-east-1"} {
			c, _ := cloudcontrol.NewDefaultEndpointResolverV2().ResolveEndpoint(ctx,
				cloudcontrol.EndpointParameters{Region: &region, UseFIPS: &fips, UseDualStack: &dual})
			d, _ := dynamodb.NewDefaultEndpointResolverV2().ResolveEndpoint(ctx,
				dynamodb.EndpointParameters{Region: &region, UseFIPS: &fips, UseDualStack: &dual})
			e, _ := eventbridge.NewDefaultEndpointResolverV2().ResolveEndpoint(ctx,
				eventbridge.EndpointParameters{Region: &region, UseFIPS: &fips, UseDualStack: &dual})
			l, _ := lambda.NewDefaultEndpointResolverV2().ResolveEndpoint(ctx,
				lambda.EndpointParameters{Region: &region, UseFIPS: &fips, UseDualStack: &dual})
			for label, want := range map[string]url.URL{"cloudcontrolapi": c.URI, "dynamodb": d.URI, "events": e.URI, "lambda": l.URI} {
				if got, err := s.OwnEndpoint(ctx, label, region); err != nil || got != want.String() {
					t.Errorf("FIPS %t, dual stack %t: got %s, %v; want %s", fips, dual, got, err, &want)
				}
			}
		}
	}
}
