package awssim

import (
	"encoding/base64"
	"slices"
	"strings"
)

// page returns up to limit items in key order, and the next token or "". ok is false for a token that it did not issue.
// A token names the last key, so changes between pages shift nothing.
func page[T any](items []T, key func(T) string, token string, limit int) (out []T, next string, ok bool) {
	items = slices.Clone(items)
	slices.SortFunc(items, func(a, b T) int { return strings.Compare(key(a), key(b)) })
	if token != "" {
		after, err := base64.RawURLEncoding.DecodeString(token)
		if err != nil || !strings.HasPrefix(string(after), "after:") {
			return nil, "", false
		}
		last := strings.TrimPrefix(string(after), "after:")
		items = slices.DeleteFunc(items, func(i T) bool { return key(i) <= last })
	}
	if len(items) <= limit {
		return items, "", true
	}
	items = items[:limit]
	return items, base64.RawURLEncoding.EncodeToString([]byte("after:" + key(items[limit-1]))), true
}

// listing is one page of a JSON list. The last page has no token.
func listing(member string, items any, tokenMember, token string) map[string]any {
	out := map[string]any{member: items}
	if token != "" {
		out[tokenMember] = token
	}
	return out
}
