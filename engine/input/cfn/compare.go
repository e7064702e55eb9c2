package cfn

import (
	"bytes"
	"cmp"
	"slices"

	"go.yaml.in/yaml/v3"
)

// SameTemplate reports whether two texts differ at most in comments, layout and the order of keys.
func SameTemplate(x, y []byte) bool {
	if bytes.Equal(x, y) {
		return true
	}
	xRoot, xErr := parse(x)
	yRoot, yErr := parse(y)
	return xErr == nil && yErr == nil && sameNode(xRoot, yRoot)
}

// sameNode compares aliases by their names, since following them need not end.
func sameNode(x, y *yaml.Node) bool {
	sameKind := x.Kind == y.Kind && x.ShortTag() == y.ShortTag()
	sameText := x.Value == y.Value && x.Anchor == y.Anchor
	return sameKind && sameText && slices.EqualFunc(sortedContent(x), sortedContent(y), sameNode)
}

func sortedContent(n *yaml.Node) []*yaml.Node {
	if n.Kind != yaml.MappingNode {
		return n.Content
	}
	byKey := func(x, y []*yaml.Node) int { return cmp.Compare(x[0].Value, y[0].Value) }
	return slices.Concat(slices.SortedStableFunc(slices.Chunk(n.Content, 2), byKey)...)
}
