package awssim

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"strings"
)

// tree is a response in XML: an element for each key, in their order. A list is an element with a member for each item.
type tree map[string]any

// list is a list whose items have their own name.
type list struct {
	item  string
	items []any
}

// flat is a list without an element around it: the key's own is repeated.
type flat []any

// MarshalXML writes the tree as the element that start names.
func (t tree) MarshalXML(e *xml.Encoder, start xml.StartElement) error {
	if err := e.EncodeToken(start); err != nil {
		return err
	}
	for _, key := range sortedKeys(t) {
		if err := encodeXML(e, key, t[key]); err != nil {
			return err
		}
	}
	return e.EncodeToken(start.End())
}

func encodeXML(e *xml.Encoder, key string, value any) error {
	start := xml.StartElement{Name: xml.Name{Local: key}}
	switch v := value.(type) {
	case nil:
		return nil
	case tree:
		return v.MarshalXML(e, start)
	case map[string]any:
		return tree(v).MarshalXML(e, start)
	case flat:
		for _, item := range v {
			if err := encodeXML(e, key, item); err != nil {
				return err
			}
		}
		return nil
	case []any:
		return encodeXML(e, key, list{"member", v})
	case list:
		return tree{v.item: flat(v.items)}.MarshalXML(e, start)
	}
	return e.EncodeElement(fmt.Sprint(value), start)
}

// document is a response's whole body, with its root's name and namespace.
func document(root, namespace string, t tree) []byte {
	var b bytes.Buffer
	b.WriteString(xml.Header)
	e := xml.NewEncoder(&b)
	start := xml.StartElement{Name: xml.Name{Local: root}}
	if namespace != "" {
		start.Attr = []xml.Attr{{Name: xml.Name{Local: "xmlns"}, Value: namespace}}
	}
	mustXML(t.MarshalXML(e, start))
	mustXML(e.Close())
	return b.Bytes()
}

// readXML decodes a document into nested maps without namespaces. A repeated element becomes a list.
func readXML(body []byte) (map[string]any, error) {
	d := xml.NewDecoder(bytes.NewReader(body))
	for {
		t, err := d.Token()
		if err != nil {
			return nil, err
		}
		if _, ok := t.(xml.StartElement); !ok {
			continue
		}
		v, err := readElement(d, 0)
		if err != nil {
			return nil, err
		}
		if m, ok := v.(map[string]any); ok {
			return m, nil
		}
		return map[string]any{}, nil
	}
}

func readElement(d *xml.Decoder, depth int) (any, error) {
	if depth > maxDepth*2 {
		return nil, fmt.Errorf("nested too deeply")
	}
	var text strings.Builder
	out := map[string]any{}
	for {
		t, err := d.Token()
		if err != nil {
			return nil, err
		}
		switch t := t.(type) {
		case xml.CharData:
			text.Write(t)
		case xml.EndElement:
			if len(out) == 0 {
				return strings.TrimSpace(text.String()), nil
			}
			return out, nil
		case xml.StartElement:
			v, err := readElement(d, depth+1)
			if err != nil {
				return nil, err
			}
			switch known := out[t.Name.Local].(type) {
			case nil:
				out[t.Name.Local] = v
			case []any:
				out[t.Name.Local] = append(known, v)
			default:
				out[t.Name.Local] = []any{known, v}
			}
		}
	}
}

// several returns an element's occurrences as a list.
func several(v any, name string) []any {
	m, ok := v.(map[string]any)
	if !ok {
		return nil
	}
	switch v := m[name].(type) {
	case nil:
		return nil
	case []any:
		return v
	default:
		return []any{v}
	}
}
