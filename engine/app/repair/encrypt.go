package repair

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"

	"reclaim/engine/model/value"
	"reclaim/engine/support/encrypted"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// EncryptFile writes a new file with the content of another, encrypted with the store's key.
func (rp *Repair) EncryptFile(ctx context.Context, from, to string) error {
	return rp.convertFile(ctx, from, to, encrypted.Encrypt)
}

// DecryptFile reverses EncryptFile. It leaves no file unless all of the content is authentic.
func (rp *Repair) DecryptFile(ctx context.Context, from, to string) error {
	err := rp.convertFile(ctx, from, to, encrypted.Decrypt)
	switch {
	case errors.Is(err, encrypted.ErrNotEncrypted):
		return words.FileNotEncrypted.With(from)
	case errors.Is(err, encrypted.ErrOtherKey):
		return words.FileOfOtherKey.With(from)
	case errors.Is(err, encrypted.ErrDamaged):
		return words.EncryptedFileDamaged.With(from)
	}
	return err
}

func (rp *Repair) convertFile(ctx context.Context, from, to string, convert func(io.Writer, io.Reader, value.Sealer) error) error {
	st, err := rp.Store()
	if err != nil {
		return err
	}
	sealer, err := st.Sealer(ctx)
	if err != nil {
		return err
	}
	if !sealer.HasKey() {
		return words.NoKeyForFiles.With()
	}
	source, feed := io.Pipe() // Unlike a read of a file, a read of this pipe can be stopped.
	defer source.Close()
	go func() { feed.CloseWithError(copyFile(feed, from)) }()
	stop := context.AfterFunc(ctx, func() { feed.CloseWithError(ctx.Err()) })
	defer stop()
	err = fileutil.CreateWith(to, func(w io.Writer) error { return convert(w, source, sealer) })
	if errors.Is(err, fs.ErrExist) {
		return words.NewFileExists.With(to)
	}
	return err
}

func copyFile(to io.Writer, path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	_, err = io.Copy(to, f)
	return err
}
