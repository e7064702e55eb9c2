package session_test

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/session"
)

// S22
func TestOnlyARefusalAboutAnExistingObjectIsAConflict(t *testing.T) {
	for _, c := range []struct {
		code, message string
		want          resource.Conflict
	}{
		{"InvalidRequest", "User pool already has a domain configured.", resource.OnlyOne},
		{"DuplicateListener", "", resource.Duplicate},
		{"Resource.AlreadyAssociated", "", resource.Duplicate},
		{"InvalidRequest", "A policy called p already exists.", resource.Duplicate},

		{"InvalidRequest", "A rule can only have one 'host-header' condition", ""},
		{"InvalidInput", "Duplicate tag keys found. Please note that Tag keys are case insensitive.", ""},
	} {
		if got := session.ConflictIn(c.code, c.message); got != c.want {
			t.Errorf("%s, %q: the conflict is %q, want %q", c.code, c.message, got, c.want)
		}
	}
}
