package value

import (
	"bytes"
	"testing"
)

func TestOnlyTheSameKeyDecrypts(t *testing.T) {
	ours, _ := NewSealer(bytes.Repeat([]byte("a"), 32))
	theirs, _ := NewSealer(bytes.Repeat([]byte("b"), 32))
	encrypted := ours.Encrypt("swordfish")
	if text, ok := ours.Decrypt(encrypted); !ok || text != "swordfish" || bytes.Contains(encrypted, []byte("swordfish")) {
		t.Errorf("%q gives %q, %v", encrypted, text, ok)
	}
	if !bytes.Equal(encrypted, ours.Encrypt("swordfish")) {
		t.Error("equal texts give different bytes")
	}
	for why, c := range map[string]struct {
		sealer    Sealer
		encrypted []byte
	}{"another key": {theirs, encrypted}, "no key": {Sealer{}, encrypted}, "cut": {ours, encrypted[:20]}, "empty": {ours, nil}} {
		if text, ok := c.sealer.Decrypt(c.encrypted); ok {
			t.Errorf("%s: %q", why, text)
		}
	}
}
