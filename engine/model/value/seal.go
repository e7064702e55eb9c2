package value

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"strconv"
)

// Sealer turns sensitive values into keyed hashes (S32). The zero Sealer has no key: what it seals can never
// be compared again.
type Sealer struct {
	key      []byte
	keyCheck string
}

// NewSealer returns a Sealer with a key of at least 32 bytes.
func NewSealer(key []byte) (Sealer, error) {
	if len(key) < 32 {
		return Sealer{}, errors.New("hash key: want at least 32 bytes")
	}
	s := Sealer{key: bytes.Clone(key)}
	s.keyCheck = s.Sum(nil)
	return s, nil
}

// KeyCheck returns the Sum of no bytes, which differs from key to key.
func (s Sealer) KeyCheck() string { return s.keyCheck }

// HasKey reports whether hashes made by s can be compared.
func (s Sealer) HasKey() bool { return len(s.key) > 0 }

// Seal replaces every sensitive part of v with its Hash. A sensitive value with unknown parts becomes one sensitive Unknown.
func (s Sealer) Seal(v Value) Value {
	if !v.HasSensitive() {
		return v
	}
	if v.sensitive {
		switch {
		case v.kind == Hash || v.kind == Unknown:
			return v
		case v.HasUnknown():
			return Wait(v.Waits()...).AsSensitive()
		}
		//seed:seal
		return HashOf(s.hash(v))
	}
	switch d := v.data.(type) {
	case []Value:
		v.data = mapItems(d, s.Seal)
	case Map:
		v.data = s.SealMap(d)
	}
	return v
}

// SealMap seals every member of m. A map without sensitive parts is returned as it is, nil too.
func (s Sealer) SealMap(m Map) Map {
	if !OfMap(m).HasSensitive() {
		return m
	}
	return mapFields(m, s.Seal)
}

// Sum is the keyed hash of some bytes; "" without a key.
func (s Sealer) Sum(text []byte) string {
	if !s.HasKey() {
		return ""
	}
	mac := hmac.New(sha256.New, s.key)
	mac.Write(text)
	return hex.EncodeToString(mac.Sum(nil))
}

// noKey is the text of a Hash that was made without a key.
const noKey = "no-key"

func (s Sealer) hash(v Value) string {
	if !s.HasKey() {
		return noKey
	}
	return s.Sum(appendCanonical(nil, v, true))
}

// Matches compares a Hash with a plain value under the key. ok is false when there is no key to compare with, or a value
// that was never hashed with one.
func (s Sealer) Matches(h, plain Value) (equal, ok bool) {
	if !s.HasKey() || !h.keyed() {
		return false, false
	}
	if plain.kind == Hash {
		return hmac.Equal([]byte(h.text), []byte(plain.text)), plain.keyed()
	}
	return hmac.Equal([]byte(h.text), []byte(s.hash(plain))), true
}

// keyed reports whether v is a keyed hash: not one made without a key, nor the marker of a value stored unsealed.
func (v Value) keyed() bool { return v.kind == Hash && v.text != "" && v.text != noKey }

// Digest returns the SHA-256 over v with sorted keys, numbers as written. Seal first: sensitive parts enter only as the
// marker they are stored as.
func Digest(v Value) [32]byte {
	return sha256.Sum256(appendCanonical(make([]byte, 0, 128), v, false))
}

// DigestMap is Digest of an object.
func DigestMap(m Map) [32]byte { return Digest(OfMap(m)) }

// appendCanonical appends a canonical encoding. With reveal it includes secrets and normalizes numbers, so that Equal values hash alike.
// Only markers begin with $.
func appendCanonical(b []byte, v Value, reveal bool) []byte {
	switch {
	case v.sensitive && !reveal, v.kind == Unknown, v.kind == Hash:
		mark := mustSucceed(json.Marshal(v.WithoutParts()))
		return append(append(b, '$'), mark...)
	case v.kind == List:
		b = append(b, '[')
		for i, e := range v.Items() {
			if i > 0 {
				b = append(b, ',')
			}
			b = appendCanonical(b, e, reveal)
		}
		return append(b, ']')
	case v.kind == Object:
		b = append(b, '{')
		for i, k := range v.Fields().Keys() {
			if i > 0 {
				b = append(b, ',')
			}
			b = append(strconv.AppendQuote(b, k), ':')
			b = appendCanonical(b, v.Fields()[k], reveal)
		}
		return append(b, '}')
	case v.kind == String:
		return strconv.AppendQuote(b, v.Reveal()) // bytes that are not UTF-8 stay apart, as they do not in JSON
	case v.kind == Number && reveal:
		return append(b, canonicalNumber(v.Reveal())...)
	case v.kind == Number || v.kind == Bool:
		return append(b, v.Reveal()...)
	default:
		return append(b, "null"...)
	}
}
