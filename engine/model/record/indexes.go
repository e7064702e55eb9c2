package record

import "reclaim/engine/model/resource"

// MayFillIndex reports whether the record is that of a table with indexes, whose update is unfinished.
func (r *Record) MayFillIndex() bool {
	return r.Status == Updating && r.Pending[resource.IndexesParam].IsSet()
}
