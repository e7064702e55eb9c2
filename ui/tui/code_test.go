package tui

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
)

func TestNewCodeOfACDKAppNamesItsFilesIfTheOldFolderIsStillThere(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLibrary()
		old, err := filepath.Glob(filepath.Join(root, "testdata/library/out/first/asset.71967241*"))
		w.must(err)
		w.release(library.NewCode)
		w.openLibrary().sees("new code").seesNo("71967241", "7cf42641")
		kept := filepath.Join(library.Assembly, filepath.Base(old[0]))
		w.must(os.CopyFS(kept, os.DirFS(old[0])))
		w.write(filepath.Join(kept, "gone.js"), "hunter2")
		w.write(filepath.Join(kept, "node_modules/left/pad.js"))
		w.openLibrary().sees("code: - gone.js, index.", "1 file in node_modules").seesNo("hunter2", "71967241")
	})
}

// commit commits shop.yaml and its code, and returns the commit's ID.
func (w *world) commit(subject string) string {
	testtool.Git(w, ".", "init")
	testtool.Git(w, ".", "add", "shop.yaml", "src")
	testtool.Git(w, ".", "commit", "--message", subject)
	return testtool.Git(w, ".", "rev-parse", "HEAD")
}

func TestNewCodeOfATemplateNamesItsFilesUnlessSomeAreNotCommitted(t *testing.T) {
	inWorld(t, func(w *world) {
		resources := []string{role("Pay", ""),
			"Pay: {Type: AWS::Lambda::Function, Properties: {Runtime: python3.12, Handler: pay.run, Role: !GetAtt PayRole.Arn, Code: src}}"}
		w.write("shop.yaml", resources...)
		w.write("src/pay.py")
		w.commit("Take payments")
		w.deploy("shop.yaml", resources...)
		w.write("src/vat.py")
		w.commit("Add VAT")
		w.open("shop.yaml").sees("new code: + vat.py")
		w.must(os.WriteFile(".gitignore", []byte(".env\n"), 0o600))
		for _, unknownToGit := range []string{"src/scratch.py", "src/.env"} {
			w.write(unknownToGit)
			w.open("shop.yaml").sees("new code").seesNo("vat.py")
			w.must(os.Remove(unknownToGit))
		}
		w.write("src/pay.py", "edited")
		w.open("shop.yaml").sees("new code").seesNo("vat.py")
	})
}

func TestARollbackNamesItsCommitAndTheEarlierCode(t *testing.T) {
	inWorld(t, func(w *world) {
		resources := []string{role("Pay", ""),
			"Pay: {Type: AWS::Lambda::Function, Properties: {Runtime: python3.12, Handler: pay.run, Role: !GetAtt PayRole.Arn, Code: src}}"}
		w.write("shop.yaml", resources...)
		w.write("src/pay.py")
		good := w.commit("Take payments")
		w.deploy("shop.yaml", resources...)
		w.write("src/vat.py")
		w.commit("Add VAT")
		w.deploy("shop.yaml", resources...)
		u := w.open("").press("Z").sees("back to Take payments "+good[:8], "earlier code").seesNo("new code")
		u.press("D").settle().press("Y").finish().sees("The earlier code is live again.")
	})
}

func TestTheEditorOpensTheLineOfTheCDKApp(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("out/Shop.yaml", logs("PayLogs", 7), logs("CartLogs", 7))
		w.write("lib/shop.ts")
		const manifest = `{"version": "36.0.0", "artifacts": {"Shop": {"type": "aws:cloudformation:stack",
			"environment": "aws://unknown-account/unknown-region", "properties": {"templateFile": "Shop.yaml"},
			"metadata": {"/Shop/Pay": [{"type": "aws:cdk:logicalId", "data": "PayLogs"}, {"type": "aws:cdk:creationStack",
			"data": ["...in aws-cdk-lib...", "new Logs (%[1]s/node_modules/logs/index.js:3:1)", "new Shop (%[1]s/lib/shop.ts:28:17)"]}]}}}}`
		w.must(os.WriteFile("out/manifest.json", fmt.Appendf(nil, manifest, w.dir), 0o600))
		u := w.openWith(new(command.PlanOf("out", "")))
		u.on("PayLogs").sees("lib/shop.ts:28").press("e").edited("+28", "lib/shop.ts")
		u.on("CartLogs").press("e").edited("+3", "out/Shop.yaml")
	})
}

// packagedFunction has its code in S3, as a function of a CDK app does.
func packagedFunction(memory int) []string {
	return []string{role("Pay", ""), fmt.Sprintf("Pay: {Type: AWS::Lambda::Function, Properties: "+
		"{Runtime: python3.12, Handler: pay.run, Role: !GetAtt PayRole.Arn, Code: src, MemorySize: %d}}", memory)}
}

func TestCodeThatWasNotEditedIsNotShownAsARisk(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("src/pay.py")
		w.deploy("shop.yaml", packagedFunction(128)...)
		w.write("shop.yaml", packagedFunction(512)...)
		u := w.open("shop.yaml").sees("memory 128 → 512").seesNo("1 unverified", "UNVERIFIED")
		u.press("enter").sees("UNVERIFIED")
	})
}

func TestNewCodeDoesNotNameTheOutputOfABundler(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLibrary()
		old, err := filepath.Glob(filepath.Join(root, "testdata/library/out/first/asset.71967241*"))
		w.must(err)
		w.release(library.NewCode)
		kept := filepath.Join(library.Assembly, filepath.Base(old[0]))
		w.must(os.CopyFS(kept, os.DirFS(old[0])))
		w.write(filepath.Join(kept, "index.js.map"))
		w.openLibrary().sees("index.js")
		file := filepath.Join(library.Assembly, library.Stack+".template.json")
		template, err := os.ReadFile(file)
		w.must(err)
		const path = `"aws:cdk:path"`
		w.must(os.WriteFile(file, bytes.ReplaceAll(template, []byte(path), []byte(`"aws:asset:is-bundled": true, `+path)), 0o600))
		w.openLibrary().sees("new code").seesNo("index.js")
	})
}
