package encrypted

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/value"
)

func sealerOf(t *testing.T, letter string) value.Sealer {
	sealer, err := value.NewSealer([]byte(strings.Repeat(letter, 32)))
	if err != nil {
		t.Fatal(err)
	}
	return sealer
}

// encrypt returns an encrypted file as its start and its chunks.
func encrypt(t *testing.T, content string, sealer value.Sealer) (parts [][]byte) {
	var file bytes.Buffer
	if err := Encrypt(&file, strings.NewReader(content), sealer); err != nil {
		t.Fatal(err)
	}
	parts = append(parts, file.Next(len(heading)+idSize))
	for file.Len() > 0 {
		parts = append(parts, file.Next(4+int(binary.BigEndian.Uint32(file.Bytes()))))
	}
	return parts
}

func TestContentOfAnySizeComesBack(t *testing.T) {
	sealer := sealerOf(t, "a")
	for _, size := range []int{0, 1, chunkSize - 1, chunkSize, 2*chunkSize + 1} {
		content := strings.Repeat("password", chunkSize)[:size]
		file := slices.Concat(encrypt(t, content, sealer)...)
		var got strings.Builder
		err := Decrypt(&got, bytes.NewReader(file), sealer)
		if err != nil || got.String() != content || bytes.Contains(file, []byte("password")) {
			t.Errorf("of %d bytes, %d came back: %v", size, got.Len(), err)
		}
	}
}

func TestAChangedFileIsRefused(t *testing.T) {
	sealer := sealerOf(t, "a")
	content := strings.Repeat("x", 2*chunkSize)
	own := encrypt(t, content, sealer)
	start, first, second, last := own[0], own[1], own[2], own[3]
	flipped := slices.Clone(second)
	flipped[100] ^= 1
	for name, c := range map[string]struct {
		parts [][]byte
		want  error
	}{
		"empty":                     {nil, ErrNotEncrypted},
		"plain":                     {[][]byte{[]byte(content)}, ErrNotEncrypted},
		"of another store":          {encrypt(t, content, sealerOf(t, "b")), ErrOtherKey},
		"without chunks":            {[][]byte{start}, ErrDamaged},
		"cut between chunks":        {[][]byte{start, first, second}, ErrDamaged},
		"cut within a chunk":        {[][]byte{start, first[:100]}, ErrDamaged},
		"without a middle chunk":    {[][]byte{start, first, last}, ErrDamaged},
		"reordered":                 {[][]byte{start, second, first, last}, ErrDamaged},
		"with another file's chunk": {[][]byte{start, first, encrypt(t, content, sealer)[2], last}, ErrDamaged},
		"with a flipped bit":        {[][]byte{start, first, flipped, last}, ErrDamaged},
		"with a huge length":        {[][]byte{start, {255, 255, 255, 255}}, ErrDamaged},
		"with more at its end":      {[][]byte{start, first, second, last, {0}}, ErrDamaged},
	} {
		err := Decrypt(new(bytes.Buffer), bytes.NewReader(slices.Concat(c.parts...)), sealer)
		if !errors.Is(err, c.want) {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
	}
}
