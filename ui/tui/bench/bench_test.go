//go:build long

// Package bench measures the terminal UI on a real store. docs/dev/benchmarks.md has the figures.
package bench

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"charm.land/bubbles/v2/list"
	tea "charm.land/bubbletea/v2"
	"github.com/creack/pty"

	"reclaim/engine/app"
	"reclaim/engine/app/workspace"
	"reclaim/engine/support/command"
	"reclaim/ui/program"
	"reclaim/ui/tui"
)

const columns, lines = 120, 40

func must(b *testing.B, err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}

// template writes n files that all differ, so that each has its own row.
func template(b *testing.B, n int) (path string) {
	text := []byte("Resources:\n")
	for i := range n {
		text = fmt.Appendf(text, "  File%05d: {Type: Std::FS::File, Properties: {Path: ./out/%05[1]d, Content: text %[1]d}}\n", i)
	}
	path = filepath.Join(b.TempDir(), "site.yaml")
	must(b, os.WriteFile(path, text, 0o600))
	return path
}

// constructs writes n files that all differ, with the paths of a CDK app: constructs of ten parts with ten files each.
func constructs(b *testing.B, n int) (path string) {
	text := []byte("Resources:\n")
	for i := range n {
		text = fmt.Appendf(text, "  File%05d: {Type: Std::FS::File, Properties: {Path: ./out/%05[1]d, Content: text %[1]d},", i)
		text = fmt.Appendf(text, " Metadata: {\"aws:cdk:path\": site/Section%d/Page%d/File%d/Resource}}\n", i/100, i/10%10, i%10)
	}
	path = filepath.Join(b.TempDir(), "site.yaml")
	must(b, os.WriteFile(path, text, 0o600))
	return path
}

// openPlan returns the UI on the plan of a template, with an empty store.
func openPlan(b *testing.B, path string) tea.Model {
	options := workspace.Options{StorePath: filepath.Join(b.TempDir(), "store")}
	a := app.New(&workspace.Workspace{Options: options, Env: program.Env(nil)})
	b.Cleanup(func() { a.Close() })
	m, err := tui.New(b.Context(), a, tui.Options{Plan: new(command.PlanOf(path, "")), Theme: "dark"})
	must(b, err)
	return m
}

// review opens the plan of a template until its first picture, and returns a function that handles a key and draws.
func review(b *testing.B, path string) func(tea.Msg) {
	m := openPlan(b, path)
	untilPlanned := tea.WithFilter(func(m tea.Model, msg tea.Msg) tea.Msg {
		if text := m.View().Content; strings.Contains(text, "new resources") {
			return tea.QuitMsg{}
		} else if strings.Contains(text, "retry") {
			b.Fatal(text)
		}
		return msg
	})
	_, err := tea.NewProgram(m, untilPlanned, tea.WithInput(nil), tea.WithoutRenderer(), tea.WithWindowSize(columns, lines)).Run()
	must(b, err)
	return func(msg tea.Msg) { m.Update(msg); m.View() }
}

type row string

func (r row) Title() string       { return string(r) }
func (r row) Description() string { return "" }
func (r row) FilterValue() string { return string(r) }

// bubbles is bubbles' list alone, with one line for each of n rows.
func bubbles(n int) func(tea.Msg) {
	rows := make([]list.Item, n)
	for i := range rows {
		rows[i] = row(fmt.Sprintf("[x] +  File%05d  file  out/%05[1]d", i))
	}
	delegate := list.NewDefaultDelegate()
	delegate.ShowDescription = false
	delegate.SetSpacing(0)
	m := list.New(rows, delegate, columns, lines)
	return func(msg tea.Msg) { m, _ = m.Update(msg); m.View() }
}

func median(times []time.Duration) time.Duration {
	slices.Sort(times)
	return times[len(times)/2]
}

func reportMedian(b *testing.B, times []time.Duration, name string) {
	b.ReportMetric(median(times).Seconds()*1000, "ms/"+name)
}

// BenchmarkKeyToFrame moves the cursor in plans of 100 and 10,000 rows, and in a tree of 5,000, and scrolls a confirmation. They
// take turns, so that a busy machine slows all alike.
func BenchmarkKeyToFrame(b *testing.B) {
	screens := map[string]func(tea.Msg){
		"100": review(b, template(b, 100)), "10000": review(b, template(b, 10_000)), "tree-5000": review(b, constructs(b, 5000)),
		"bubbles-100": bubbles(100), "bubbles-10000": bubbles(10_000),
	}
	screens["dialog"] = review(b, template(b, 100))
	for _, key := range []string{"D", "x"} {
		screens["dialog"](tea.KeyPressMsg{Text: key})
	}
	times := map[string][]time.Duration{}
	measure := func(name, screen string, key rune) {
		began := time.Now()
		screens[screen](tea.KeyPressMsg{Code: key})
		times[name] = append(times[name], time.Since(began))
	}
	for b.Loop() {
		for i := range 300 {
			for name := range screens {
				measure(name, name, []rune{tea.KeyDown, tea.KeyUp}[i/50%2])
			}
		}
	}
	for i := range 21 {
		measure("fold-tree-5000", "tree-5000", []rune{tea.KeyRight, tea.KeyLeft}[i%2])
	}
	for range 21 {
		for _, screen := range []string{"10000", "tree-5000"} {
			measure("tick-"+screen, screen, tea.KeySpace)
			time.Sleep(100 * time.Millisecond) // for the save
		}
	}
	for name := range times {
		reportMedian(b, times[name], name)
	}
	b.ReportMetric(float64(median(times["tree-5000"]))/float64(median(times["100"])), "tree/100")
}

// BenchmarkFirstPictureOfAPlan times planning 5,000 resources until their list is drawn, as rows and as a tree, in turns.
func BenchmarkFirstPictureOfAPlan(b *testing.B) {
	paths := map[string]string{"rows-5000": template(b, 5000), "tree-5000": constructs(b, 5000)}
	times := map[string][]time.Duration{}
	for b.Loop() {
		for range 5 {
			for name, path := range paths {
				began := time.Now()
				review(b, path)
				times[name] = append(times[name], time.Since(began))
			}
		}
	}
	for name := range times {
		reportMedian(b, times[name], name)
	}
	b.ReportMetric(float64(median(times["tree-5000"]))/float64(median(times["rows-5000"])), "tree/rows")
}

// frameRequest is a message that the program answers with its frame, once it has handled all earlier messages.
type frameRequest chan string

var answerFrameRequests = tea.WithFilter(func(m tea.Model, msg tea.Msg) tea.Msg {
	if request, ok := msg.(frameRequest); ok {
		request <- m.View().Content
		return nil
	}
	return msg
})

// BenchmarkKeysDuringADeploy times cursor keys while the UI deploys 2,000 resources that each have a row. The time
// includes a key's wait behind the run's events.
func BenchmarkKeysDuringADeploy(b *testing.B) {
	var times []time.Duration
	for b.Loop() {
		p := tea.NewProgram(openPlan(b, template(b, 2000)), answerFrameRequests,
			tea.WithInput(nil), tea.WithoutRenderer(), tea.WithWindowSize(columns, lines))
		ended := make(chan error)
		go func() {
			_, err := p.Run()
			ended <- err
		}()
		pressUntil := func(key, text string) (times []time.Duration) {
			for frame := ""; !strings.Contains(frame, text); time.Sleep(5 * time.Millisecond) {
				began := time.Now()
				request := make(frameRequest, 1)
				p.Send(tea.KeyPressMsg{Text: key})
				p.Send(request)
				frame = <-request
				times = append(times, time.Since(began))
				if strings.Contains(frame, "failed") {
					b.Fatal(frame)
				}
			}
			return times
		}
		pressUntil("D", "Go back")
		pressUntil("Y", "deploying")
		times = append(times, pressUntil("j", "deployed: 2000")...)
		p.Quit()
		must(b, <-ended)
	}
	reportMedian(b, times, "key")
	b.ReportMetric(slices.Max(times).Seconds()*1000, "ms/slowest-key")
	b.ReportMetric(float64(len(times)), "keys")
}

// start runs the program on a terminal until its output has the stack, and returns the output that follows.
func start(b *testing.B, program, dir string) (output <-chan string, stop func()) {
	cmd := exec.Command(program)
	cmd.Dir, cmd.Env = dir, []string{"TERM=xterm-256color"}
	terminal, err := pty.StartWithSize(cmd, &pty.Winsize{Cols: columns, Rows: lines})
	must(b, err)
	chunks := make(chan string, 1024)
	go func() {
		defer close(chunks)
		buffer := make([]byte, 1<<16)
		for n, err := terminal.Read(buffer); err == nil; n, err = terminal.Read(buffer) {
			chunks <- string(buffer[:n])
		}
	}()
	for text := ""; !strings.Contains(text, "DEPLOYED"); {
		chunk, open := <-chunks
		if text += chunk; !open {
			b.Fatalf("the program ended: %q", text)
		}
	}
	return chunks, func() {
		cmd.Process.Kill()
		_ = cmd.Wait() // it reports the kill
		terminal.Close()
	}
}

// BenchmarkFirstPictureAndIdle times the real program from exec to its list of stacks, then counts what it writes in five idle seconds.
func BenchmarkFirstPictureAndIdle(b *testing.B) {
	path, program := template(b, 20), filepath.Join(b.TempDir(), "reclaim")
	dir := filepath.Dir(path)
	must(b, exec.Command("go", "build", "-o", program, "../../..").Run())
	must(b, exec.Command(program, "deploy", path, "--yes", "--store", filepath.Join(dir, ".reclaim")).Run())
	var times []time.Duration
	for b.Loop() {
		for range 21 {
			began := time.Now()
			_, stop := start(b, program, dir)
			times = append(times, time.Since(began))
			stop()
		}
	}
	reportMedian(b, times, "first-picture")

	output, stop := start(b, program, dir)
	defer stop()
	time.Sleep(time.Second)
	before := len(output)
	time.Sleep(5 * time.Second)
	b.ReportMetric(float64(len(output)-before), "writes/idle")
}
