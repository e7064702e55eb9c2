package project

import (
	"context"

	"reclaim/engine/support/optional"
)

// GitUser returns the name with which git would sign a commit in the working folder, or "" if none is configured.
func GitUser(ctx context.Context) string {
	ctx, cancel := context.WithTimeout(ctx, GitTimeout)
	defer cancel()
	return optional.Value(gitIn(ctx, ".")("config", "user.name"))
}
