package session

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
)

func TestAwaitRenewalWaitsOnlyForKeysThatExpireWithinAMinute(t *testing.T) {
	for left, want := range map[time.Duration]string{50 * time.Second: "NEW", 2 * time.Minute: "OLD"} {
		synctest.Test(t, func(t *testing.T) {
			keys := aws.Credentials{AccessKeyID: "OLD", SecretAccessKey: "x", CanExpire: true, Expires: time.Now().Add(left)}
			renewsOnlyExpired := aws.CredentialsProviderFunc(func(context.Context) (aws.Credentials, error) {
				if keys.Expired() {
					keys.AccessKeyID = "NEW"
					keys.Expires = time.Now().Add(time.Hour)
				}
				return keys, nil
			})
			s := &Session{creds: &credentials{cache: cacheOf(aws.NewCredentialsCache(renewsOnlyExpired))}}
			if err := s.AwaitRenewal(t.Context(), time.Hour); err != nil {
				t.Fatal(err)
			}
			got, err := s.creds.Retrieve(t.Context())
			if err != nil || got.AccessKeyID != want {
				t.Errorf("with %s left, the key is %s, want %s (error: %v)", left, got.AccessKeyID, want, err)
			}
		})
	}
}
