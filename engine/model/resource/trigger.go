package resource

import (
	"strings"

	"reclaim/engine/model/value"
)

// A Trigger describes a type that passes events or requests to a target, such as a schedule or a subscription.
type Trigger struct {
	// Source is the param with the event source or the schedule. It is "" if the object is itself the source, like a
	// route.
	Source string
	// Verb says what the source does to the target: "invokes".
	Verb string
	// Target names the param that has the targets, with dots between the levels. The path passes through lists.
	Target string
	// IsRelay is set if the object only stands between another trigger and the target, as the integration of a route does.
	IsRelay bool
}

// Targets returns the ARNs, names or addresses of an object's targets. It leaves out secrets.
func (t Trigger) Targets(params value.Map) []string {
	if t.Target == "" {
		return nil
	}
	return plainTextsAt(value.OfMap(params), strings.Split(t.Target, "."))
}

func plainTextsAt(v value.Value, path []string) (texts []string) {
	text, _ := v.Str()
	switch {
	case v.Sensitive():
	case v.Kind() == value.List:
		for _, item := range v.Items() {
			texts = append(texts, plainTextsAt(item, path)...)
		}
	case len(path) > 0:
		return plainTextsAt(v.Get(path[0]), path[1:])
	case text != "":
		return []string{text}
	}
	return texts
}
