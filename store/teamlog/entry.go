package teamlog

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"reclaim/engine/model/record"
)

// Format is the version of the bucket's layout and of an entry's encoding.
const Format = 1

// maxBody bounds an unpacked entry, in bytes.
const maxBody = 1 << 30

// Position names an entry of a log. The zero Position is before the first.
type Position struct {
	Number uint64 `json:"number"`
	Digest string `json:"digest"` // SHA-256 of the entry, which contains the digest of the one before
}

// Header is the first line of an entry.
type Header struct {
	Format  int      `json:"reclaim"`
	Schema  int      `json:"schema"`
	Follows Position `json:"follows"`
	ID      string   `json:"id"`            // random, so that no two writers send the same bytes
	Run     string   `json:"run,omitempty"` // the run that wrote it under its lock
	By      string   `json:"by"`
}

// Change sets or deletes one row of a stack. The key does not name the stack, so an entry cannot change another one.
type Change struct {
	Table, Key string
	Value      []byte
	Delete     bool
}

// Entry is one commit, or a snapshot of all rows.
type Entry struct {
	Header
	Changes  []Change
	Snapshot bool

	At       Position  // where the log stands after it
	Modified time.Time // by the server's clock
	Written  time.Time // the same moment on this machine's clock
	IsDated  bool      // Written is right even if this machine's clock is wrong; see bucket.Object.HasServerAge
}

// changeLine precedes each value in the body.
type changeLine struct {
	Table  string `json:"table"`
	Key    string `json:"key"`
	Size   int    `json:"size,omitempty"`
	Delete bool   `json:"delete,omitempty"`
}

// A compressor takes about a megabyte, far more than most entries.
var compressors = sync.Pool{New: func() any { return gzip.NewWriter(nil) }}

// encode returns a line of JSON followed by the gzipped changes. It writes plain values to memory, which cannot fail.
func encode(h Header, changes []Change) []byte {
	var b bytes.Buffer
	_ = json.NewEncoder(&b).Encode(h)
	body := compressors.Get().(*gzip.Writer)
	defer compressors.Put(body)
	body.Reset(&b)
	lines := json.NewEncoder(body)
	for _, c := range changes {
		_ = lines.Encode(changeLine{c.Table, c.Key, len(c.Value), c.Delete})
		_, _ = body.Write(c.Value)
		io.WriteString(body, "\n")
	}
	body.Close()
	return b.Bytes()
}

func decode(b []byte, schema int) (e Entry, err error) {
	header, packed, _ := bytes.Cut(b, []byte("\n"))
	if err := json.Unmarshal(header, &e.Header); err != nil {
		return e, fmt.Errorf("%w: %w", ErrCorrupt, err)
	}
	if e.Format > Format || e.Schema > schema {
		return e, fmt.Errorf("%w; update reclaim", record.ErrNewer)
	}
	e.Changes, err = decodeChanges(packed)
	if err != nil {
		return e, fmt.Errorf("%w: %w", ErrCorrupt, err)
	}
	return e, nil
}

func decodeChanges(packed []byte) (changes []Change, err error) {
	z, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, err
	}
	body, err := io.ReadAll(io.LimitReader(z, maxBody+1))
	if err != nil {
		return nil, err
	}
	if len(body) > maxBody {
		return nil, errors.New("it is larger than 1 GiB")
	}
	for len(body) > 0 {
		line, rest, _ := bytes.Cut(body, []byte("\n"))
		var c changeLine
		if err := json.Unmarshal(line, &c); err != nil {
			return nil, err
		}
		if c.Size < 0 || c.Size >= len(rest) {
			return nil, io.ErrUnexpectedEOF
		}
		changes = append(changes, Change{c.Table, c.Key, rest[:c.Size], c.Delete})
		body = rest[c.Size+1:]
	}
	return changes, nil
}

func digest(b []byte) string { return fmt.Sprintf("%x", sha256.Sum256(b)) }
