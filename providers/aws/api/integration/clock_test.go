package integration

import (
	"io"
	"net/http"
	"net/url"
	"sync/atomic"
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/api"
	"reclaim/providers/providertest"
)

const signedTime = "20060102T150405Z"

// withClock opens a client of a service whose clock is ahead. It refuses a signature that is five minutes off, or else with the given code.
func withClock(t *testing.T, ahead time.Duration, code string) (*api.Client, *atomic.Int32) {
	var requests atomic.Int32
	s := providertest.Serving(t, func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		now := time.Now().Add(ahead).UTC()
		w.Header().Set("Date", now.Format(http.TimeFormat))
		refusal := code
		if signed, _ := time.Parse(signedTime, r.Header.Get("X-Amz-Date")); now.Sub(signed).Abs() > 5*time.Minute {
			refusal = "InvalidSignatureException"
		}
		if refusal != "" {
			w.WriteHeader(http.StatusBadRequest)
			io.WriteString(w, `{"__type": "`+refusal+`"}`)
		}
	})
	return api.Open(s, api.Service{ID: "Shelf", Host: "shelf", Speaks: api.JSON("1.1", "Shelf")}), &requests
}

func TestAWrongClockIsCorrectedOnceForAllCallsAndURLs(t *testing.T) {
	for _, ahead := range []time.Duration{20 * time.Minute, -3 * time.Hour} {
		client, requests := withClock(t, ahead, "")
		for _, r := range []api.Request{{Operation: "GetBook"}, {Operation: "PutBook", Once: true}} {
			if _, _, err := client.Call(t.Context(), r); err != nil {
				t.Errorf("%s ahead: %v", ahead, err)
			}
		}
		if requests.Load() != 3 {
			t.Errorf("%s ahead: %d requests, want one refusal and the two calls", ahead, requests.Load())
		}
		address, expires, err := client.Presign(t.Context(), http.MethodPut, "/book", time.Hour)
		if err != nil {
			t.Fatal(err)
		}
		u, _ := url.Parse(address)
		signed, _ := time.Parse(signedTime, u.Query().Get("X-Amz-Date"))
		if (time.Until(signed)-ahead).Abs() > time.Minute || (time.Until(expires)-time.Hour).Abs() > time.Minute {
			t.Errorf("%s ahead: the URL is signed at %s, and by our clock it ends at %s", ahead, signed, expires)
		}
	}
}

// S10
func TestAWrongClockRepeatsNoCallThatGoesOutOnce(t *testing.T) {
	client, requests := withClock(t, time.Hour, "")
	_, _, err := client.Call(t.Context(), api.Request{Operation: "PutBook", Once: true})
	if !resource.DefinitelyNotExecuted(err) || requests.Load() != 1 {
		t.Errorf("%v after %d requests", err, requests.Load())
	}
}

func TestABadSignatureAtTheRightTimeIsNotRepeated(t *testing.T) {
	client, requests := withClock(t, 0, "InvalidSignatureException")
	_, _, err := client.Call(t.Context(), api.Request{Operation: "GetBook"})
	if !resource.Is(err, resource.AccessDenied) || requests.Load() != 1 {
		t.Errorf("%v after %d requests", err, requests.Load())
	}
}
