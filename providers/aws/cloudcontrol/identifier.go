package cloudcontrol

import (
	"fmt"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// identifierOf joins a key as the service wants it: all parts, in the order of the type's identifier.
func identifierOf(s *resource.Schema, key resource.Key) (string, error) {
	parts := make([]string, len(s.Key))
	for i, name := range s.Key {
		parts[i] = key[name]
		if parts[i] == "" {
			return "", fmt.Errorf("the identifier of %s has no %s", s.Type, name)
		}
	}
	return strings.Join(parts, "|"), nil
}

// parseIdentifier splits an identifier. If a part contains the separator, the known properties show where the other parts end.
func parseIdentifier(s *resource.Schema, identifier string, known value.Map) (resource.Key, error) {
	parts := strings.Split(identifier, "|")
	if len(parts) > len(s.Key) {
		parts = partsOf(s.Key, identifier, known)
	}
	if len(parts) != len(s.Key) {
		return nil, fmt.Errorf("the identifier %q is not %s", identifier, strings.Join(s.Key, "|"))
	}
	key := resource.Key{}
	for i, name := range s.Key {
		if parts[i] == "" {
			return nil, fmt.Errorf("the identifier %q has no %s", identifier, name)
		}
		key[name] = parts[i]
	}
	return key, nil
}

// partsOf strips known parts from both ends until one is left. It returns nil if that fails.
func partsOf(names []string, rest string, known value.Map) []string {
	parts := make([]string, len(names))
	first, last := 0, len(names)-1
	for ; first < last; first++ {
		text := known.Text(names[first])
		after, ok := strings.CutPrefix(rest, text+"|")
		if text == "" || !ok {
			break
		}
		parts[first] = text
		rest = after
	}
	for ; last > first; last-- {
		text := known.Text(names[last])
		before, ok := strings.CutSuffix(rest, "|"+text)
		if text == "" || !ok {
			return nil
		}
		parts[last] = text
		rest = before
	}
	parts[first] = rest
	return parts
}

// withScalableDimension adds the second part of a scaling policy's identifier, if the template has it only inside
// ScalingTargetId. That ID has the form RESOURCE|DIMENSION|NAMESPACE.
func withScalableDimension(params value.Map) value.Map {
	parts := strings.Split(params.Text("ScalingTargetId"), "|")
	if len(parts) < 3 {
		return params
	}
	return params.With("ScalableDimension", value.Of(parts[len(parts)-2]))
}
