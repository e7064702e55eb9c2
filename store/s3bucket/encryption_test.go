package s3bucket

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"reclaim/store/bucket"
)

const (
	kmsByDefault = `<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault>
		<SSEAlgorithm>aws:kms</SSEAlgorithm><KMSMasterKeyID>team-key</KMSMasterKeyID>
		</ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>`
	explicitDeny = "<Error><Code>AccessDenied</Code><Message>an explicit deny</Message></Error>"
)

func TestUploadsRepeatTheBucketsEncryption(t *testing.T) {
	var reads atomic.Int32
	b := servedBy(t, func(w http.ResponseWriter, r *http.Request) {
		const header = "X-Amz-Server-Side-Encryption"
		switch {
		case r.Method == http.MethodGet && reads.Add(1) == 1:
			http.Error(w, "<Error><Code>SlowDown</Code></Error>", http.StatusServiceUnavailable)
		case r.Method == http.MethodGet:
			fmt.Fprint(w, kmsByDefault)
		case r.Header.Get(header) != "aws:kms", r.Header.Get(header+"-Aws-Kms-Key-Id") != "team-key":
			http.Error(w, explicitDeny, http.StatusForbidden)
		}
	})
	if err := b.Create(t.Context(), "key", nil); err == nil || errors.Is(err, bucket.ErrDenied) {
		t.Errorf("want an error that is retried after the failed read, got %v", err)
	}
	err := errors.Join(b.Create(t.Context(), "key", nil), b.Swap(t.Context(), "key", "tag", nil))
	if err != nil || reads.Load() != 2 {
		t.Errorf("%d reads of the encryption, error: %v", reads.Load(), err)
	}
}

func TestARoleThatCannotReadTheEncryptionStillUploads(t *testing.T) {
	b := servedBy(t, func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, "/allowed") {
			http.Error(w, explicitDeny, http.StatusForbidden)
		}
	})
	if err := b.Create(t.Context(), "allowed", nil); err != nil {
		t.Error(err)
	}
	err := b.Create(t.Context(), "denied", nil)
	for _, want := range []string{"an explicit deny", readEncryption} {
		if !errors.Is(err, bucket.ErrDenied) || !strings.Contains(err.Error(), want) {
			t.Errorf("want a denial that mentions %q, got %v", want, err)
		}
	}
}
