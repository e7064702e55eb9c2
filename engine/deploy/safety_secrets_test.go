package deploy

import (
	"errors"
	"strings"
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

const passwordReference = "{{resolve:secretsmanager:db-password}}"

// S32
func TestAnErrorNamesASecretUnlessTheNameIsSensitive(t *testing.T) {
	reference := value.Of(passwordReference)
	for _, c := range []struct {
		when      string
		params    value.Map
		wantNamed bool
	}{
		{"the reference is plain", value.Map{"Label": reference}, true},
		{"it has a NoEcho value", value.Map{"Label": reference.AsSensitive()}, false},
		{"another param has one", value.Map{"Label": reference, "Note": value.Of("x").AsSensitive()}, true},
	} {
		err := hideSecretName(errors.New("read "+passwordReference+": denied"), c.params)
		if strings.Contains(err.Error(), "db-password") != c.wantNamed {
			t.Errorf("when %s: got %q", c.when, err)
		}
	}
}

// S32. Without a key, a hash could be used to guess the secret.
func TestASecretIsTrackedOnlyByAKeyedHash(t *testing.T) {
	desired := value.Map{"Label": value.Of(passwordReference)}
	resolved := value.Map{"Label": value.Of("new password").AsSensitive()}

	hashed := safetyRule(t, func(s *situation) bool {
		return len(s.secretHashes(desired, resolved, desired.Keys(), nil)) > 0
	})
	hashed("the store has a key", true)
	hashed("it has none", false, ifStoreHasNoKey)

	sentAgain := safetyRule(t, func(s *situation) bool {
		subject := &decide.Subject{Record: s.record()}
		subject.Desired = desired
		return len(s.rotatedSecrets(subject, resolved)) > 0
	}, ifRecorded("Orders", func(r *record.Record) { r.Resolved = map[string]string{"Label": "hash of the old password"} }))
	sentAgain("it was rotated", true)
	sentAgain("no key can check the hash", false, ifStoreHasNoKey)
}

func TestATemplateIsStoredOnlyWithAKeyToEncryptIt(t *testing.T) {
	when := safetyRule(t, func(s *situation) bool {
		s.env.addSource(&s.lock, s.request.Graph)
		return s.lock.Basis.Source != "" || s.lock.Source != nil
	})
	when("the store has a key", true)
	when("it has none", false, ifStoreHasNoKey)
}

// The old value of a secret may have been revoked.
func TestAConfigurationThatIsTakenBackHasTheNewSecrets(t *testing.T) {
	secret := func(text string) value.Value { return value.Of(text).AsSensitive() }
	before := value.OfMap(value.Map{"Mode": value.Of("old"), "Password": secret("old")})
	configured := value.OfMap(value.Map{"Mode": value.Of("new"), "Password": secret("new"), "Token": secret("added")})
	for keepsAdded, want := range map[bool]string{true: "Mode=old Password=new Token=added", false: "Mode=old Password=new"} {
		variables := withNewSecrets(before, configured, keepsAdded).Fields()
		var got []string
		for _, name := range variables.Keys() {
			got = append(got, name+"="+variables[name].Reveal())
		}
		if strings.Join(got, " ") != want {
			t.Errorf("with room for added secrets %v: got %v, want %s", keepsAdded, got, want)
		}
	}
}
