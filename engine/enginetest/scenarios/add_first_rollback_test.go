package scenarios

import (
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// These tests are about the order in which a rollback restores a function: the reverse of its release's (S98).

// refusedOnce refuses one update of a function's configuration.
func refusedOnce(code, message string) awssim.Fault {
	return awssim.Fault{Operation: putSettings, Kind: awssim.Refused, Code: code, Message: message}
}

func TestARollbackRetracesItsRelease(t *testing.T) {
	t.Parallel()
	const invalid = "InvalidParameterValueException"
	const unshared = "User is not authorized to perform: lambda:GetLayerVersion on resource"
	always := func(f awssim.Fault) awssim.Fault {
		f.Times = -1
		return f
	}
	withLayer := func(a *featureApp) { a.layers = []string{"tools"} }
	newLayer := func(a *featureApp) { a.layers, a.layerVersion = []string{"tools"}, 2 }
	withVariables := func(text string) func(*featureApp) { return func(a *featureApp) { a.variables = text } }
	unchanged := func(*featureApp) {}
	for name, c := range map[string]struct {
		earlier, released func(*featureApp)
		fault             awssim.Fault
		exit              int
		want              string
		says              []words.Code
	}{
		"a layer version":    {earlier: withLayer, released: newLayer, want: "[code Layers]"},
		"a dropped layer":    {earlier: withLayer, released: unchanged, want: "[Layers code]"},
		"a changed value":    {earlier: withVariables("MODE: a"), released: withVariables("MODE: b"), want: "[code Environment]"},
		"a swapped variable": {earlier: withVariables("OLD: a"), released: withVariables("NEW: b"), want: "[Environment code Environment]"},
		"an added hook":      {earlier: withVariables("MODE: a"), released: withVariables("MODE: a, NODE_OPTIONS: x"), want: "[Environment code]"},
		"a handler":          {earlier: unchanged, released: func(a *featureApp) { a.handler = "main" }, want: "[Handler code]"},
		"a blocked runtime": {earlier: unchanged, released: func(a *featureApp) { a.runtime, a.memory = "python3.14", 256 },
			fault: refusedOnce(invalid, "The runtime parameter of python3.13 is no longer supported for creating or updating AWS Lambda functions."),
			exit:  deploy.ExitBlocked, want: "[code MemorySize]", says: []words.Code{words.RollbackUndoRefused}},
		"a withdrawn layer version": {earlier: withLayer, released: newLayer,
			fault: always(refusedOnce("AccessDeniedException", unshared)),
			exit:  deploy.ExitBlocked, want: "[code]", says: []words.Code{words.RollbackUndoRefused}},
		"a dropped layer that is withdrawn": {earlier: withLayer, released: unchanged,
			fault: always(refusedOnce("AccessDeniedException", unshared)), exit: deploy.ExitError, want: "[]"},
		"a layer without room": {earlier: withLayer, released: unchanged,
			fault: refusedOnce(invalid, "Function code combined with layers exceeds the maximum allowed size of 262144000 bytes."),
			want:  "[code Layers]", says: []words.Code{words.CodeGoesFirst}},
	} {
		t.Run(name, func(t *testing.T) {
			if name != "a layer version" {
				testtool.Long(t)
			}
			inWorld(t, func(w world) {
				w.release(withFeatures(1).with(c.earlier), deploy.ExitDone)
				_, out := w.release(withFeatures(2).with(c.released), deploy.ExitDone)
				w.Cloud.AddFault(c.fault)
				writes, out := w.lambdaWrites(c.exit, "rollback", startedRun.FindStringSubmatch(out)[1])
				w.want("writes", writes, c.want)
				w.wantSays(out, c.says...)
			})
		})
	}
}
