package session

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials/endpointcreds"
	smithyhttp "github.com/aws/smithy-go/transport/http"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/signin"
)

func cacheOf(provider aws.CredentialsProvider) *KeyCache {
	return new(chain).build(aws.Config{Credentials: provider}, signin.New())
}

func keysFor(id string, life time.Duration) aws.Credentials {
	return aws.Credentials{AccessKeyID: id, SecretAccessKey: "x", CanExpire: true, Expires: time.Now().Add(life)}
}

// slowSource returns new keys after a delay.
func slowSource(delay time.Duration) aws.CredentialsProviderFunc {
	return func(ctx context.Context) (aws.Credentials, error) {
		select {
		case <-time.After(delay):
			return keysFor("NEW", time.Hour), nil
		case <-ctx.Done():
			return aws.Credentials{}, ctx.Err()
		}
	}
}

// Ten callers each ask once a second, from 59 until 15 seconds before the keys expire.
func TestKeysAreRenewedInTheirLastMinute(t *testing.T) {
	testtool.Concurrent(t)
	failing := func(context.Context) (aws.Credentials, error) { return aws.Credentials{}, errors.New("down") }
	for name, c := range map[string]struct {
		renew        aws.CredentialsProviderFunc // nil returns the old keys
		wantKey      string
		wantRenewals int32
		wantDelay    time.Duration // of one caller, in total
	}{
		"renewed":   {renew: slowSource(0), wantKey: "NEW", wantRenewals: 1},
		"unchanged": {wantKey: "OLD", wantRenewals: 3},
		"failing":   {renew: failing, wantKey: "OLD", wantRenewals: 3},
		"slow":      {renew: slowSource(30 * time.Second), wantKey: "NEW", wantRenewals: 1, wantDelay: 3 * time.Second},
	} {
		synctest.Test(t, func(t *testing.T) {
			old := keysFor("OLD", time.Hour)
			var fetches atomic.Int32
			cache := cacheOf(aws.CredentialsProviderFunc(func(ctx context.Context) (aws.Credentials, error) {
				if fetches.Add(1) == 1 || c.renew == nil {
					return old, nil
				}
				return c.renew(ctx)
			}))
			retrieve(t, cache)
			time.Sleep(time.Hour - 59*time.Second)
			var callers sync.WaitGroup
			for range 10 {
				callers.Go(func() {
					var delay time.Duration
					var key string
					for time.Until(old.Expires) >= 15*time.Second {
						began := time.Now()
						key = retrieve(t, cache).AccessKeyID
						delay += time.Since(began)
						time.Sleep(time.Second)
					}
					if key != c.wantKey || delay != c.wantDelay {
						t.Errorf("%s: got %s after %s, want %s after %s", name, key, delay, c.wantKey, c.wantDelay)
					}
				})
			}
			callers.Wait()
			if got := fetches.Load() - 1; got != c.wantRenewals {
				t.Errorf("%s: %d renewals, want %d", name, got, c.wantRenewals)
			}
		})
	}
}

func retrieve(t *testing.T, provider aws.CredentialsProvider) aws.Credentials {
	t.Helper()
	keys, err := provider.Retrieve(t.Context())
	if err != nil {
		t.Error(err)
	}
	return keys
}

func TestASignInHasTwoMinutes(t *testing.T) {
	for takes, want := range map[time.Duration]error{119 * time.Second: nil, 121 * time.Second: errSignInTimeout} {
		synctest.Test(t, func(t *testing.T) {
			if _, err := cacheOf(slowSource(takes)).Retrieve(t.Context()); !errors.Is(err, want) {
				t.Errorf("a sign-in of %s: got %v, want %v", takes, err, want)
			}
		})
	}
}

func TestRejectedKeysAreReplacedOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fetches := 0
		cache := cacheOf(aws.CredentialsProviderFunc(func(context.Context) (aws.Credentials, error) {
			fetches++
			return keysFor(strconv.Itoa(fetches), time.Hour), nil
		}))
		expect := func(want, when string) aws.Credentials {
			keys := retrieve(t, cache)
			if keys.AccessKeyID != want {
				t.Errorf("%s: got key %s, want %s", when, keys.AccessKeyID, want)
			}
			return keys
		}
		first := expect("1", "at first")
		cache.Reject(first)
		expect("1", "while the source has only just returned the rejected keys")
		cache.signIns.AllowRetry()
		second := expect("2", "when the user retries")
		time.Sleep(time.Minute)
		cache.Reject(first)
		expect("2", "after a late rejection of earlier keys")
		cache.Reject(second)
		expect("3", "after a rejection")
	})
}

func TestAContainersRoleKeepsTheCacheOfTheSDK(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		requests := 0
		agent := smithyhttp.ClientDoFunc(func(*http.Request) (*http.Response, error) {
			requests++
			response := httptest.NewRecorder()
			expiry := time.Now().Add(time.Hour).Format(time.RFC3339)
			fmt.Fprintf(response, `{"AccessKeyId": "TASK", "SecretAccessKey": "x", "Expiration": %q}`, expiry)
			return response.Result(), nil
		})
		provider := endpointcreds.New("http://127.0.0.1:9", func(o *endpointcreds.Options) { o.HTTPClient = agent })
		cache := cacheOf(aws.NewCredentialsCache(provider))
		cache.Reject(retrieve(t, cache))
		time.Sleep(time.Minute)
		retrieve(t, cache)
		if requests != 1 {
			t.Errorf("%d requests before the SDK's cache was due, want 1", requests)
		}
		<-cache.renewEarly(time.Hour).done
		if requests != 2 {
			t.Errorf("%d requests after an early renewal, want 2", requests)
		}
	})
}
