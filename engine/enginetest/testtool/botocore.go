package testtool

import (
	"path/filepath"
	"testing"
)

// Botocore returns a Python that has AWS's API models. It is that of ministack, whose botocore is as new as our facts.
func Botocore(t testing.TB) string {
	t.Helper()
	ministack, err := filepath.EvalSymlinks(Need(t, "ministack"))
	if err != nil {
		t.Fatal(err)
	}
	return Need(t, filepath.Join(filepath.Dir(ministack), "python3"))
}
