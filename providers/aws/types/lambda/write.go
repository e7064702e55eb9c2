package lambda

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

var (
	updateConfiguration = native.Op{Name: "UpdateFunctionConfiguration", Method: http.MethodPut, Path: oneFunction + "/configuration", Fill: fillLogging}
	updateCode          = native.Op{Name: "UpdateFunctionCode", Method: http.MethodPut, Path: oneFunction + "/code", Members: lift("Code")}
	codeParams          = []string{"Code", "CodeSha256", "Architectures"}
)

// writes has the configuration before the code, which may rely on it.
var writes = []native.Write{
	{Op: updateConfiguration},
	{Op: updateCode, Params: codeParams, Steps: codeSteps},
	{
		Op:     native.Op{Name: "PutFunctionCodeSigningConfig", Method: http.MethodPut, Path: signing},
		Params: []string{"CodeSigningConfigArn"},
	},
	setting("PutRuntimeManagementConfig", runtimeUpdates, "RuntimeManagementConfig"),
	setting("PutFunctionRecursionConfig", recursion, "RecursiveLoop"),
	setting("PutFunctionConcurrency", concurrency, "ReservedConcurrentExecutions"),
}

// setting writes a param that CreateFunction does not take.
func setting(operation, path, param string) native.Write {
	op := native.Op{Name: operation, Method: http.MethodPut, Path: path, Members: lift(param)}
	return native.Write{Op: op, Params: []string{param}, AfterCreate: true}
}

// lift moves the members of an object to the top of the request.
func lift(name string) func(value.Map) value.Map {
	return func(m value.Map) value.Map {
		if m[name].Kind() != value.Object {
			return m
		}
		return native.Join(m.Without(name), wire.Compact(m[name].Fields()))
	}
}

// fillCreate puts the archive into the request, in place of its path and hash.
func fillCreate(_ context.Context, params value.Map) (value.Map, error) {
	code, err := codeToSend("CreateFunction", params)
	return withoutEmpty(params).Without("CodeSha256").With("Code", code), err
}

// fillLogging completes LoggingConfig with the defaults that depend on the function's name and on the format.
func fillLogging(_ context.Context, params value.Map) (value.Map, error) {
	config := params["LoggingConfig"]
	if !config.IsSet() {
		return params, nil
	}
	logging := native.Join(value.Map{
		"LogFormat":           value.Of("Text"),
		"LogGroup":            value.Of("/aws/lambda/" + params.Text("FunctionName")),
		"ApplicationLogLevel": value.Of("INFO"),
		"SystemLogLevel":      value.Of("INFO"),
	}, wire.Compact(config.Fields()))
	if wire.Name(logging["LogFormat"]) != "JSON" { // Only JSON logs have levels.
		logging = logging.Without("ApplicationLogLevel", "SystemLogLevel")
	}
	return params.With("LoggingConfig", value.OfMap(logging)), nil
}

// validate refuses an update that Lambda cannot make, or whose archive is no longer the planned one.
func validate(c resource.Change) error {
	const durable = "DurableConfig"
	op := updateConfiguration.Name
	if err := checkRoomForVariables(c); err != nil {
		return err
	}
	for _, name := range []string{"Runtime", "Handler"} {
		if slices.Contains(c.Write, name) && wire.Empty(c.Desired[name]) {
			return native.Rejected(op, name+" is required when the code is an archive; set it")
		}
	}
	if slices.Contains(c.Write, durable) && wire.Set(c.Desired[durable]) != c.Observed.Params[durable].IsSet() {
		return native.Rejected(op, durable+" cannot be added or removed; rename the function to replace it, or undo this change")
	}
	if !sendsCode(c) || c.Desired["CodeSha256"].HasUnknown() { // a plan may come before the archive is built
		return nil
	}
	_, err := plannedArchive(updateCode.Name, c.Desired)
	return err
}

// sendsCode is false if the template only names the deployed archive in another way. A new architecture always needs the code.
func sendsCode(c resource.Change) bool {
	const key = "Code.SourceKMSKeyArn"
	sum := wire.Name(c.Desired["CodeSha256"])
	deployed := !c.Observed.Failed && sum != "" && sum == wire.Name(c.Observed.Params["CodeSha256"]) &&
		value.Equal(native.Get(c.Desired, key), native.Get(c.Recorded, key))
	changed := slices.Contains(c.Write, "Code") || slices.Contains(c.Write, "CodeSha256")
	return (changed && !deployed) || slices.Contains(c.Write, "Architectures")
}

// codeSteps reads the archive only when the call is sent, because a plan may come before it is built.
func codeSteps(c resource.Change, params []string) []native.Step {
	if !sendsCode(c) {
		return nil
	}
	op := updateCode
	op.Fill = func(_ context.Context, in value.Map) (value.Map, error) {
		code, err := codeToSend(op.Name, c.Desired)
		return in.With("Code", code), err
	}
	return []native.Step{{
		Op:           op,
		Detail:       strings.Join(params, ", "),
		Members:      wire.Pick(c.Desired, params).Without("CodeSha256"),
		ShowsWitness: true,
	}}
}
