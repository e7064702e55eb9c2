package value

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"
)

// This file finds known secrets in a text from outside (S32). For example, a function logs its NoEcho private key inside
// a JSON line. "reclaim logs" is not given the key, but the deploy has stored its Trace. The Finder hashes each part of
// the line that has the key's length, and so recognizes the key. finder_hashes.go has that search.

// A Trace is what the store keeps of a secret, so that a Finder can recognize the secret in a text.
type Trace struct {
	Hash   string `json:"hash"`
	Length int    `json:"length,omitempty"` // in bytes; 0 if the secret is not a string
}

type digest [sha256.Size]byte

// A Finder knows secrets by their texts, their traces or only their hashes. It is safe for concurrent use.
type Finder struct {
	sealer Sealer
	skips  func(secret string) bool

	mu       sync.RWMutex
	texts    map[string]bool
	learned  map[Trace]bool  // of the secrets that Learn has had in plain text
	hashes   map[digest]bool // true if the secret's length is known
	untraced int             // the number of hashes without a length
	lengths  []int           // sorted

	needles sync.Map // secret → Needle; see needleOf
}

// NewFinder returns a Finder for the hashes of a sealer. It never finds the secrets for which skips is true.
func NewFinder(sealer Sealer, skips func(secret string) bool) *Finder {
	return &Finder{sealer: sealer, skips: skips, texts: map[string]bool{}, learned: map[Trace]bool{}, hashes: map[digest]bool{}}
}

// IsTooShort reports whether hiding a secret, such as "1", would garble other text and protect nothing.
func IsTooShort(secret string) bool { return utf8.RuneCountInString(secret) < 4 }

// IsOrdinaryWord reports whether a secret is likely to occur in other text by chance, as "postgres" and "5432" do.
// Hiding it there would blank innocent words, and so reveal the secret.
func IsOrdinaryWord(secret string) bool {
	const mostDigits, mostLetters = 6, 8
	only := func(text string, is func(rune) bool) bool { return strings.TrimFunc(text, is) == "" }
	length := utf8.RuneCountInString(secret)
	first, size := utf8.DecodeRuneInString(secret)
	isCasedLikeWord := only(secret, unicode.IsUpper) || (unicode.IsLetter(first) && only(secret[size:], unicode.IsLower))
	isNumber := length <= mostDigits && only(secret, unicode.IsDigit)
	return IsTooShort(secret) || isNumber || (length <= mostLetters && isCasedLikeWord)
}

// Learn adds the secrets in v: its sensitive values, the secrets that those were made of, and its hashes.
func (f *Finder) Learn(v Value) {
	if !v.HasSensitive() {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	v.Walk("", func(_ Path, e Value) bool {
		switch {
		case e.kind == Hash:
			f.addHash(e.text)
		case !e.sensitive, e.HasUnknown():
		case e.kind == String:
			f.learnText(e.Reveal())
		case e.IsScalar():
			f.learnText(e.Reveal())
			f.learnTrace(Trace{Hash: f.sealer.hash(e)})
		default: // A record may have the hash of the whole list or object, and no text needs to be searched for that.
			f.learnTrace(Trace{Hash: f.sealer.hash(e)})
		}
		for _, secret := range e.secrets() {
			f.learnText(secret)
		}
		return true
	})
}

func (f *Finder) learnText(secret string) {
	if secret != "" && !f.skips(secret) {
		f.texts[secret] = true
	}
	f.learnTrace(Trace{Hash: f.sealer.hash(Of(secret)), Length: len(secret)})
}

func (f *Finder) learnTrace(t Trace) {
	if f.sealer.HasKey() {
		f.learned[t] = true
		f.addTrace(t)
	}
}

// AddTraces adds the secrets that an earlier Finder has learned.
func (f *Finder) AddTraces(traces []Trace) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, t := range traces {
		f.addTrace(t)
	}
}

func (f *Finder) addTrace(t Trace) {
	d, isHash := parseDigest(t.Hash)
	if !isHash {
		return
	}
	if hasLength, isKnown := f.hashes[d]; isKnown && !hasLength {
		f.untraced--
	}
	f.hashes[d] = true
	if i, isKnown := slices.BinarySearch(f.lengths, t.Length); !isKnown && t.Length > 0 {
		f.lengths = slices.Insert(f.lengths, i, t.Length)
	}
}

func (f *Finder) addHash(hash string) {
	d, isHash := parseDigest(hash)
	if _, isKnown := f.hashes[d]; isHash && !isKnown {
		f.hashes[d] = false
		f.untraced++
	}
}

func parseDigest(hash string) (d digest, ok bool) {
	b, err := hex.DecodeString(hash)
	copy(d[:], b)
	return d, err == nil && len(b) == len(d)
}

// Traces returns the traces of the secrets that Learn has had in plain text, sorted by hash.
func (f *Finder) Traces() []Trace {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return slices.SortedFunc(maps.Keys(f.learned), func(a, b Trace) int { return cmp.Compare(a.Hash, b.Hash) })
}

// IsEmpty reports whether the Finder knows no secret.
func (f *Finder) IsEmpty() bool {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return len(f.texts)+len(f.hashes) == 0
}

// Find returns the secrets that a text contains, longest first. The text may have them in colour, in URL encoding or in
// nested JSON. A secret of which only the hash is known must not be part of a longer word.
func (f *Finder) Find(text string) (secrets []string) {
	f.mu.RLock()
	defer f.mu.RUnlock()
	text = withoutColours(text)
	for secret := range f.texts {
		if f.needleOf(secret).Find(text) != nil {
			secrets = append(secrets, secret)
		}
	}
	if f.sealer.HasKey() && len(f.hashes) > 0 {
		for _, decoded := range decodings(text) {
			secrets = append(secrets, slices.DeleteFunc(f.findByHash(decoded), f.skips)...)
		}
	}
	slices.SortFunc(secrets, func(a, b string) int { return cmp.Or(len(b)-len(a), cmp.Compare(a, b)) })
	return slices.Compact(secrets)
}

// Hide replaces each secret that Find finds. If a colour changes within a secret, the result has no colours.
func (f *Finder) Hide(text, mask string) string {
	for _, secret := range f.Find(text) { // Masking a part of a longer secret first would leave the rest of it readable.
		needle := f.needleOf(secret)
		if plain := withoutColours(text); len(plain) < len(text) && len(needle.Find(plain)) > len(needle.Find(text)) {
			text = plain
		}
		text = needle.Replace(text, mask)
	}
	return text
}

// needleOf reuses needles, because compiling one for a private key takes longer than searching a line.
func (f *Finder) needleOf(secret string) Needle {
	needle, isKnown := f.needles.Load(secret)
	if !isKnown {
		needle, _ = f.needles.LoadOrStore(secret, NewNeedle(secret))
	}
	return needle.(Needle)
}
