package macro

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"reclaim/engine/input/template"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/optional"
)

// cacheLife bounds the cache's size, and how long a fix in SAM itself goes unnoticed.
const cacheLife = 7 * 24 * time.Hour

// key names and encrypts one expansion, which may contain secrets (S32). Only the same template and parameters give the key again.
type key struct {
	id     string
	secret []byte
	cipher cipher.AEAD
}

func (e *Expander) keyOf(x template.Expansion) key {
	request := fmt.Appendf(nil, "%q %q %s", e.Scope, reveal(x.Parameters), x.Body)
	secret := sum([]byte(e.Sealer.Sum(request)), request)
	block := invariant.Must(aes.NewCipher(sum(secret, []byte("key")))) // neither fails with a key of 32 bytes
	gcm := invariant.Must(cipher.NewGCM(block))
	return key{id: hex.EncodeToString(sum(secret, []byte("id"))), secret: secret, cipher: gcm}
}

// sum returns the HMAC of a text.
func sum(secret, text []byte) []byte {
	mac := hmac.New(sha256.New, secret)
	mac.Write(text)
	return mac.Sum(nil)
}

// seal gives equal bytes for equal text, so equal plans keep their fingerprint.
func (k key) seal(text []byte) []byte {
	size := k.cipher.NonceSize()
	iv := sum(sum(k.secret, []byte("iv")), text)[:size:size]
	return k.cipher.Seal(iv, iv, text, nil)
}

func (k key) open(sealed []byte) ([]byte, bool) {
	size := k.cipher.NonceSize()
	if len(sealed) < size {
		return nil, false
	}
	text, err := k.cipher.Open(nil, sealed[:size], sealed[size:], nil)
	return text, err == nil
}

// cached drops old entries and returns one, or nil. The cache ignores errors: a missing or damaged entry only costs an expansion.
func (e *Expander) cached(id string) []byte {
	dir := filepath.Join(e.Dir, "cache")
	entries := optional.Value(os.ReadDir(dir))
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && e.Now().Sub(info.ModTime()) > cacheLife {
			os.Remove(filepath.Join(dir, entry.Name()))
		}
	}
	return optional.Value(os.ReadFile(filepath.Join(dir, id)))
}

func (e *Expander) cache(id string, sealed []byte) {
	if dir := filepath.Join(e.Dir, "cache"); os.MkdirAll(dir, 0o700) == nil {
		optional.Step(os.WriteFile(filepath.Join(dir, id), sealed, 0o600))
	}
}
