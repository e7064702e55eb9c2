package cli

import (
	"context"

	"reclaim/engine/support/fileutil"
)

type newFileJSON struct {
	Path string `json:"path"`
}

var stateEncryptCommand = spec{
	use:   "encrypt FILE NEW-FILE",
	short: "Encrypt a file with the store's key",
	long: `Protects a file, such as a plan, on its way from one CI job to another. Anyone
who can read the store's hash.key can decrypt the file. It never overwrites a
file.`,
	example: `  reclaim state encrypt ci.plan planned.enc`,
	run:     (*session).stateEncrypt,
}

var stateDecryptCommand = spec{
	use:   "decrypt FILE NEW-FILE",
	short: "Decrypt a file from state encrypt",
	long: `Needs the store with which FILE was encrypted. If FILE is incomplete or was
changed, it writes nothing and exits 1. It never overwrites a file.`,
	example: `  reclaim state decrypt planned.enc ci.plan`,
	run:     (*session).stateDecrypt,
}

func (s *session) stateEncrypt(ctx context.Context) error {
	return s.convertFile(ctx, "encrypted", s.app.Repair.EncryptFile)
}

func (s *session) stateDecrypt(ctx context.Context) error {
	return s.convertFile(ctx, "decrypted", s.app.Repair.DecryptFile)
}

func (s *session) convertFile(ctx context.Context, done string, convert func(ctx context.Context, from, to string) error) error {
	from, to := s.arg(0), s.arg(1)
	if err := convert(ctx, from, to); err != nil {
		return err
	}
	s.rep.result = newFileJSON{fileutil.Absolute(to)}
	s.printf("%s %s to %s", done, from, to)
	return nil
}
