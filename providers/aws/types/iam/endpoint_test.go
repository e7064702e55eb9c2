package iam

import (
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/iam"
	"github.com/aws/smithy-go/auth"
	smithyhttp "github.com/aws/smithy-go/transport/http"
)

func TestEndpointsAreThoseOfTheSDK(t *testing.T) {
	for _, region := range []string{"eu-west-1", "cn-northwest-1", "us-gov-east-1", "us-iso-west-1",
		"us-isob-east-1", "eu-isoe-west-1", "us-isof-east-1", "eusc-de-east-1"} {
		for variant := range 4 {
			fips, dualStack := variant&1 != 0, variant&2 != 0
			want, err := iam.NewDefaultEndpointResolverV2().ResolveEndpoint(t.Context(),
				iam.EndpointParameters{Region: &region, UseFIPS: &fips, UseDualStack: &dualStack})
			if err != nil {
				t.Fatal(err)
			}
			options, _ := auth.GetAuthOptions(&want.Properties)
			wantSigning, _ := smithyhttp.GetSigV4SigningRegion(&options[0].SignerProperties)
			if host, signing := endpoint(region, fips, dualStack); host != want.URI.Host || signing != wantSigning {
				t.Errorf("%s, FIPS %t, dual stack %t: %s in %s, want %s in %s", region, fips, dualStack, host, signing, want.URI.Host, wantSigning)
			}
		}
	}
}
