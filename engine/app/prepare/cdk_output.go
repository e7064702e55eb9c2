package prepare

import (
	"bytes"
	"context"
	"strings"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/assembly"
	"reclaim/engine/words"
)

// synthesizeWatched runs a CDK app, and passes what the app prints on to the user interface.
func (sl *Selector) synthesizeWatched(ctx context.Context, cdk *assembly.App, announcement words.Message) (*assembly.Assembly, error) {
	endTurn := sl.takeBuildTurn()
	defer endTurn()
	cdk.Detached = sl.isFullScreen() // Elsewhere the app may prompt, and gets Ctrl-C from the terminal.
	output := newLineWriter(sl.StartApp(announcement))
	cdk.Output = output
	all, err := cdk.Synthesize(ctx)
	output.end(err)
	if err != nil {
		return nil, err
	}
	for _, failure := range all.FailedLookups {
		sl.Tell(failure)
	}
	return all, nil
}

// isFullScreen reports whether the terminal UI has the screen.
func (sl *Selector) isFullScreen() bool {
	if sl.SignIns == nil {
		return false
	}
	terminal := sl.SignIns.Terminal()
	return terminal != nil && terminal.IsFullScreen()
}

// longestLine is how many bytes of a line are passed on. A bundler may print a whole minified file as one line.
const longestLine = 16 << 10

// lineWriter splits the output of a program into lines for a watcher.
type lineWriter struct {
	watcher    workspace.AppWatcher
	secrets    buildSecrets
	unfinished []byte // the text after the last newline, up to one byte more than longestLine
}

func newLineWriter(watcher workspace.AppWatcher) *lineWriter {
	return &lineWriter{watcher: watcher, secrets: inheritedSecrets()}
}

func (w *lineWriter) Write(b []byte) (int, error) {
	for part := range bytes.Lines(b) {
		text, isEnd := bytes.CutSuffix(part, []byte("\n"))
		room := longestLine + 1 - len(w.unfinished)
		w.unfinished = append(w.unfinished, text[:min(len(text), room)]...)
		if isEnd {
			w.endLine()
		}
	}
	return len(b), nil
}

func (w *lineWriter) end(err error) {
	w.endLine()
	w.watcher.Ended(w.secrets.hideIn(err))
}

func (w *lineWriter) endLine() {
	line := string(w.unfinished)
	w.unfinished = w.unfinished[:0]
	if len(line) > longestLine {
		line = strings.ToValidUTF8(line[:longestLine], "") + " …"
	}
	if strings.TrimSpace(line) != "" {
		w.watcher.Printed(w.secrets.hide(line))
	}
}
