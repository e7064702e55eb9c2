package value

import "testing"

func TestASecretIsMaskedInItsEncodings(t *testing.T) {
	secret := Of(`pä\s "w/<d`).AsSensitive()
	sealer := mustSucceed(NewSealer(make([]byte, 32)))
	for name, encoded := range map[string]string{
		"plain":         `pä\s "w/<d`,
		"Go's JSON":     `pä\\s \"w/\u003cd`,
		"Python's JSON": `p\u00e4\\s \"w/<d`,
		"PHP's JSON":    `p\u00e4\\s \"w\/<d`,
		"query":         `p%C3%A4%5Cs+%22w%2F%3Cd`,
		"path":          `p%c3%a4%5cs%20%22w/%3cd`,
	} {
		for _, known := range []Value{secret, sealer.Seal(secret)} {
			finder := NewFinder(sealer, IsTooShort)
			finder.Learn(known)
			if got := finder.Hide("login="+encoded+" failed", "*"); got != "login=* failed" {
				t.Errorf("%s, known as %s: %s", name, known.Kind(), got)
			}
		}
	}
}
