// Package tui is the terminal UI. It asks package app for data and package describe for words, and draws with package
// widget.
//
// A screen fills a list, describes the row under the cursor, and has a key table. The model keeps the open screens and adds the
// keys that they share. Recovery and orphans are sheets of answers; pages, menus, help and questions are overlays.
// Questions and the command palette are drawn as dialogs.
// Reads run in the background (load, poll). Changes start only from a question, and run as a runScreen.
// Start at screen.go and model.go, and then read types.go, which is a small screen.
package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"time"

	"charm.land/bubbles/v2/spinner"
	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"
	"golang.org/x/term"

	"reclaim/engine/app"
	"reclaim/engine/app/handover"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/signin"
	"reclaim/engine/words"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// Options say how the UI starts.
type Options struct {
	Plan    *command.Invocation // opens these plans at once; may be nil
	Recover record.StackID      // opens this stack's recovery at once, and ends when the user leaves it; may be zero
	Inspect *Inspect            // shows CloudFormation's stacks in place of the store's; may be nil
	// Review opens a forecast of CloudFormation's deploy, which needs no store either.
	Review *handover.ReviewRequest
	// Reviewed gets what the screen of that forecast has shown last, once the user has left. Either argument may be nil.
	Reviewed func(*handover.Review, error)
	InDemo   bool             // the store is the demo's, and a hint names each next step
	Demo     func() *exec.Cmd // runs the demo; may be nil
	Theme    string           // auto, dark, light, none or a file; "" is auto
	NoColor  bool
	In, Out  *os.File
}

// ErrNoTerminal means that stdin or stdout is not a terminal.
var ErrNoTerminal = errors.New("the UI needs a terminal on stdin and stdout; use a command, such as status, plan or recover")

// StoppedError means that the user quit without waiting for a run. What was under way is uncertain.
type StoppedError struct{ Underway []string }

func (e *StoppedError) Error() string {
	return "stopped without waiting; under way: " + cmp.Or(some(e.Underway), "nothing") + ". Open reclaim again to recover"
}

// Run shows the UI until the user leaves it. When ctx ends, running changes finish first.
func Run(ctx context.Context, a *app.App, o Options) error {
	if !isTerminal(o.In) || !isTerminal(o.Out) {
		return ErrNoTerminal
	}
	m, err := newModel(ctx, a, o)
	if err != nil {
		return err
	}
	options := []tea.ProgramOption{tea.WithInput(o.In), tea.WithOutput(o.Out), tea.WithoutSignalHandler(),
		tea.WithFPS(120)} // every frame waits for the renderer's next tick, the first one too
	if o.colourless(a) {
		options = append(options, tea.WithColorProfile(colorprofile.ASCII))
	}
	p := tea.NewProgram(m, options...)
	shell := a.Notify
	passNotesOn := showNotes(a, func(note string) { go p.Send(step(func() { m.tell(capital(note)) })) })
	defer passNotesOn()
	stopWatching := context.AfterFunc(ctx, func() { p.Send(step(m.leave)) })
	defer stopWatching()
	err = runWithSignIns(p, m.signIns, signin.TTY{In: o.In, Out: o.Out})
	m.finish()
	if lines := m.appOutput.Load().failureLines(); len(lines) > 0 && shell != nil {
		shell(strings.Join(lines, "\n")) // The user needs the app's error while fixing it.
	}
	if err != nil {
		return fmt.Errorf("run the terminal UI: %w", err)
	}
	if m.forecast != nil {
		o.Reviewed(m.forecast.shown, m.forecast.err)
	}
	return m.result
}

func isTerminal(f *os.File) bool { return f != nil && term.IsTerminal(int(f.Fd())) }

// showNotes sends the application's notes to the screen. The function that it returns passes them on to the shell,
// since one may be the only trace of a resource when the store failed.
func showNotes(a *app.App, show func(string)) (passOn func()) {
	var mu sync.Mutex
	var notes []string
	shell := a.Notify
	a.Notify = func(note string) {
		mu.Lock()
		defer mu.Unlock()
		show(note)
		if shell != nil && !slices.Contains(notes, note) {
			notes = append(notes, note)
		}
	}
	return func() {
		mu.Lock()
		defer mu.Unlock()
		for _, note := range notes {
			shell(note)
		}
	}
}

// New returns the UI without a terminal, for benchmarks.
func New(ctx context.Context, a *app.App, o Options) (tea.Model, error) { return newModel(ctx, a, o) }

func (o Options) colourless(a *app.App) bool {
	return o.NoColor || a.Getenv("NO_COLOR") != "" || o.Theme == theme.None
}

func newModel(ctx context.Context, a *app.App, o Options) (*model, error) {
	name := cmp.Or(o.Theme, theme.Auto)
	if o.colourless(a) {
		name = theme.None
	}
	th, themeErr := theme.Load(name)
	folder, folderErr := a.Getwd()
	if err := cmp.Or(themeErr, folderErr); err != nil {
		return nil, err
	}
	m := &model{
		ctx:       ctx,
		app:       a,
		signIns:   signin.From(ctx),
		folder:    folder,
		autoTheme: name == theme.Auto,
		ascii:     needsASCII(a.Getenv),
		canvas:    widget.Canvas{Theme: &th, Width: 80, Height: 24},
		spinner:   spinner.New(spinner.WithSpinner(spinner.Dot)),
		answers:   map[record.StackID][]*topic{},
		exec:      tea.ExecProcess,
		saved:     make(chan struct{}),

		current:    currentPlan{plannedAt: map[record.StackID]time.Time{}},
		watchFiles: newFileWatcher,
	}
	if m.ascii {
		m.spinner.Spinner = spinner.Line
	}
	a.Selector.Reading = m.noteSource
	a.Selector.ReadingOnlyWarns = true
	a.WatchApp = m.watchApp
	a.WatchUploads = func(progress words.Message) { m.upload.Store(&progress) }
	close(m.saved) // no ticks wait to be saved
	if o.Inspect != nil {
		m.startInspecting(*o.Inspect)
		return m, nil
	}
	if o.Review != nil {
		m.startReviewing(*o.Review)
		return m, nil
	}
	if o.InDemo {
		m.guide = &demoGuide{isBeforeKill: o.Plan != nil, seen: map[string]bool{}}
	}
	m.openStacks(o)
	if o.Plan != nil {
		m.startTyped(*o.Plan)
	}
	return m, nil
}

// needsASCII reports a locale that is not UTF-8, or a terminal that draws arrows and lines two cells wide.
func needsASCII(getenv func(string) string) bool {
	locale := cmp.Or(getenv("LC_ALL"), getenv("LC_CTYPE"), getenv("LANG"), "UTF-8")
	return !strings.Contains(strings.ToUpper(locale), "UTF") || getenv("RUNEWIDTH_EASTASIAN") == "1"
}

// finish waits for what must outlive the terminal: saving ticks, and runs that the user did not cut off.
func (m *model) finish() {
	for _, s := range m.screens {
		s.base().cancel()
	}
	m.stopWatching()
	m.app.Selector.AwaitBuild()
	<-m.saved
	if m.result == nil {
		m.stopRuns()
		if m.undoUnseen != nil { // The terminal has gone.
			m.result = m.undoUnseen()
		}
		m.working.Wait()
	}
}
