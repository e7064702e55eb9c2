package testtool

import (
	"path/filepath"
	"testing"
)

// Botocore returns a Python that has AWS's API models. It is that of moto, whose botocore is as new as our facts.
func Botocore(t testing.TB) string {
	t.Helper()
	moto, err := filepath.EvalSymlinks(Need(t, "moto_server"))
	if err != nil {
		t.Fatal(err)
	}
	return Need(t, filepath.Join(filepath.Dir(moto), "python3"))
}
