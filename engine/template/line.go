package template

import "strings"

// Line returns the line that declares a resource, or the nested stack that it is in. It is 0 if the template has neither.
func (t *Template) Line(id string) int {
	id, _, _ = strings.Cut(id, "/")
	if d := t.byID[id]; d != nil {
		return int(d.line)
	}
	return 0
}
