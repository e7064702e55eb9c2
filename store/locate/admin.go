package locate

import (
	"cmp"
	"context"
	"strings"
	"time"

	"reclaim/engine/model/access"
	"reclaim/engine/model/record"
	"reclaim/store"
	"reclaim/store/s3bucket"
)

// Admin runs the operations on whole stores, by location.
type Admin struct {
	Defaults
	Log store.Logf
}

// Template returns the CloudFormation template of a store in S3.
func (Admin) Template(location string) ([]byte, error) {
	at, err := s3bucket.Parse(location)
	if err != nil {
		return nil, err
	}
	return at.Template()
}

// Permissions returns what IAM must allow for a store. Only one in AWS's own S3 needs anything.
func (Admin) Permissions(location string, planOnly bool) ([]access.Statement, error) {
	if !strings.HasPrefix(location, "s3:") {
		return nil, nil
	}
	at, err := s3bucket.Parse(location)
	if err != nil || at.Endpoint != "" {
		return nil, err
	}
	return at.Permissions(planOnly), nil
}

// Init calls store.Init.
func (a Admin) Init(ctx context.Context, location string) (created bool, err error) {
	p, err := a.Place(ctx, location)
	if err != nil {
		return false, err
	}
	return store.Init(ctx, p, a.Log)
}

// Upgrade calls store.Upgrade.
func (a Admin) Upgrade(ctx context.Context, location string, despiteLocks bool) (upgraded bool, err error) {
	p, err := a.Place(ctx, location)
	if err != nil {
		return false, err
	}
	return store.Upgrade(ctx, p, despiteLocks, a.Log)
}

// Move calls store.Move.
func (a Admin) Move(ctx context.Context, from, to string) (record.Transfer, error) {
	source, sourceErr := a.Place(ctx, from)
	dest, destErr := a.Place(ctx, to)
	if err := cmp.Or(sourceErr, destErr); err != nil {
		return record.Transfer{}, err
	}
	return store.Move(ctx, source, dest, a.Log)
}

// Restore calls store.Restore.
func (a Admin) Restore(ctx context.Context, from, to string, until time.Time) (record.Transfer, error) {
	source, sourceErr := a.Place(ctx, from)
	dest, destErr := a.Place(ctx, to)
	if err := cmp.Or(sourceErr, destErr); err != nil {
		return record.Transfer{}, err
	}
	return store.Restore(ctx, source, dest, until, a.Log)
}
