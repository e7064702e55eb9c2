package dynamodb_test

import (
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/types/dynamodb"
	"reclaim/providers/providertest"
)

// The server answers no part until all have arrived, so reading them in turn would never finish.
func TestTagsAndPartsAreReadInOneRound(t *testing.T) {
	const parts = 6
	var waiting atomic.Int32
	all := make(chan struct{})
	s := providertest.Serving(t, func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		if !strings.HasSuffix(r.Header.Get("X-Amz-Target"), ".DescribeTable") {
			defer waiting.Add(-1)
			if waiting.Add(1) == parts {
				close(all)
			}
			select {
			case <-all:
			case <-r.Context().Done():
			}
		}
		io.WriteString(w, `{"Table":{`+tableAnswer+`}}`)
	})
	if _, err := native.Open(s, dynamodb.TableType).Read(t.Context(), keyOf("orders")); err != nil {
		t.Fatal(err)
	}
}

func TestABriefReadAsksOnlyForReadiness(t *testing.T) {
	s := start(t)
	s.make(t, "orders", nil)
	before := len(s.cloud.Log())
	_, err := s.p.Read(resource.Briefly(t.Context()), keyOf("orders"))
	var calls []string
	for _, r := range s.cloud.Log()[before:] {
		calls = append(calls, r.Operation)
	}
	if want := []string{"DescribeTable", "DescribeKinesisStreamingDestination"}; err != nil || !slices.Equal(calls, want) {
		t.Errorf("called %v, %v; want %v", calls, err, want)
	}
}

// Without a TableId, the creation time must equal the one that the SDK's client recorded in older stores.
func TestTheCreationTimeIsTruncatedToMilliseconds(t *testing.T) {
	o, err := silent(t, map[string]string{"DescribeTable": `{"Table":{` + tableAnswer + `009}}`}).Read(t.Context(), keyOf("orders"))
	if err != nil || o.Identity.CreatedAt.UnixMilli() != 1900000000500 {
		t.Errorf("read %+v, %v", o, err)
	}
}
