package session

import (
	"context"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// secretReads change nothing, but hand out a secret or a credential.
var secretReads = []string{"GetSecretValue", "BatchGetSecretValue", "GetAuthorizationToken", "GetObject"}

// ForbidWrites makes the session, and all that derive from it, refuse every operation but the reads. It cannot be undone.
func (s *Session) ForbidWrites() { s.readOnly.Store(true) }

type templateKey struct{}

// ForTemplate marks the read of an object that a template names as a part of itself. A session that may only read allows that one.
func ForTemplate(ctx context.Context) context.Context {
	return context.WithValue(ctx, templateKey{}, true)
}

// permit refuses an operation before anything is sent, if the session may only read.
func (s *Service) permit(ctx context.Context, operation string) error {
	mayBeSecret := slices.Contains(secretReads, operation) && ctx.Value(templateKey{}) == nil
	harmless := reads(operation) && !mayBeSecret
	if harmless || !s.readOnly.Load() {
		return nil
	}
	return &resource.Error{
		Kind:     resource.AccessDenied,
		Op:       operation,
		Executed: resource.No,
		Err:      words.InspectOnlyReads.With(),
	}
}
