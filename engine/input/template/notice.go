package template

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// notice places a notice at n's key. id is the resource that it is about, or "".
func (n *node) notice(id string, f words.Message) Notice {
	return Notice{Message: f, ID: id, Line: int(n.keyLine), Col: int(n.keyCol)}
}

// warnOfSecretName only warns, because the resource may exist already. A plan blocks its create.
func (e *evaluation) warnOfSecretName(r *Resource, f *resource.Field, n *node, v value.Value) {
	if r.Schema.Exposes(f, v) && !(v.HasUnknown() && n.has(opIf)) { // an open condition may choose a plain name
		e.warnings = append(e.warnings, n.notice(r.ID, words.NoEchoAsName.With(r.ID, n.key)))
	}
}
