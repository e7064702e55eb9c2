package resource

import (
	"context"
	"time"
)

// Counter is a Cloud that can count the data in some types of objects. It never returns the data itself.
type Counter interface {
	// Count returns what the object at key holds, or the zero value if its type cannot be counted.
	Count(ctx context.Context, typ string, key Key) DataCount
}

// DataCount says how much data an object holds. The zero value means that nothing was counted.
type DataCount struct {
	State     DataState `json:"state"`
	Count     int64     `json:"count"`
	Unit      string    `json:"unit"` // what was counted, in the singular: "item"
	Precision Precision `json:"precision,omitempty"`
	LastWrite time.Time `json:"lastWrite,omitzero"` // zero if unknown
	Why       string    `json:"why,omitempty"`      // why the state is unknown
	// MayBeWebsite is set for an empty bucket, unless a read has shown that it has no website configuration.
	MayBeWebsite bool `json:"mayBeWebsite,omitempty"`
	// ShowsNoUse is set for log streams, which pile up by themselves, and for a queue in which no message was counted.
	ShowsNoUse bool `json:"-"`
}

// DataState is the result of a count. Only ContainsNothing permits a delete without an approval for data (S25).
type DataState string

const (
	ContainsNothing DataState = "empty" // a read that cannot lag has found nothing
	ContainsData    DataState = "data"  // the object has data, or no read can prove that it has none
	ContentsUnknown DataState = "unknown"
)

// Precision says how far a count can be trusted. It is empty for an exact count.
type Precision string

const (
	Estimated  Precision = "about"    // the service's own estimate, which lags
	LowerBound Precision = "at least" // the first page of a longer list
)

// IsEmpty reports whether the object is proven empty.
func (h DataCount) IsEmpty() bool { return h.State == ContainsNothing }

// MayBeInUse reports whether a count has found data that somebody may have put into a table, a bucket, a queue or the like,
// or has failed.
func (h DataCount) MayBeInUse() bool { return h.State != "" && !h.IsEmpty() && !h.ShowsNoUse }

// IsWithin reports whether a delete would lose no more than an earlier count has shown.
func (h DataCount) IsWithin(earlier DataCount) bool {
	isSame := h.State == earlier.State && h.Count == earlier.Count && h.LastWrite.Equal(earlier.LastWrite)
	return h.IsEmpty() || isSame
}

// Count calls cloud.Count if cloud is a Counter, and otherwise returns the zero value.
func Count(ctx context.Context, cloud Cloud, typ string, key Key) DataCount {
	if counter, ok := cloud.(Counter); ok {
		return counter.Count(ctx, typ, key)
	}
	return DataCount{}
}
