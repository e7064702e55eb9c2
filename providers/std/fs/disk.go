package fs

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"golang.org/x/sys/unix"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// disk has the file operations of both providers. It caches no contents.
type disk struct {
	machine string
	folders folders
}

// locate returns a key's path. Another machine's key is denied, not absent, because its files cannot be seen from here (S2).
func (d *disk) locate(op string, key resource.Key) (string, error) {
	if key[keyMachine] != d.machine {
		return "", &resource.Error{
			Kind: resource.AccessDenied, Op: op, Executed: resource.No,
			Err: fmt.Errorf("%q is on machine %q, this is %q; run the command there", key[paramPath], key[keyMachine], d.machine),
		}
	}
	return key[paramPath], checkPath(op, key[paramPath])
}

// checkPath refuses a path that has more than one spelling, or that belongs to Reclaim itself.
func checkPath(op, path string) error {
	switch {
	case !utf8.ValidString(path) || strings.ContainsFunc(path, unicode.IsControl):
		return refuse(op, "Path %q contains control characters or is not UTF-8; choose another", path)
	case !filepath.IsAbs(path):
		return refuse(op, "Path %q is not absolute", path)
	case path != filepath.Clean(path) || path == "/":
		return refuse(op, "Path %q is not the plain path of a file; write %q", path, filepath.Clean(path))
	case strings.HasPrefix(filepath.Base(path), tempPrefix):
		return refuse(op, "Path %q has the name of one of Reclaim's temporary files; choose another", path)
	case inStore(path): // a plan would show hash.key, and an adoption overwrite it
		return refuse(op, "Path %q is in Reclaim's own state; choose another", path)
	}
	return nil
}

func inStore(path string) bool { return strings.Contains("/"+path+"/", "/"+storeFolder+"/") }

// resolve follows the links in the part of a path that exists.
func resolve(path string) string {
	if resolved, err := filepath.EvalSymlinks(path); err == nil {
		return resolved
	}
	if dir := filepath.Dir(path); dir != path {
		return filepath.Join(resolve(dir), filepath.Base(path))
	}
	return path
}

// fileState is the result of reading a regular file.
type fileState struct {
	info fileInfo
	sha  string // base64
	text []byte // nil when longer than MaxContent
}

// inspect reads the file at path. It follows no link and never waits for the other end of a FIFO.
func (d *disk) inspect(ctx context.Context, op, path string) (*fileState, error) {
	info, err := lstat(path)
	if err != nil {
		return nil, readFailed(op, err)
	}
	if !info.isRegular() { // opening a device can have side effects
		return nil, notPlain(op, path, info)
	}
	f, err := openRaw(path)
	if errors.Is(err, unix.ELOOP) {
		return nil, mismatch(op, "%s became a symbolic link while it was read; try again", path)
	}
	if err != nil {
		return nil, readFailed(op, err)
	}
	defer f.close()
	info, err = f.stat()
	if err != nil {
		return nil, readFailed(op, err)
	}
	if !info.isRegular() {
		return nil, notPlain(op, path, info)
	}
	return readAll(ctx, op, f, info)
}

// plainRead opens for reading without following a link at the end, and without waiting for a FIFO's writer.
const plainRead = unix.O_RDONLY | unix.O_NOFOLLOW | unix.O_NONBLOCK

func openPlain(path string) (*os.File, error) { return os.OpenFile(path, plainRead, 0) }

// hashOf returns the SHA-256 of a reader's bytes, in base64.
func hashOf(ctx context.Context, r io.Reader) (string, error) {
	h := sha256.New()
	_, err := io.Copy(h, contextReader{ctx, r})
	return encode(h.Sum(nil)), err
}

// readAll hashes f, and keeps its bytes when they are few enough.
func readAll(ctx context.Context, op string, f rawFile, info fileInfo) (*fileState, error) {
	s := &fileState{info: info}
	var err error
	if size := info.size; size <= MaxContent {
		buf := make([]byte, size+1) // one extra byte shows whether the file grew
		var n int
		n, err = io.ReadAtLeast(f, buf, int(max(size, 1)))
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			err = nil
		}
		s.text = buf[:n]
		sum := sha256.Sum256(s.text)
		s.sha = encode(sum[:])
	} else {
		s.sha, err = hashOf(ctx, f)
	}
	if err != nil {
		return nil, readFailed(op, err)
	}
	after, err := f.stat()
	if err != nil {
		return nil, readFailed(op, err)
	}
	if after.size != info.size || after.modified != info.modified {
		return nil, &resource.Error{
			Kind: resource.Busy, Op: op, Executed: resource.No,
			Err: fmt.Errorf("%s was written to while it was read; try again", f.path),
		}
	}
	return s, nil
}

func notPlain(op, path string, info fileInfo) error {
	return &resource.Error{
		Kind: resource.ReadInvalid, Op: op, Executed: resource.No,
		Err: fmt.Errorf("%s is %s and not a plain file; it is left alone. Move it away, or choose another Path",
			path, kindOfFile(info.fileType())),
	}
}

func kindOfFile(m os.FileMode) string {
	switch {
	case m.IsDir():
		return "a folder"
	case m&os.ModeSymlink != 0:
		return "a symbolic link"
	case m&os.ModeNamedPipe != 0:
		return "a FIFO"
	case m&os.ModeSocket != 0:
		return "a socket"
	case m&os.ModeDevice != 0:
		return "a device"
	default:
		return "a special file"
	}
}

// All observations share these. They are read-only.
var (
	gaps = map[value.Path]resource.Gap{
		paramSource: {Kind: resource.GapWriteOnly, Reason: "a file does not record its source"},
	}
	sources = map[string]string{"object": "lstat and read"}
)

// observation builds what both types report. It takes ownership of params.
func (s *fileState) observation(key resource.Key, params value.Map) *resource.Observation {
	params[paramPath] = value.Of(key[paramPath])
	return &resource.Observation{
		Key:      key,
		Params:   params,
		Output:   output(key[paramPath], s.sha, s.info.size),
		Gaps:     gaps,
		ServedAt: time.Now(),
		Ready:    true,
		Sources:  sources,
	}
}

func output(path, sha string, size int64) value.Map {
	return value.Map{paramPath: value.Of(path), outputSha256: value.Of(sha), outputSize: value.Of(size)}
}

// octal is the written form of permissions, as it is compared: four digits.
func octal[Mode uint32 | os.FileMode](mode Mode) string {
	const fifthDigit = 0o10000 // keeps the leading zeros
	return strconv.FormatUint(uint64(mode|fifthDigit), 8)[1:]
}

func encode(sum []byte) string { return base64.StdEncoding.EncodeToString(sum) }

// contextReader is a reader that ends with its context.
type contextReader struct {
	ctx context.Context
	r   io.Reader
}

func (p contextReader) Read(b []byte) (int, error) {
	if err := p.ctx.Err(); err != nil {
		return 0, err
	}
	return p.r.Read(b)
}
