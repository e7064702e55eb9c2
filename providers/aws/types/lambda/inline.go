package lambda

import (
	"archive/zip"
	"bytes"
	_ "embed"
	"io"
	"strings"

	"reclaim/engine/support/lazy"
	"reclaim/providers/aws/native"
)

// The modules with which inline code responds to a custom resource's requests. They are part of an archive's hash, so
// any edit to them, even to a comment, plans a code update of every function that uses them.
var (
	//go:embed modules/cfnresponse.py
	pythonModule string
	//go:embed modules/cfn-response.js
	nodeModule string
)

var (
	namesPythonModule = lazy.Regexp(`(?m)^[^#\n]*\bcfnresponse\b`) // outside a comment
	namesNodeModule   = lazy.Regexp("['\"`/]cfn-response['\"`/.]") // as a quoted name, or as part of a path
)

// zipDate is 1980-01-01, the earliest date in a zip file.
const zipDate = 0x0021

type archiveFile struct{ name, content string }

// inline packs source as CloudFormation does: as the index file, together with the response module if the source
// names that module.
func inline(op, source, runtime string) ([]byte, error) {
	var files []archiveFile
	switch {
	case strings.HasPrefix(runtime, "nodejs"):
		files = []archiveFile{{"index.js", source}}
		if namesNodeModule().MatchString(source) { // Handlers require both './cfn-response' and 'cfn-response'.
			files = append(files,
				archiveFile{"cfn-response.js", nodeModule},
				archiveFile{"node_modules/cfn-response/index.js", nodeModule})
		}
	case strings.HasPrefix(runtime, "python"):
		files = []archiveFile{{"index.py", source}}
		if namesPythonModule().MatchString(source) {
			files = append(files, archiveFile{"cfnresponse.py", pythonModule})
		}
	default:
		return nil, native.Rejected(op, "inline code (Code.ZipFile) is for Node.js and Python only; use LocalPath with a Std::FS::Zip")
	}
	content, err := pack(files)
	if err != nil {
		return nil, native.Rejected(op, err.Error())
	}
	return content, nil
}

// pack builds a zip archive. It uses no compression and a fixed date, so that the bytes are always the same.
func pack(files []archiveFile) ([]byte, error) {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for _, file := range files {
		h := &zip.FileHeader{Name: file.name, Method: zip.Store}
		//nolint:staticcheck // Modified, the field to use instead, would add an extra field to the entry.
		h.ModifiedDate = zipDate
		h.SetMode(0o644)
		w, err := z.CreateHeader(h)
		if err != nil {
			return nil, err
		}
		if _, err := io.WriteString(w, file.content); err != nil {
			return nil, err
		}
	}
	err := z.Close()
	return b.Bytes(), err
}
