package session

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials/logincreds"
	awssignin "github.com/aws/aws-sdk-go-v2/service/signin"
	"github.com/aws/aws-sdk-go-v2/service/signin/types"

	"reclaim/engine/support/optional"
	"reclaim/engine/support/signin"
)

// The keys of `aws login` last 15 minutes, so keys that have freshLoginLife left are not worth renewing.
const freshLoginLife = 14 * time.Minute

// login is a session of `aws login`, whose keys and refresh token are in a cache file that all AWS tools share.
type login struct {
	session string // the profile's login_session
	region  string // the profile's Region, or ""
	cfg     aws.Config
	signIns *signin.Coordinator
}

// fetch returns the keys in the cache file, and renews them first if they would not last.
func (l login) fetch(ctx context.Context, r keyRequest) (aws.Credentials, error) {
	path, err := logincreds.StandardCachedTokenFilepath(l.session, os.Getenv("AWS_LOGIN_CACHE_DIRECTORY"))
	if err != nil {
		return aws.Credentials{}, err
	}
	unlock, err := l.signIns.LockTokens(ctx)
	if err != nil {
		return aws.Credentials{}, err
	}
	defer unlock()
	file := logincreds.New(l, path)
	keys, err := file.Retrieve(ctx)
	if err == nil && expiresWithin(keys, min(r.life, freshLoginLife)) {
		optional.Step(l.renew(ctx, path)) // After a failure, the file still has the old keys.
		keys, err = file.Retrieve(ctx)
	}
	if err != nil {
		return aws.Credentials{}, markOutage("AWS Sign-In", loginError{err})
	}
	return keys, nil
}

// loginError is a failure to get the keys of a login. The advice is to log in again, whatever the error code.
type loginError struct{ error }

func (e loginError) Unwrap() error { return e.error }

// CreateOAuth2Token implements logincreds.TokenAPIClient. Only the Region of the login renews its keys
// (aws/aws-cli#10613). That is usually the profile's Region. After `aws login --region`, it may be the Region of the
// other calls, which is asked second.
func (l login) CreateOAuth2Token(ctx context.Context, in *awssignin.CreateOAuth2TokenInput,
	opts ...func(*awssignin.Options)) (*awssignin.CreateOAuth2TokenOutput, error) {
	first := cmp.Or(l.region, l.cfg.Region)
	out, firstErr := l.client(first).CreateOAuth2Token(ctx, in, opts...)
	if firstErr == nil || first == l.cfg.Region {
		return out, firstErr
	}
	out, err := l.client(l.cfg.Region).CreateOAuth2Token(ctx, in, opts...)
	if _, isUnknownThere := errors.AsType[*types.ValidationException](err); isUnknownThere {
		return nil, firstErr // The first error has the cause, such as the end of the session.
	}
	return out, err
}

func (l login) client(region string) *awssignin.Client {
	return awssignin.NewFromConfig(l.cfg, func(o *awssignin.Options) {
		o.Region = region
		o.Credentials = nil
	})
}

// renew replaces the keys in the cache file before they expire. The SDK renews only expired keys, so renew gives the
// SDK a copy of the file in which the keys have expired. The renewed copy then replaces the file, because a renewal
// also issues a new refresh token. After a failure, the file is unchanged.
func (l login) renew(ctx context.Context, path string) error {
	token, err := readAsExpired(path)
	if err != nil {
		return err
	}
	draft, err := os.CreateTemp(filepath.Dir(path), "renewal-*.tmp")
	if err != nil {
		return err
	}
	defer os.Remove(draft.Name())
	_, err = draft.Write(token)
	if err := errors.Join(err, draft.Close()); err != nil {
		return err
	}
	if _, err := logincreds.New(l, draft.Name()).Retrieve(ctx); err != nil {
		return err
	}
	return os.Rename(draft.Name(), path)
}

// readAsExpired returns the content of a cache file, with the expiry of its keys moved into the past.
func readAsExpired(path string) ([]byte, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var token map[string]any
	if err := json.Unmarshal(content, &token); err != nil {
		return nil, err
	}
	keys, ok := token["accessToken"].(map[string]any)
	if !ok {
		return nil, errors.New("the login cache has no keys")
	}
	keys["expiresAt"] = time.Unix(0, 0).UTC()
	return json.Marshal(token)
}
