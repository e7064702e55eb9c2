package e2e

import (
	"os"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

// The app writes a queue whose timeout is in src/timeout, and notes each of its runs outside its own folder.
const timeoutApp = `set -e
echo run >>../runs
mkdir -p "$CDK_OUTDIR"
echo "{\"Resources\": {\"Jobs\": {\"Type\": \"AWS::SQS::Queue\", \"Properties\": {\"VisibilityTimeout\": $(cat src/timeout)}}}}" >"$CDK_OUTDIR/Jobs.json"
echo '{"version": "36.0.0", "artifacts": {"Jobs": {"type": "aws:cloudformation:stack",
  "environment": "aws://123456789012/eu-west-1", "properties": {"templateFile": "Jobs.json"}}}}' >"$CDK_OUTDIR/manifest.json"
`

func TestStoryTheUINamesASavedSourceOfAnAppAndPPlansIt(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	s := w.terminal(80, 24)
	must(t, os.MkdirAll(w.path("app/src"), 0o700))
	w.file("app/cdk.json", `{"app": "sh synth.sh", "watch": {"exclude": ["[invalid"]}}`)
	w.file("app/synth.sh", timeoutApp)
	w.file("app/src/timeout", "30")
	s.command("cd app && reclaim sim -- reclaim .")
	s.shows("new queue")
	s.confirms()
	s.shows("deployed: ")

	w.file("app/src/timeout", "60")
	s.shows("src/timeout changed after the last plan")
	runs, err := os.ReadFile(w.path("runs"))
	if err != nil || string(runs) != "run\n" {
		t.Errorf("the app has run without a key: %q, %v", runs, err)
	}
	s.key("P", "30 → 60")
	w.file("app/src/timeout", "90")
	s.key("D", "src/timeout changed after this plan")
	s.key("P", "30 → 90")
	s.confirms()
	s.shows("deployed: ")
	s.key("P", "Nothing to change")
}
