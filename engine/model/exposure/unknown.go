package exposure

import (
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// WithTexts writes a text in the place of each value that is not known yet. standIn gives that of one reference, such as "Orders.Arn".
func WithTexts(params value.Map, standIn func(awaited string) string) value.Map {
	whole := value.OfMap(params)
	if !whole.HasUnknown() {
		return whole.Fields() // This is never nil, which would mean that the resource does not exist.
	}
	return whole.Rewrite(func(v value.Value) value.Value {
		switch {
		case v.Kind() != value.Unknown:
			return v
		case v.Sensitive():
			return value.HashOf("not known yet")
		}
		var text strings.Builder
		for _, part := range v.Parts() {
			text.WriteString(part.Text + strings.Join(lists.Map(part.Waits, standIn), "+"))
		}
		return value.Of(text.String())
	}).Fields()
}
