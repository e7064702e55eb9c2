//go:build !linux

package fs

// syncTogether needs Linux. Elsewhere each file is synced separately.
func syncTogether([]*entryChange) (done bool) { return false }
