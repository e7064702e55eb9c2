package s3_test

import (
	"net/http"
	"strings"
	"testing"

	"reclaim/providers/aws/s3"
	"reclaim/providers/providertest"
)

func TestAProbeSendsNoCredentialsAndItsErrorShowsNoSignature(t *testing.T) {
	t.Setenv("AWS_MAX_ATTEMPTS", "1")
	c := s3.Open(providertest.Serving(t, func(_ http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "" || r.URL.Query().Get("X-Amz-SignedHeaders") != "host" {
			t.Errorf("a handler could not send this request: %s %v", r.URL, r.Header)
		}
		panic(http.ErrAbortHandler)
	}))
	err := c.ProbePresignedPut(t.Context(), "files", "probe")
	if err == nil || strings.Contains(err.Error(), "X-Amz-") {
		t.Errorf("got %v", err)
	}
}
