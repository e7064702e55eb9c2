package decide

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A custom resource gets a NoEcho password as a property. Its record has only a keyed hash of the password, but a later
// destroy has no template, and must still send the password in the Delete request. Secrets keeps such values outside
// the store. To seal a value is to replace its secrets with their hashes.

// Secrets are the values behind the keyed hashes of a custom resource's record. A Delete needs the last properties, and no read returns
// the attributes, so they are kept in the account, encrypted with the store's key (S49).
type Secrets struct {
	handler resource.Handler
	sealer  value.Sealer
	byHash  value.Map
}

// NewSecrets returns an empty set of secrets.
func NewSecrets(h resource.Handler, sealer value.Sealer) *Secrets {
	return &Secrets{handler: h, sealer: sealer}
}

// Load fetches the secrets that a record refers to. r may be nil.
func (s *Secrets) Load(ctx context.Context, r *record.Record) error {
	if r == nil || r.Custom == nil || r.Custom.Secrets == "" {
		return nil
	}
	encrypted, err := s.handler.GetSecrets(ctx, r.Custom.Secrets)
	if err == nil {
		err = s.decrypt(encrypted)
	}
	if err != nil {
		// Only the text is kept: secrets that are not found must not read as a resource that is not found.
		return words.CustomNoSecrets.With(r.Custom.Secrets, err.Error())
	}
	for _, name := range r.Custom.Unmarked {
		r.Output[name].Walk("", func(_ value.Path, v value.Value) bool {
			if hash := v.Reveal(); v.Kind() == value.Hash {
				s.byHash = s.byHash.With(hash, s.byHash[hash].AsUnmarked())
			}
			return true
		})
	}
	return nil
}

// Seal returns m with hashes in place of its secrets, as a record stores it, and remembers the secrets for Unseal.
func (s *Secrets) Seal(m value.Map) value.Map {
	value.OfMap(m).Walk("", func(_ value.Path, v value.Value) bool {
		if !v.Sensitive() {
			return true
		}
		// A property that was loaded does not say whether it is unmarked, so it must not replace one that does.
		if hash := s.sealer.Seal(v).Reveal(); v.Kind() != value.Hash && !s.byHash[hash].OnlyUnmarked() {
			s.byHash = s.byHash.With(hash, v)
		}
		return false
	})
	return s.sealer.SealMap(m)
}

// SealOutput seals a record's attributes, and lists those whose secrets are unmarked.
func (s *Secrets) SealOutput(r *record.Record) {
	r.Custom.Unmarked = lists.Filter(r.Output.Keys(), func(name string) bool { return r.Output[name].OnlyUnmarked() })
	r.Output = s.Seal(r.Output)
}

// Unseal returns m with each remembered secret in place of its hash.
func (s *Secrets) Unseal(m value.Map) value.Map {
	return value.OfMap(m).Rewrite(func(v value.Value) value.Value {
		if plain, ok := s.byHash[v.Reveal()]; ok && v.Kind() == value.Hash {
			return plain
		}
		return v
	}).Fields()
}

// Mask hides the secrets in a string that a handler wrote.
func (s *Secrets) Mask(text string) string { return value.OfMap(s.byHash).Mask(text, "****") }

// Save encrypts and stores the secrets that r needs, and sets their location in r. It never overwrites the secrets that
// the committed record needs.
func (s *Secrets) Save(ctx context.Context, r *record.Record) error {
	c := *r.Custom
	needed := value.Map{}
	value.Of([]any{r.Params, r.Pending, r.Output, c.Request.Properties, c.Request.Old}).Walk("", func(_ value.Path, v value.Value) bool {
		if v.Kind() == value.Hash {
			needed[v.Reveal()] = s.byHash[v.Reveal()]
		}
		return true
	})
	r.Custom = &c
	name := s.sealer.Sum(fmt.Appendln(nil, r.Stack, r.ID, r.Gen, needed.Keys()))
	if len(needed) == 0 {
		c.Secrets = ""
		return nil
	}
	if strings.HasSuffix(c.Secrets, "/"+name) { // The name stands for the content, so these very secrets are saved already.
		return nil
	}
	encrypted, err := s.encrypt(needed)
	if err != nil {
		return err
	}
	c.Secrets, err = s.handler.PutSecrets(ctx, name, encrypted)
	return err
}

func (s *Secrets) cipher() (cipher.AEAD, error) {
	// The key is a keyed hash too. No value hashes to it, so no record can reveal it.
	key, err := hex.DecodeString(s.sealer.Sum([]byte("\x00custom resource secrets")))
	if err != nil {
		return nil, fmt.Errorf("derive the key for secrets: %w", err)
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, errors.New("the store has no key")
	}
	return cipher.NewGCMWithRandomNonce(block)
}

func (s *Secrets) encrypt(secrets value.Map) ([]byte, error) {
	c, err := s.cipher()
	if err != nil {
		return nil, err
	}
	text, err := json.Marshal(value.OfMap(secrets).Plain())
	return c.Seal(nil, nil, text, nil), err
}

func (s *Secrets) decrypt(encrypted []byte) error {
	c, err := s.cipher()
	if err != nil {
		return err
	}
	text, err := c.Open(nil, nil, encrypted, nil)
	if err != nil {
		return errors.New("another key encrypted them")
	}
	all, err := value.ParseJSON(text)
	s.byHash = all.AsSensitive().Fields()
	return err
}
