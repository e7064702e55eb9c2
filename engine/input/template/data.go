package template

import (
	"bytes"
	"errors"
	"io"
	"strings"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/words"
)

// ReadYAMLData reads a YAML file that is no template into maps, lists, texts and nil. Every scalar stays as it is written,
// so 1.10, 007 and no keep their spelling. The file may have secrets, so no error quotes a value (S32).
func ReadYAMLData(path string, src []byte) (any, error) {
	src = AsUTF8(src)
	dec := yaml.NewDecoder(bytes.NewReader(src))
	var data any
	for {
		var doc yaml.Node
		err := dec.Decode(&doc)
		if errors.Is(err, io.EOF) {
			return data, nil
		}
		if err != nil {
			return nil, withoutAnchor(ExplainYAML(path, src, err))
		}
		root := doc.Content[0]
		if root.Tag == "!!null" { // A "---" at the end starts an empty document.
			continue
		}
		if data != nil {
			return nil, dataProblem(path, root, words.DataSecondDocument)
		}
		if bad, why := keepAsText(root); bad != nil {
			return nil, dataProblem(path, bad, why)
		}
		if root.Decode(&data) != nil {
			return nil, dataProblem(path, root, words.DataBadAlias)
		}
	}
}

// keepAsText makes the library decode all scalars as text. It returns the first node that plain data cannot have, and the reason.
func keepAsText(n *yaml.Node) (bad *yaml.Node, why words.Code) {
	if !strings.HasPrefix(n.ShortTag(), "!!") {
		return n, words.DataNeedsQuotes
	}
	if n.Kind == yaml.ScalarNode && n.Tag != "!!null" && n.Tag != "!!merge" {
		n.Tag = "!!str"
	}
	keys := map[string]bool{}
	for i, child := range n.Content {
		if isKey := n.Kind == yaml.MappingNode && i%2 == 0; isKey {
			switch {
			case child.Kind != yaml.ScalarNode || child.Tag == "!!null":
				return child, words.DataNeedsQuotes
			case keys[child.Value]:
				return child, words.DataKeyTwice
			}
			keys[child.Value] = true
		}
		if bad, why := keepAsText(child); bad != nil {
			return bad, why
		}
	}
	return nil, ""
}

func dataProblem(path string, at *yaml.Node, why words.Code) Problems {
	return Problems{{File: path, Line: at.Line, Col: at.Column, Code: why, Text: why.With().String()}}
}

// withoutAnchor hides the name of an unknown anchor, since that may be a password which begins with "*".
func withoutAnchor(problems Problems) Problems {
	for i, p := range problems {
		if strings.Contains(p.Text, "anchor") {
			problems[i] = dataProblem(p.File, &yaml.Node{Line: p.Line, Column: p.Col}, words.DataNeedsQuotes)[0]
		}
	}
	return problems
}
