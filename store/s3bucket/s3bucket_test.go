package s3bucket

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	smithyhttp "github.com/aws/smithy-go/transport/http"

	"reclaim/store/bucket"
)

// servedBy returns a bucket whose requests go to handler.
func servedBy(t *testing.T, handler http.HandlerFunc) *Bucket {
	for name, value := range map[string]string{"AWS_ACCESS_KEY_ID": "test", "AWS_SECRET_ACCESS_KEY": "test", "AWS_PROFILE": "",
		"AWS_EC2_METADATA_DISABLED": "true", "AWS_CONFIG_FILE": os.DevNull, "AWS_SHARED_CREDENTIALS_FILE": os.DevNull} {
		t.Setenv(name, value)
	}
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	b, err := Open(t.Context(), Location{Bucket: "team", Endpoint: server.URL})
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestListReadsAllPages(t *testing.T) {
	const more = "<IsTruncated>true</IsTruncated><NextContinuationToken>%d</NextContinuationToken>"
	pages := map[string]string{
		"":  "<CommonPrefixes><Prefix>log/a%2F+!/</Prefix></CommonPrefixes>" + fmt.Sprintf(more, 2),
		"2": fmt.Sprintf(more, 3),
		"3": "<CommonPrefixes><Prefix>log/b&amp;/</Prefix></CommonPrefixes>",
	}
	b := servedBy(t, func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, "<ListBucketResult>%s</ListBucketResult>", pages[r.FormValue("continuation-token")])
	})
	if names, err := b.List(t.Context(), "log"); err != nil || !slices.Equal(names, []string{"a%2F+!", "b&"}) {
		t.Errorf("got %q, %v", names, err)
	}
}

func TestListFindsFoldersIfTheServerIgnoresTheDelimiter(t *testing.T) { // S56
	b := servedBy(t, func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, "<ListBucketResult>")
		for _, key := range []string{"", "a/1", "a/2", "b/c/1", "file"} {
			fmt.Fprintf(w, "<Contents><Key>log/%s</Key></Contents>", key)
		}
		fmt.Fprint(w, "</ListBucketResult>")
	})
	if names, err := b.List(t.Context(), "log"); err != nil || !slices.Equal(names, []string{"a", "b"}) {
		t.Errorf("got %q, %v", names, err)
	}
}

func TestWrongClockIsCorrected(t *testing.T) {
	b := servedBy(t, func(w http.ResponseWriter, r *http.Request) {
		now := time.Now().UTC().Add(time.Hour)
		w.Header().Set("Date", now.Format(http.TimeFormat))
		if signed, _ := time.Parse("20060102T150405Z", r.Header.Get("X-Amz-Date")); now.Sub(signed).Abs() > 15*time.Minute {
			http.Error(w, "<Error><Code>RequestTimeTooSkewed</Code></Error>", http.StatusForbidden)
		}
	})
	if err := bucket.Retry(b, 10*time.Second).Create(t.Context(), "key", nil); err != nil {
		t.Error(err)
	}
}

func TestNetworkErrorWhileRenewingCredentialsIsRetried(t *testing.T) {
	b, failures := servedBy(t, func(http.ResponseWriter, *http.Request) {}), 0
	b.keys = hookedKeys{b.keys, func() error {
		failures--
		if failures >= 0 {
			return &url.Error{Op: "Post", Err: io.EOF}
		}
		return nil
	}}
	for i, step := range []struct {
		failures int
		want     error
	}{{1, bucket.ErrCredentials}, {0, nil}, {1, nil}} { // a user who never signed in must not wait
		failures = step.failures
		if err := bucket.Retry(b, time.Minute).Create(t.Context(), "key", nil); !errors.Is(err, step.want) {
			t.Errorf("request %d: got %v, want %v", i+1, err, step.want)
		}
	}
}

// An init that was killed after it created the bucket leaves it without versioning.
func TestProvisionWarnsAboutABucketWithoutVersioning(t *testing.T) {
	for status, want := range map[string]int{"": 1, "Suspended": 1, "Enabled": 0} {
		b := servedBy(t, func(w http.ResponseWriter, _ *http.Request) {
			fmt.Fprintf(w, "<Result><Status>%s</Status></Result>", status)
		})
		if notes, err := b.Provision(t.Context()); err != nil || len(notes) != want {
			t.Errorf("versioning %q: %q, %v", status, notes, err)
		}
	}
}

func TestProvisionTagsANewBucketIfItMay(t *testing.T) {
	for mayTag, want := range map[bool][]bool{true: {true}, false: {true, false}} {
		var tagged []bool
		b := servedBy(t, func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			hasTag := strings.Contains(string(body), "<Key>budget</Key><Value>retail</Value>")
			if r.Method == http.MethodPut && r.URL.RawQuery == "" {
				tagged = append(tagged, hasTag)
			}
			switch {
			case r.Method == http.MethodGet:
				http.Error(w, "<Error><Code>NoSuchBucket</Code></Error>", http.StatusNotFound)
			case hasTag && !mayTag:
				http.Error(w, "<Error><Code>AccessDenied</Code></Error>", http.StatusForbidden)
			}
		})
		b.TagsIfNew = map[string]string{"budget": "retail"}
		_, err := b.Provision(t.Context())
		if err != nil || !slices.Equal(tagged, want) {
			t.Errorf("creates with the tag: %v, want %v: %v", tagged, want, err)
		}
	}
}

func TestProvisionAcceptsABucketThatAColleagueJustCreated(t *testing.T) {
	for code, accepted := range map[string]bool{"BucketAlreadyOwnedByYou": true, "BucketAlreadyExists": false} {
		b := servedBy(t, func(w http.ResponseWriter, r *http.Request) {
			switch {
			case r.Method == http.MethodGet:
				http.Error(w, "<Error><Code>NoSuchBucket</Code></Error>", http.StatusNotFound)
			case r.URL.RawQuery == "":
				http.Error(w, "<Error><Code>"+code+"</Code></Error>", http.StatusConflict)
			default:
				t.Errorf("%s: changed the bucket's %s", code, r.URL.RawQuery)
			}
		})
		if _, err := b.Provision(t.Context()); (err == nil) != accepted {
			t.Errorf("%s: %v", code, err)
		}
	}
}

// hookedKeys delays a sign-in or makes it fail.
type hookedKeys struct {
	keyCache
	before func() error
}

func (k hookedKeys) Retrieve(ctx context.Context) (aws.Credentials, error) {
	if err := k.before(); err != nil {
		return aws.Credentials{}, err
	}
	return k.keyCache.Retrieve(ctx)
}

// The store sets no limit on a sign-in, because package session does.
func TestASlowSignInIsNoOutage(t *testing.T) {
	b := servedBy(t, nil)
	synctest.Test(t, func(t *testing.T) {
		b.keys = hookedKeys{b.keys, func() error {
			time.Sleep(time.Hour)
			return nil
		}}
		b.client.Store(s3.New(b.client.Load().Options(), func(o *s3.Options) {
			o.HTTPClient = smithyhttp.ClientDoFunc(func(*http.Request) (*http.Response, error) { return httptest.NewRecorder().Result(), nil })
		}))
		r := bucket.Retry(b, 30*time.Second)
		err := r.UntilSilent(t.Context(), 10*time.Second, func(ctx context.Context) error { return r.Create(ctx, "key", nil) })
		if err != nil {
			t.Error(err)
		}
	})
}
