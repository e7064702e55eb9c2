package template

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"strings"
	"sync"

	"reclaim/engine/input/asset"
	"reclaim/engine/model/value"
	"reclaim/engine/support/invariant"
	"reclaim/engine/words"
)

// This file saves the templates of a deploy, so that a rollback can plan them again without the user's checkout. For a
// SAM app, for example, the Source has the expanded template and the S3 keys of the uploaded code, but not the code.
// Graph.Source builds it, Pack prepares it for the store, and Source.Parse reads it back. withheld_secrets.go replaces
// its secrets with hashes.

// Source is all that a graph was read from, without its secrets. Binding it reads no file and runs no macro. Stores
// keep it, so its JSON must stay readable.
type Source struct {
	// Templates are by the prefix of their resources' IDs: "" at the top, then "Network/". Their macros are expanded.
	Templates map[string]sourceFile `json:"templates"`
	// Includes and Code are by that prefix and the path as the template writes it. Code has the keys of the uploads.
	Includes map[string]string `json:"includes,omitempty"`
	Code     map[string]string `json:"code,omitempty"`
	// Inputs are the Graph.InputHashes. The files themselves are not stored, so a resource still reads them.
	Inputs map[string]string `json:"inputs,omitempty"`

	Uploads    []upload          `json:"uploads,omitempty"`
	Tags       map[string]string `json:"tags,omitempty"`
	MayBeEmpty bool              `json:"mayBeEmpty,omitempty"`

	// Settings is the deploy's project.Settings, which this package cannot import. Binding does not read it.
	Settings json.RawMessage `json:"settings,omitempty"`
}

type sourceFile struct {
	Path string `json:"path"` // from the top template's folder, unless it is remote
	Text string `json:"text"`
}

// upload is where an asset went. How it was built is left out, since the arguments of an image may be secret.
type upload struct {
	Name       string `json:"name"`
	Store      string `json:"store"`
	Key        string `json:"key"`
	Region     string `json:"region,omitempty"`
	Role       string `json:"role,omitempty"`
	ExternalID string `json:"externalId,omitempty"`
	Image      bool   `json:"image,omitempty"`
}

func (u upload) asset() asset.Asset {
	a := asset.Asset{Name: u.Name, Store: u.Store, Key: u.Key, Region: u.Region, Role: u.Role, ExternalID: u.ExternalID}
	if u.Image {
		a.Image = &asset.Image{}
	}
	return a
}

// Stored reports whether the graph was bound from a Source. Its Assets then have no files, and cannot be uploaded again.
func (g *Graph) Stored() bool { return g.stored != nil }

// Source returns what the graph was read from. Secrets in it become keyed hashes (S32).
func (g *Graph) Source(sealer value.Sealer) *Source {
	if g.stored != nil {
		return g.stored
	}
	s := &Source{Templates: map[string]sourceFile{}, Includes: map[string]string{}, Code: g.read.code, Tags: g.read.tags,
		MayBeEmpty: g.read.mayBeEmpty, Inputs: g.InputHashes()}
	secrets := g.secretTexts()
	for prefix, f := range g.read.templates {
		path := f.path
		if relative, err := filepath.Rel(filepath.Dir(g.Path), path); err == nil && !isRemote(path) {
			path = relative
		}
		s.Templates[prefix] = sourceFile{Path: path, Text: withoutSecrets(f, secrets, sealer)}
	}
	for key, f := range g.read.includes {
		s.Includes[key] = withoutSecrets(f, secrets, sealer)
	}
	for _, a := range g.Assets {
		s.Uploads = append(s.Uploads, upload{Name: a.Name, Store: a.Store, Key: a.Key, Region: a.Region, Role: a.Role,
			ExternalID: a.ExternalID, Image: a.Image != nil})
	}
	return s
}

// EqualFunc reports whether two sources describe the same stack, wherever their files were. same compares two files.
func (s *Source) EqualFunc(other *Source, same func(x, y []byte) bool) bool {
	sameText := func(x, y string) bool { return same([]byte(x), []byte(y)) }
	sameFile := func(x, y sourceFile) bool { return sameText(x.Text, y.Text) }
	sameFiles := maps.EqualFunc(s.Templates, other.Templates, sameFile) && maps.EqualFunc(s.Includes, other.Includes, sameText)
	return sameFiles && maps.Equal(s.Code, other.Code) && maps.Equal(s.Inputs, other.Inputs) && maps.Equal(s.Tags, other.Tags)
}

// Parse returns the top template, as if it were at path. Bind it with the Source in its Binding.
func (s *Source) Parse(path string) (*Template, error) {
	t, err := parseText(path, []byte(s.Templates[""].Text), true)
	if t == nil {
		return nil, err
	}
	return t, nil // Bind reports the other problems
}

// apply gives a binding what the source's deploy had from its assembly.
func (s *Source) apply(in *Binding) {
	in.Tags = s.Tags
	in.MayBeEmpty = s.MayBeEmpty
	in.Synthesized = s.isSynthesized()
	in.Assets = nil
	for _, u := range s.Uploads {
		in.Assets = append(in.Assets, u.asset())
	}
}

// nested returns a nested stack's template. top is the path of the top one.
func (s *Source) nested(prefix, top string) (*Template, error) {
	f, ok := s.Templates[prefix]
	if !ok {
		return nil, words.SourceLacks.With(prefix)
	}
	path := f.Path
	if !filepath.IsAbs(path) && !isRemote(path) {
		path = filepath.Join(filepath.Dir(top), path)
	}
	return parseText(path, []byte(f.Text), true)
}

// digestLength is in hex digits.
const digestLength = 32

// compressors are used again, because each takes about 1 MB.
var compressors = sync.Pool{New: func() any { return gzip.NewWriter(nil) }}

// Pack compresses and encrypts the source. Equal sources get equal digests. The sealer must have a key.
func (s *Source) Pack(sealer value.Sealer) (digest string, packed []byte) {
	text := invariant.Must(json.Marshal(s))
	var compressed bytes.Buffer
	w := compressors.Get().(*gzip.Writer)
	defer compressors.Put(w)
	w.Reset(&compressed)
	invariant.Must(w.Write(text))
	w.Close()
	return sealer.Sum(text)[:digestLength], sealer.Encrypt(compressed.String())
}

// Unpack reverses Pack.
func Unpack(packed []byte, sealer value.Sealer) (*Source, error) {
	compressed, ok := sealer.Decrypt(packed)
	if !ok {
		return nil, words.SourceOtherKey.With()
	}
	r, err := gzip.NewReader(strings.NewReader(compressed))
	if err != nil {
		return nil, fmt.Errorf("unpack the source: %w", err)
	}
	text, err := io.ReadAll(r)
	if err != nil {
		return nil, fmt.Errorf("unpack the source: %w", err)
	}
	s := &Source{}
	if err := json.Unmarshal(text, s); err != nil {
		return nil, fmt.Errorf("decode the source: %w", err)
	}
	return s, nil
}

// reading is what one Bind has read, with its secrets. Its keys are those of a Source.
type reading struct {
	templates, includes map[string]readFile
	code                map[string]string
	tags                map[string]string
	mayBeEmpty          bool
}

type readFile struct {
	path string
	text []byte
	// allInTree is set if the text has nothing that its tree lacks: no comment, and no value under a repeated key.
	allInTree bool
	// copiedSecrets are the texts into which a macro has put a NoEcho value.
	copiedSecrets map[string]bool
}

func newReading() *reading {
	return &reading{templates: map[string]readFile{}, includes: map[string]readFile{}, code: map[string]string{}}
}

// expansionOf returns a template's expansion as a file. Call it before the tree is compiled.
func expansionOf(path string, root *node) readFile {
	f := readFile{path: path, copiedSecrets: map[string]bool{}}
	root.walk(func(n *node) {
		if n.secret {
			f.copiedSecrets[n.text] = true
		}
	})
	var text bytes.Buffer
	root.writeJSON(&text)
	f.text = text.Bytes()
	return f
}

// codeKey names local code in a reading. One path can be uploaded both packed and as it is.
func codeKey(prefix, path string, zip bool) string { return fmt.Sprint(prefix, path, " ", zip) }

// Types returns the resource types in all of the source's templates.
func (s *Source) Types() (types []string, _ error) {
	for prefix := range s.Templates {
		t, err := s.nested(prefix, "")
		if err != nil {
			return nil, err
		}
		types = append(types, t.Types()...)
	}
	return types, nil
}
