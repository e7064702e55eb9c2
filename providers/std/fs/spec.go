package fs

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"unicode/utf8"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// spec is the file that params describe.
type spec struct {
	mode  os.FileMode
	want  string // expected SHA-256 in base64; "" if the source was not read yet
	write content
}

// fileSpec reads the params of a Std::FS::File.
func fileSpec(op string, params value.Map) (spec, error) {
	if err := checkFile(op, params); err != nil {
		return spec{}, err
	}
	mode, err := parseMode(op, params[paramMode])
	if err != nil {
		return spec{}, err
	}
	if src := params[paramSource]; src.IsSet() {
		return spec{mode: mode, want: params.Text(paramSourceSha256), write: copyOf(op, src.Reveal())}, nil
	}
	if needsSecretMode(params) {
		mode = secretMode
	}
	text := params[paramContent].Reveal()
	sum := sha256.Sum256([]byte(text))
	return spec{mode: mode, want: encode(sum[:]), write: func(_ context.Context, w io.Writer) error {
		_, err := io.WriteString(w, text)
		return err
	}}, nil
}

// secretMode is the default mode of a file with secret Content.
const secretMode = 0o600

func needsSecretMode(params value.Map) bool {
	return params[paramContent].HasSensitive() && !params[paramMode].IsSet()
}

func checkFile(op string, params value.Map) error {
	content := params[paramContent]
	source := params[paramSource]
	at := params.Text(paramPath)
	switch {
	case content.IsSet() && source.IsSet():
		return refuse(op, "%s of %s sets both Content and Source; keep one of them", FileType, at)
	case !content.IsSet() && !source.IsSet():
		return refuse(op, "%s of %s sets neither Content nor Source; add one of them", FileType, at)
	case content.IsSet() && !isText(content):
		return refuse(op, "Content of %s is a %s that cannot be written; it must be text that is known now", at, content.Kind())
	case len(content.Reveal()) > MaxContent:
		return refuse(op, "Content of %s has %d bytes, at most %d are kept in the template; use Source", at, len(content.Reveal()), MaxContent)
	}
	return checkSource(op, params)
}

func checkSource(op string, params value.Map) error {
	source := params[paramSource]
	if !source.IsSet() {
		return nil
	}
	at := params.Text(paramPath)
	path, ok := source.Str()
	switch {
	case source.Sensitive():
		return refuse(op, "Source of %s comes from a NoEcho parameter; a path is shown and cannot be secret", at)
	case !ok || !filepath.IsAbs(path):
		return refuse(op, "Source of %s is %s, not an absolute path", at, source)
	case inStore(path) || inStore(resolve(path)):
		return refuse(op, "Source %s is in Reclaim's own state; choose another", path)
	}
	return nil
}

func isText(v value.Value) bool {
	return v.Kind() == value.String || v.Kind() == value.Number || v.Kind() == value.Bool
}

// parseMode reads the param Mode. The owner must be able to read the file, or no later plan could compare it.
func parseMode(op string, v value.Value) (os.FileMode, error) {
	text := DefaultMode
	if v.IsSet() {
		text = v.Reveal()
	}
	n, err := strconv.ParseUint(text, 8, 32)
	onlyPermissions := err == nil && n <= 0o777
	ownerReads := n&0o400 != 0
	if !onlyPermissions || !ownerReads || !hasModeForm(v) {
		return 0, refuse(op, "Mode %s is not three octal digits that let the owner read, like %s", v, DefaultMode)
	}
	return os.FileMode(n), nil
}

// hasModeForm reports whether Mode is unset, or a plain text of at most four characters.
func hasModeForm(v value.Value) bool {
	if !v.IsSet() {
		return true
	}
	return isText(v) && !v.Sensitive() && len(v.Reveal()) <= 4
}

// permissions parses an observed mode, without the bits that Mode cannot set.
func permissions(observed value.Value) os.FileMode {
	n, err := strconv.ParseUint(observed.Reveal(), 8, 32)
	if err != nil {
		return 0o600
	}
	return os.FileMode(n) & 0o777
}

// normalFile normalizes params to the form that a read returns.
func normalFile(params value.Map) value.Map {
	if m, err := parseMode("", params[paramMode]); err == nil && params[paramMode].IsSet() {
		params = params.With(paramMode, value.Of(octal(m)))
	}
	if c := params[paramContent]; isText(c) && c.Kind() != value.String {
		text := value.Of(c.Reveal())
		if c.Sensitive() {
			text = text.AsSensitive()
		}
		params = params.With(paramContent, text)
	}
	return params
}

// asContent returns a file's observed Content. Bytes that no template can contain get a prefix that never equals a template's text.
func (s *fileState) asContent() value.Value {
	if int64(len(s.text)) == s.info.size && utf8.Valid(s.text) && len(s.text) <= MaxContent {
		return value.Of(string(s.text))
	}
	return value.Of(fmt.Sprintf("\xff(no text: %d bytes, SHA-256 %s)", s.info.size, s.sha))
}

// expectObserved refuses a file that is not the one of the observation.
func expectObserved(op, path string, o *resource.Observation) func(*fileState) error {
	return func(s *fileState) error {
		mode := o.Params[paramMode]
		modeChanged := mode.IsSet() && mode.Reveal() != octal(s.info.permissions())
		if o.Output[outputSha256].Reveal() != s.sha || modeChanged {
			return mismatch(op, "%s changed since it was read; plan again", path)
		}
		return nil
	}
}

// expectRecorded refuses a file that differs from its record (S20). Secrets are only hashes here; the engine has compared them.
func expectRecorded(path string, recorded value.Map, params func(*fileState) value.Map) func(*fileState) error {
	return func(s *fileState) error {
		found := params(s)
		if !recorded[paramContent].IsSet() && !recorded[paramSourceSha256].IsSet() {
			return mismatch(opDelete, "the content of %s is not recorded, so nothing proves that it is yours; remove it by hand", path)
		}
		for _, name := range recorded.Keys() {
			was := recorded[name]
			is := found[name]
			if is.IsSet() && was.Kind() != value.Hash && !value.Equal(was, is) {
				return mismatch(opDelete, "%s is not as recorded: %s differs; nothing was deleted", path, name)
			}
		}
		return nil
	}
}

// sourceParams lists the params that give a file its bytes.
func sourceParams() []string { return []string{paramContent, paramSource, paramSourceSha256} }
