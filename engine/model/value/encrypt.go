package value

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/json"
	"slices"
)

// Encrypt returns a text in a form that only Decrypt of the same key can read; nil without a key.
// Equal texts give equal bytes, so that equal plans keep their fingerprint. That tells no more than their hashes do.
func (s Sealer) Encrypt(text string) []byte {
	if !s.HasKey() {
		return nil
	}
	aead := s.aead()
	nonce := slices.Clip(s.derive("iv " + text)[:aead.NonceSize()])
	return aead.Seal(nonce, nonce, []byte(text), nil)
}

// Decrypt reverses Encrypt. ok is false if the bytes are damaged, or were encrypted under another key.
func (s Sealer) Decrypt(encrypted []byte) (text string, ok bool) {
	aead := s.aead()
	size := aead.NonceSize()
	if !s.HasKey() || len(encrypted) < size {
		return "", false
	}
	plain, err := aead.Open(nil, encrypted[:size], encrypted[size:], nil)
	return string(plain), err == nil
}

func (s Sealer) aead() cipher.AEAD {
	block := mustSucceed(aes.NewCipher(s.derive("key"))) // The key has 32 bytes.
	return mustSucceed(cipher.NewGCM(block))
}

// derive returns 32 secret bytes for one purpose. No value's canonical form begins with a zero byte, so no stored hash equals them.
func (s Sealer) derive(purpose string) []byte {
	mac := hmac.New(sha256.New, s.key)
	mac.Write([]byte("\x00encryption " + purpose))
	return mac.Sum(nil)
}

// EncryptValue is Encrypt for a value without unknown parts or hashes.
func (s Sealer) EncryptValue(v Value) []byte {
	return s.Encrypt(string(mustSucceed(json.Marshal(Of(v.Plain())))))
}

// DecryptValue reverses EncryptValue. The result is an unmarked secret.
func (s Sealer) DecryptValue(encrypted []byte) (_ Value, ok bool) {
	text, ok := s.Decrypt(encrypted)
	v, err := ParseJSON([]byte(text))
	return v.AsUnmarked(), ok && err == nil
}
