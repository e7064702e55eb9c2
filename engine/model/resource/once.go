package resource

import (
	"encoding/base64"

	"reclaim/engine/model/value"
)

// No read returns an output that is marked Once, yet a dependent may need it in any later run. So the record has it encrypted, as a
// further output beside its hash (S32).

func encryptedName(output string) string { return output + " (encrypted)" }

// KeepOnce adds to the outputs of a create the encrypted form of those that no read returns. Without a key it cannot.
func (s *Schema) KeepOnce(created value.Map, sealer value.Sealer) value.Map {
	for _, o := range s.Outputs {
		if !o.Once || !created[o.Name].IsScalar() {
			continue
		}
		if encrypted := sealer.Encrypt(created[o.Name].Reveal()); encrypted != nil {
			created = created.With(encryptedName(o.Name), value.Of(base64.StdEncoding.EncodeToString(encrypted)))
		}
	}
	return created
}

// Recall adds to the outputs of a read what KeepOnce put into the same object's record.
// Under another key it passes on only the encrypted form, so that the record does not lose it.
func (s *Schema) Recall(read, recorded value.Map, sealer value.Sealer) value.Map {
	for _, o := range s.Outputs {
		if !o.Once {
			continue
		}
		kept := recorded[encryptedName(o.Name)]
		encrypted, err := base64.StdEncoding.DecodeString(kept.Reveal())
		if err != nil || !kept.IsSet() {
			continue
		}
		read = read.With(encryptedName(o.Name), kept)
		if secret, ok := sealer.Decrypt(encrypted); ok {
			read = read.With(o.Name, value.Of(secret).AsSensitive())
		}
	}
	return read
}
