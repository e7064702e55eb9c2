package lookup_test

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
	"reclaim/providers/aws/lookup"
	"reclaim/providers/aws/session"
	"reclaim/providers/providertest"
)

var rotation = resource.Lookup{Kind: resource.LookupApplication, Name: "arn:aws:serverlessrepo:us-east-1:1:applications/A@1.0.0"}

// fixedReply is a transport that responds to every request with the same body.
type fixedReply string

func (body fixedReply) RoundTrip(r *http.Request) (*http.Response, error) {
	return &http.Response{Request: r, StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader(string(body)))}, nil
}

func TestAnApplicationThatCannotBeReadIsExplainedWithoutItsURL(t *testing.T) {
	providertest.Sim(t) // It sets the credentials and the Region.
	for want, reply := range map[words.Code]fixedReply{
		words.ApplicationNotReady: `{"status": "PREPARING", "templateId": "1"}`,
		words.ApplicationExpired:  `{"status": "EXPIRED"}`,
		words.ApplicationDownload: `{"status": "ACTIVE", "templateUrl": "://broken?X-Amz-Signature=hunter2"}`,
	} {
		synctest.Test(t, func(t *testing.T) {
			config := session.Config{Transport: reply}
			s, err := session.Open(t.Context(), config)
			if err != nil {
				t.Fatal(err)
			}
			_, err = lookup.New(s, config).Answer(t.Context(), []resource.Lookup{rotation})
			wantCode(t, err, want)
			if strings.Contains(fmt.Sprint(err), "hunter2") {
				t.Errorf("the error has the signature: %v", err)
			}
		})
	}
}

func TestTheDownloadOfAHugeTemplateStopsAfterTheLimit(t *testing.T) {
	s := providertest.Serving(t, func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			fmt.Fprintf(w, `{"status": "ACTIVE", "templateUrl": "http://%s/huge"}`, r.Host)
			return
		}
		w.Write(make([]byte, template.MaxBytes+100))
	})
	answers, err := lookup.New(s, session.Config{}).Answer(t.Context(), []resource.Lookup{rotation})
	if size := len(answers[rotation].Value.Reveal()); size != template.MaxBytes+1 {
		t.Errorf("read %d bytes: %v", size, err)
	}
}
