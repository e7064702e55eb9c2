package s3test

import (
	"crypto/sha256"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"
)

// memory has just enough of S3 for a team store.
type memory struct {
	latency time.Duration
	mu      sync.Mutex
	objects map[string][]byte
}

// Memory starts a server for benchmarks and returns its URL. Each request takes latency, and almost none of this machine's CPU.
func Memory(t testing.TB, latency time.Duration) string {
	server := httptest.NewServer(&memory{latency: latency, objects: map[string][]byte{}})
	t.Cleanup(server.Close)
	return server.URL
}

func (m *memory) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return
	}
	time.Sleep(m.latency)
	m.mu.Lock()
	defer m.mu.Unlock()
	old, found := m.objects[r.URL.Path]
	tag := fmt.Sprintf(`"%x"`, sha256.Sum256(old))
	switch put := r.Method == http.MethodPut; {
	case r.URL.Query().Has("prefix"):
		m.list(w, r.URL.Path, r.URL.Query().Get("prefix"))
	case put && found && r.Header.Get("If-Match") != tag:
		writeError(w, http.StatusPreconditionFailed, "PreconditionFailed")
	case put:
		m.objects[r.URL.Path] = body
	case found:
		w.Header().Set("ETag", tag)
		w.Write(old)
	default:
		writeError(w, http.StatusNotFound, "NoSuchKey")
	}
}

func (m *memory) list(w io.Writer, bucket, prefix string) {
	listed := map[string]bool{}
	fmt.Fprint(w, "<ListBucketResult>")
	for key := range m.objects {
		rest, below := strings.CutPrefix(key, bucket+"/"+prefix)
		if folder, _, _ := strings.Cut(rest, "/"); below && !listed[folder] {
			listed[folder] = true
			fmt.Fprintf(w, "<CommonPrefixes><Prefix>%s%s/</Prefix></CommonPrefixes>", prefix, folder)
		}
	}
	fmt.Fprint(w, "</ListBucketResult>")
}

func writeError(w http.ResponseWriter, status int, code string) {
	w.WriteHeader(status)
	fmt.Fprintf(w, "<Error><Code>%s</Code><Message>refused</Message></Error>", code)
}
