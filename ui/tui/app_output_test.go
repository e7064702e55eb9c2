package tui

import (
	"os"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

// cdkApp writes a CDK app with the stack Shop, whose template is src/shop.yaml. The app first runs a script.
func (w *world) cdkApp(script string, resources ...string) {
	w.Helper()
	w.write("src/shop.yaml", resources...)
	const manifest = `{"artifacts": {"Shop": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "shop.yaml"}}}}`
	w.must(os.WriteFile("src/manifest.json", []byte(manifest), 0o600))
	w.must(os.WriteFile("synth.sh", []byte(script+"\ncp src/* $CDK_OUTDIR\n"), 0o600))
	w.must(os.WriteFile("cdk.json", []byte(`{"app": "sh synth.sh"}`), 0o600))
}

func TestWhatAnAppPrintedIsBehindAKey(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.cdkApp(`printf 'Bundling Pay\n10%%\r\033[32mindex.js 1.2kb\033[0m'`, logs("Pay", 7))
		u := w.open(".").sees("Pay").seesNo("Bundling", "1.2kb")
		u.press("b").sees("Bundling Pay", "index.js 1.2kb").seesNo("10%", "[32m")
	})
}

func TestAFailedAppShowsItsErrorWithoutTheFramesOfLibraries(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.cdkApp(`echo 'TypeError: no table'; echo '    at Shop (lib/shop.ts:3)'
			for i in $(seq 30); do echo '    at run (node_modules/constructs/index.js:1)'; done
			for i in $(seq 300); do printf 'minified();'; done; echo; exit 1`)
		u := w.open(".").sees("TypeError: no table", "lib/shop.ts:3").seesNo("node_modules", "minified")
		u.press("b").sees("TypeError: no table", "node_modules")
	})
}

func TestAResultShowsTheUsersOutputsWithWholeURLs(t *testing.T) {
	testtool.Concurrent(t)
	const url = "https://abcdefghijklmnopqrstuvwxyz012345.lambda-url.eu-west-1.on.aws/"
	inWorld(t, func(w *world) {
		w.write("shop.yaml", logs("Pay", 7)+"\nOutputs:", "ExportsOutputRefPay: {Value: !Ref Pay}", "StorefrontUrl: {Value: '"+url+"'}")
		u := w.open("shop.yaml").press("D Y").finish()
		u.sees(url).seesNo("ExportsOutput")
		u.size(120, 35).sees(url).seesNo("ExportsOutput")
		u.press("y").sees("ExportsOutputRefPay")
	})
}

func TestAPlanSaysWhichKeyShowsTheWarningsOfItsApp(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.cdkApp("", logs("Pay", 7))
		const manifest = `{"artifacts": {"Shop": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "shop.yaml"},
			"metadata": {"/Shop/Pay": [{"type": "aws:cdk:warning", "data": "the runtime is old"}]}}}}`
		w.must(os.WriteFile("src/manifest.json", []byte(manifest), 0o600))
		w.open(".").sees("1 CDK warning", "press G to read").seesNo("the runtime is old").press("G").sees("the runtime is old").
			press("D Y").finish()

		w.open(".").sees("Nothing to change").seesNo("CDK warning", "the runtime is old")
		w.edit("src/manifest.json", `"the runtime is old"}`, `"the runtime is old"}, {"type": "aws:cdk:warning", "data": "no owner"}`)
		w.open(".").sees("1 CDK warning").press("G").sees("no owner").seesNo("the runtime is old")
	})
}
