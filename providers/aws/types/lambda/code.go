package lambda

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"os"

	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

// Lambda accepts uploads of 50 MB, and CloudFormation 4 MiB of inline source.
const (
	maxArchive = 50 << 20 // bytes
	maxInline  = 4 << 20  // characters
)

// Expand implements resource.Expander. It adds the archive's hash. Code in S3 and images get none, since that would take
// a download. Nor does code that refers to a secret, because the secret is filled in only when the code is sent (S32).
func (p *function) Expand(_ context.Context, params value.Map) (value.Map, error) {
	params = params.Without("CodeSha256")
	code := params["Code"]
	if waits := append(code.Waits(), params["Runtime"].Waits()...); len(waits) > 0 {
		return params.With("CodeSha256", value.Wait(waits...)), nil
	}
	if why := sourceProblem(code); why != "" {
		return nil, native.Rejected("read code", why)
	}
	content, err := archive("read code", params)
	if err != nil { // a dependency may still have to build it
		return params.With("CodeSha256", value.Wait("Code")), err
	}
	if content == nil || code.HasReference() {
		return params, nil
	}
	sum := value.Of(hash(content))
	if code.HasSensitive() {
		sum = sum.AsSensitive()
	}
	return params.With("CodeSha256", sum), nil
}

// archive returns the bytes to upload, or nil for code in S3 and images.
func archive(op string, params value.Map) ([]byte, error) {
	code := params["Code"]
	switch {
	case wire.Set(code.Get("ZipFile")):
		return inline(op, wire.Name(code.Get("ZipFile")), wire.Name(params["Runtime"]))
	case wire.Set(code.Get("LocalPath")):
		return local(op, code)
	}
	return nil, nil
}

// local reads a local archive and checks it against Code.Sha256. It unwraps file errors, because their path may be a secret.
func local(op string, code value.Value) ([]byte, error) {
	path := wire.Name(code.Get("LocalPath"))
	shown := wire.Shown(code.Get("LocalPath"))
	f, err := os.Open(path)
	if err != nil {
		return nil, native.Rejected(op, fmt.Sprintf("the archive at %s: %v; build it, or correct Code.LocalPath", shown, errors.Unwrap(err)))
	}
	defer f.Close()
	content, err := io.ReadAll(io.LimitReader(f, maxArchive+1))
	want := wire.Name(code.Get("Sha256"))
	switch {
	case err != nil:
		return nil, native.Rejected(op, fmt.Sprintf("the archive at %s: %v", shown, errors.Unwrap(err)))
	case len(content) > maxArchive:
		return nil, native.Rejected(op, fmt.Sprintf("the archive at %s is over the upload limit of 50 MB; put it in S3", shown))
	case want != "" && !isHash(want):
		return nil, native.Rejected(op, "Code.Sha256 must be a SHA-256 in standard base64 (44 characters), not hex or another encoding; "+
			"compute it with: openssl dgst -sha256 -binary FILE | base64")
	case want != "" && want != hash(content):
		return nil, native.Rejected(op, fmt.Sprintf("the archive at %s does not match Code.Sha256; something else wrote it", shown))
	}
	return content, nil
}

// isHash reports whether text is in the encoding that hash gives.
func isHash(text string) bool {
	sum, err := base64.StdEncoding.DecodeString(text)
	return err == nil && len(sum) == sha256.Size && base64.StdEncoding.EncodeToString(sum) == text
}

// hash is how the service writes the SHA-256 of an archive.
func hash(content []byte) string {
	sum := sha256.Sum256(content)
	return base64.StdEncoding.EncodeToString(sum[:])
}

// plannedArchive returns the archive, which must still have the hash that Expand computed.
func plannedArchive(op string, params value.Map) ([]byte, error) {
	if err := wire.Whole(op, wire.Pick(params, []string{"Code", "CodeSha256", "Runtime"})); err != nil {
		return nil, err
	}
	content, err := archive(op, params)
	if want := wire.Name(params["CodeSha256"]); content != nil && want != "" && want != hash(content) {
		return nil, native.Rejected(op, "the code changed on disk after the plan; plan again")
	}
	return content, err
}

// codeToSend returns Code as the API takes it.
func codeToSend(op string, params value.Map) (value.Value, error) {
	content, err := plannedArchive(op, params)
	code := params["Code"].Fields().Without("LocalPath", "Sha256")
	if content != nil {
		code["ZipFile"] = wire.Like(code["ZipFile"], value.Of(base64.StdEncoding.EncodeToString(content)))
	}
	return value.OfMap(code), err
}
