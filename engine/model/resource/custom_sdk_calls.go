package resource

import "reclaim/engine/model/value"

// SDKActions recognizes the CDK's AwsCustomResource, and returns the API action that it calls for each type of request.
// It looks only at the properties, because constructs give that resource many type names. The action is "" if the call
// is not known yet, or is stored as a hash.
func SDKActions(properties value.Map) (actions map[RequestType]string, isAwsCustomResource bool) {
	actions = map[RequestType]string{}
	for _, request := range []RequestType{CreateRequest, UpdateRequest, DeleteRequest} {
		call := properties[string(request)]
		if !call.IsSet() {
			continue
		}
		members := decodeJSON(call).Fields()
		isCall := members.Text("service") != "" && members.Text("action") != ""
		isHidden := call.HasUnknown() || call.HasHash()
		mayBeCall := isHidden && properties["InstallLatestAwsSdk"].IsSet()
		if !isCall && !mayBeCall {
			return nil, false
		}
		actions[request] = members.Text("action")
	}
	return actions, len(actions) > 0
}

// decodeJSON returns the object or list that a string contains as JSON. It returns any other value unchanged.
func decodeJSON(v value.Value) value.Value {
	if v.Kind() != value.String {
		return v
	}
	decoded, err := value.ParseJSON([]byte(v.Reveal()))
	if err != nil || decoded.IsScalar() {
		return v
	}
	return decoded
}
