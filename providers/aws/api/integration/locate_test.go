package integration

import (
	"testing"

	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/providertest"
)

// This test only computes addresses. It sends nothing.
func TestTheConfigurationChoosesAmongAWSsHosts(t *testing.T) {
	objects := api.Service{ID: "S3", Host: "s3", Speaks: api.Bytes}
	for _, c := range []struct{ variable, want string }{
		{"AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "https://books.s3.us-west-2.amazonaws.com/a.txt"},
		{"AWS_USE_FIPS_ENDPOINT", "https://books.s3-fips.us-west-2.amazonaws.com/a.txt"},
		{"AWS_USE_DUALSTACK_ENDPOINT", "https://books.s3-fips.dualstack.us-west-2.amazonaws.com/a.txt"},
	} {
		providertest.OpenAt(t, "http://127.0.0.1:0") // sets the environment
		t.Setenv(c.variable, "true")                 // in addition to the earlier ones
		s, err := session.Open(t.Context(), session.Config{Region: "us-west-2"})
		if err != nil {
			t.Fatal(err)
		}
		if got, err := api.Open(s, objects).URL("/books/a.txt"); err != nil || got != c.want {
			t.Errorf("with %s: got %s, %v; want %s", c.variable, got, err, c.want)
		}
	}
}
