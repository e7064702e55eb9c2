package session

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials/logincreds"
	"github.com/aws/aws-sdk-go-v2/service/signin"
)

const (
	// The keys of `aws login` last 15 minutes, so keys that have freshLoginLife left are not worth renewing.
	freshLoginLife = 14 * time.Minute
	loginTimeout   = 15 * time.Second
)

// login is a session of `aws login`, whose keys and refresh token are in a cache file that all AWS tools share.
type login struct {
	session string // the profile's login_session
	cfg     aws.Config
}

// renew replaces the keys in the cache file before they expire. The SDK renews only expired keys, so renew gives the
// SDK a copy of the file in which the keys have expired. The renewed copy then replaces the file, because a renewal
// also issues a new refresh token. After a failure, the file is unchanged.
func (l login) renew(ctx context.Context) error {
	// Cancelling a request that AWS has already received would lose the new refresh token.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), loginTimeout)
	defer cancel()
	path, err := logincreds.StandardCachedTokenFilepath(l.session, os.Getenv("AWS_LOGIN_CACHE_DIRECTORY"))
	if err != nil {
		return err
	}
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
	client := signin.NewFromConfig(l.cfg, func(o *signin.Options) { o.Credentials = nil })
	if _, err := logincreds.New(client, draft.Name()).Retrieve(ctx); err != nil {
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
