package lambda

import (
	"net/http"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

var parts = []native.Part{
	{
		Op:     native.Op{Name: "GetFunctionRecursionConfig", Method: http.MethodGet, Path: recursion, Needs: "RecursiveLoop"},
		Params: []string{"RecursiveLoop"},
	},
	{
		Op: native.Op{
			Name:   "GetRuntimeManagementConfig",
			Method: http.MethodGet,
			Path:   runtimeUpdates,
			Needs:  "UpdateRuntimeOn",
			Pick:   pickRuntime,
		},
		Params: []string{"RuntimeManagementConfig"},
		If:     isArchive,
	},
	{
		// For a function without code signing, every member of the response is null.
		Op:     native.Op{Name: "GetFunctionCodeSigningConfig", Method: http.MethodGet, Path: signing},
		Params: []string{"CodeSigningConfigArn"},
		If:     isArchive,
	},
}

func isArchive(answer value.Map) bool { return answer.Text("PackageType") != "Image" }

// pickRuntime keeps the runtime's version only where the template pins it. Otherwise Lambda chooses it.
func pickRuntime(answer, _ value.Map) value.Map {
	if answer.Text("UpdateRuntimeOn") != "Manual" {
		answer = answer.Without("RuntimeVersionArn")
	}
	return value.Map{"RuntimeManagementConfig": value.OfMap(wire.Compact(answer))}
}

// unavailable allows for emulators, which say "no such function" for a call that they lack.
func unavailable(_ value.Path, err error) string {
	if !session.Gone(err) {
		return ""
	}
	return "the function exists, but this call does not find it: " + err.Error()
}

// flatten gives the response of GetFunction the shape that CreateFunction and ListFunctions return.
func flatten(answer, _ value.Map) value.Map {
	return native.Join(answer, answer["Configuration"].Fields())
}

// fromAPI gives a function's description the shape of a template.
func fromAPI(m value.Map) value.Map {
	m["Code"] = value.OfMap(wire.Compact(value.Map{"ImageUri": m["Code"].Get("ImageUri")}))
	m["ImageConfig"] = m["ImageConfigResponse"].Get("ImageConfig")
	m["ReservedConcurrentExecutions"] = m["Concurrency"].Get("ReservedConcurrentExecutions")
	if wire.Set(m["Layers"]) {
		m["Layers"] = native.MapItems(m["Layers"], func(layer value.Value) value.Value { return layer.Get("Arn") })
	}
	if vpc := m["VpcConfig"]; wire.Empty(vpc.Get("SubnetIds")) && wire.Empty(vpc.Get("SecurityGroupIds")) {
		delete(m, "VpcConfig")
	}
	m["SnapStartResponse"] = m["SnapStart"]
	for name, v := range m["SnapStart"].Fields() {
		m["SnapStartResponse."+name] = v
	}
	return withoutEmpty(m)
}

// adjust marks a function that Lambda has given up on (S41), and keeps what it could not return from reading as empty (S30).
func adjust(o *resource.Observation, answer value.Map) {
	state := answer.Text("State")
	update := answer.Text("LastUpdateStatus")
	stillWorking := state == "Pending" || update == "InProgress"
	o.Failed = !stillWorking && (state == "Failed" || update == "Failed")
	if o.Failed { // The read may name an image that never ran, which must not count as deployed.
		delete(o.Params, "Code")
	}
	if !o.Params["Code"].IsSet() {
		o.Gaps["Code"] = resource.Gap{Kind: resource.GapNotReturned, Reason: "Lambda returns only the hash of an archive"}
	}
	errorAt := map[string]string{
		"Tags":        "TagsError",
		"Environment": "Environment.Error",
		"ImageConfig": "ImageConfigResponse.Error",
	}
	for param, member := range errorAt {
		if e := native.Get(answer, member).Fields(); e != nil {
			delete(o.Params, param)
			o.Gaps[value.Path(param)] = resource.Gap{
				Kind:   resource.GapDenied,
				Reason: e.Text("ErrorCode") + ": " + e.Text("Message"),
			}
		}
	}
}

// ready reports whether a function can be invoked and updated. If not, it adds Lambda's reason.
func ready(answer value.Map) (bool, string) {
	var why, member string
	state := answer.Text("State")
	update := answer.Text("LastUpdateStatus")
	switch {
	case state == "Failed":
		why = "the function has failed"
		member = "State"
	case !slices.Contains([]string{"", "Active", "Inactive", "ActiveNonInvocable"}, state): // an idle function wakes up by itself
		why = "the function is " + state
		member = "State"
	case update == "InProgress":
		why = "an update is in progress"
		member = "LastUpdateStatus"
	case update == "Failed":
		why = "its last update has failed"
		member = "LastUpdateStatus"
	default:
		return true, ""
	}
	if reason := answer.Text(member + "Reason"); reason != "" {
		why += ": " + reason
	}
	if code := answer.Text(member + "ReasonCode"); code != "" {
		why += " (" + code + ")"
	}
	return false, why
}
