// Package encrypted encrypts files of any size with a store's key.
//
// A file is a heading, a random ID, and one or more chunks. Each chunk is a length of four bytes, and the result of
// value.Sealer.Encrypt for a label and at most 1 MiB of content. The label has the file's ID and the chunk's number, so
// a chunk is valid in only one place. Only the last chunk is not full, so a truncated file lacks its end.
package encrypted

import (
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"strings"

	"reclaim/engine/model/value"
)

const (
	heading   = "reclaim encrypted file 1\n"
	idSize    = 16
	chunkSize = 1 << 20
	// maxEncrypted leaves room for a chunk's label, nonce and tag.
	maxEncrypted = chunkSize + 1024
)

// The reasons why Decrypt refuses a file.
var (
	ErrNotEncrypted = errors.New("not an encrypted file")
	ErrOtherKey     = errors.New("encrypted with another key, or damaged at its start")
	ErrDamaged      = errors.New("incomplete or damaged")
)

func label(id []byte, number int) string { return fmt.Sprintf("%s%x %d\n", heading, id, number) }

// Encrypt writes all of from in encrypted form. The sealer must have a key.
func Encrypt(to io.Writer, from io.Reader, sealer value.Sealer) error {
	id := make([]byte, idSize)
	rand.Read(id) // never fails
	if _, err := to.Write(append([]byte(heading), id...)); err != nil {
		return err
	}
	for number := 0; ; number++ {
		content, err := readUpTo(from, chunkSize)
		if err != nil {
			return err
		}
		chunk := sealer.Encrypt(label(id, number) + string(content))
		_, err = to.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(chunk))), chunk...))
		if err != nil || len(content) < chunkSize {
			return err
		}
	}
}

// Decrypt reverses Encrypt. After an error, the caller must discard what was written.
func Decrypt(to io.Writer, from io.Reader, sealer value.Sealer) error {
	start, err := readUpTo(from, len(heading))
	if err != nil {
		return err
	}
	if string(start) != heading {
		return ErrNotEncrypted
	}
	id, err := readExactly(from, idSize)
	if err != nil {
		return err
	}
	for number := 0; ; number++ {
		content, err := decryptChunk(from, sealer, id, number)
		if err != nil {
			return err
		}
		if _, err := io.WriteString(to, content); err != nil {
			return err
		}
		if len(content) < chunkSize {
			return checkEnd(from)
		}
	}
}

func decryptChunk(from io.Reader, sealer value.Sealer, id []byte, number int) (string, error) {
	prefix, err := readExactly(from, 4)
	if err != nil {
		return "", err
	}
	size := binary.BigEndian.Uint32(prefix)
	if size > maxEncrypted {
		return "", ErrDamaged
	}
	chunk, err := readExactly(from, int(size))
	if err != nil {
		return "", err
	}
	text, isAuthentic := sealer.Decrypt(chunk)
	content, isInPlace := strings.CutPrefix(text, label(id, number))
	switch {
	case !isAuthentic && number == 0:
		return "", ErrOtherKey
	case !isAuthentic, !isInPlace:
		return "", ErrDamaged
	}
	return content, nil
}

func checkEnd(from io.Reader) error {
	more, err := readUpTo(from, 1)
	if len(more) > 0 {
		return ErrDamaged
	}
	return err
}

func readUpTo(from io.Reader, size int) ([]byte, error) {
	return io.ReadAll(io.LimitReader(from, int64(size)))
}

func readExactly(from io.Reader, size int) ([]byte, error) {
	read, err := readUpTo(from, size)
	if err == nil && len(read) < size {
		return nil, ErrDamaged
	}
	return read, err
}
