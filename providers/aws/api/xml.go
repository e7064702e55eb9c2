package api

import (
	"bytes"
	"encoding/xml"
	"errors"
	"strings"

	"reclaim/engine/model/value"
)

// maxDepth is far above the nesting of any real answer. It keeps a broken one from exhausting the stack.
const maxDepth = 200

var errTooDeep = errors.New("the response is nested too deeply")

// rootName names the root element, or is "" if there is none.
func rootName(text []byte) string {
	d := xml.NewDecoder(bytes.NewReader(text))
	for {
		t, err := d.Token()
		if err != nil {
			return ""
		}
		if start, ok := t.(xml.StartElement); ok {
			return start.Name.Local
		}
	}
}

// decodeXML returns the contents of the root element. Repeated elements, "member" and "item" become lists, and "entry" a map.
// A single element stays single, because only a schema knows whether it is a list.
func decodeXML(text []byte) (value.Map, error) {
	d := xml.NewDecoder(bytes.NewReader(text))
	for {
		t, err := d.Token()
		if err != nil {
			return nil, err
		}
		if _, ok := t.(xml.StartElement); ok {
			v, err := element(d, 0)
			if err == nil && v.Kind() != value.Object && strings.TrimSpace(v.Reveal()) != "" {
				err = errNoObject
			}
			return v.Fields(), err
		}
	}
}

// element reads the contents of the element that was just opened, up to its end.
func element(d *xml.Decoder, depth int) (value.Value, error) {
	if depth > maxDepth {
		return value.Value{}, errTooDeep
	}
	var text strings.Builder
	children := map[string][]value.Value{}
	for {
		t, err := d.Token()
		if err != nil {
			return value.Value{}, err
		}
		switch t := t.(type) {
		case xml.CharData:
			text.Write(t)
		case xml.StartElement:
			v, err := element(d, depth+1)
			if err != nil {
				return v, err
			}
			children[t.Name.Local] = append(children[t.Name.Local], v)
		case xml.EndElement:
			return elementValue(children, text.String()), nil
		}
	}
}

// elementValue returns an element's text if it has no children, and else a list or a map of them.
func elementValue(children map[string][]value.Value, text string) value.Value {
	if len(children) == 0 {
		if strings.Contains(text, "\n") && strings.TrimSpace(text) == "" {
			text = "" // the indentation of an empty element
		}
		return value.Of(text)
	}
	m := value.Map{}
	for name, all := range children {
		if len(children) == 1 && (name == "member" || name == "item") {
			return value.ListOf(all...)
		}
		if len(children) == 1 && name == "entry" {
			for _, e := range all {
				m[e.Fields().Text("key")] = e.Get("value")
			}
			return value.OfMap(m)
		}
		m[name] = value.ListOf(all...)
		if len(all) == 1 {
			m[name] = all[0]
		}
	}
	return value.OfMap(m)
}

// Items reads a list from XML, where one item looks like a single value and none like an empty string.
func Items(v value.Value) []value.Value {
	if v.Kind() == value.Object || v.Reveal() != "" {
		return []value.Value{v}
	}
	return v.Items()
}
