package tui

import (
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing/synctest"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// user sits in front of the UI.
type user struct {
	buildsSeen int // see ranBuilds

	*world
	m        *model
	messages chan tea.Msg
	before   int // requests in the cloud's log that are not this user's
	quit     bool
	watchers sync.Map    // has each watchedPath
	program  *exec.Cmd   // the last one that was given the terminal
	programs []*exec.Cmd // all of those
}

// open starts the UI, on the plan of a file unless that is "".
func (w *world) open(file string) *user {
	if file == "" {
		return w.openWith(nil)
	}
	return w.openWith(new(command.PlanOf(file, "")))
}

func (w *world) openWith(plan *command.Invocation) *user {
	return w.start(Options{Plan: plan})
}

func (w *world) start(o Options) *user { return w.startAs("dev", o) }

func (w *world) startAs(name string, o Options) *user {
	o.Theme = "dark"
	o.Demo = func() *exec.Cmd { return exec.Command("true") }
	m, err := newModel(w.Context(), w.as(name), o)
	w.must(err)
	u := &user{world: w, m: m, messages: make(chan tea.Msg), before: len(w.cloud.Log())}
	w.Cleanup(func() { m.result = nil; m.finish() })
	m.exec = func(program *exec.Cmd, done tea.ExecCallback) tea.Cmd {
		u.program = program
		u.programs = append(u.programs, program)
		return func() tea.Msg { return done(nil) }
	}
	m.watchFiles = u.watchFiles
	u.run(m.Init())
	return u.settle()
}

func (u *user) run(cmd tea.Cmd) {
	if cmd == nil {
		return
	}
	go func() {
		select {
		case u.messages <- cmd():
		case <-u.Context().Done():
		}
	}()
}

func (u *user) send(msg tea.Msg) {
	switch msg := msg.(type) {
	case tea.BatchMsg:
		for _, cmd := range msg {
			u.run(cmd)
		}
	case tea.QuitMsg:
		u.quit = true
	default:
		_, cmd := u.m.Update(msg)
		u.run(cmd)
	}
}

// wait lets time pass, and then draws.
func (u *user) wait(d time.Duration) *user {
	for over := time.After(d); ; {
		select {
		case msg := <-u.messages:
			u.send(msg)
		case <-over:
			return u.catchUp()
		}
	}
}

// catchUp handles all that is due at this instant, so that the order of equal timers does not matter.
func (u *user) catchUp() *user {
	for {
		synctest.Wait()
		select {
		case msg := <-u.messages:
			u.send(msg)
		default:
			u.m.View()
			return u
		}
	}
}

// settle waits until the screen has read what it needs.
func (u *user) settle() *user {
	for u.wait(131 * time.Millisecond).wait(301 * time.Millisecond); u.m.top().base().busy != ""; {
		u.wait(time.Second)
	}
	return u
}

// finish waits for the end of the user's runs.
func (u *user) finish() *user {
	for len(u.m.runs) > 0 {
		u.wait(5 * time.Second)
	}
	return u.settle()
}

func keyPress(name string) tea.KeyPressMsg {
	codes := map[string]rune{"enter": tea.KeyEnter, "esc": tea.KeyEscape, "tab": tea.KeyTab, "space": tea.KeySpace, "down": tea.KeyDown,
		"up": tea.KeyUp, "left": tea.KeyLeft, "right": tea.KeyRight, "pgdown": tea.KeyPgDown, "home": tea.KeyHome, "end": tea.KeyEnd}
	if letter, ok := strings.CutPrefix(name, "ctrl+"); ok {
		return tea.KeyPressMsg{Code: rune(letter[0]), Mod: tea.ModCtrl}
	}
	if code, ok := codes[name]; ok {
		return tea.KeyPressMsg{Code: code}
	}
	return tea.KeyPressMsg{Code: []rune(name)[0], Text: name}
}

// press presses keys at the pace of somebody who reads. A word in angle brackets, such as <delete>, stands for the keys that
// choose the row's first answer with that purpose.
func (u *user) press(keys string) *user {
	u.Helper()
	for name := range strings.FieldsSeq(keys) {
		if purpose, isAnswer := purposes[name]; isAnswer {
			u.chooseFirst(name, func(c choice) bool { return c.purpose == purpose })
		} else {
			u.send(keyPress(name))
		}
		u.settle()
	}
	return u
}

var purposes = map[string]describe.Purpose{
	"<keep>": describe.ToKeep, "<create>": describe.ToCreate, "<wait>": describe.ToWait, "<replace>": describe.ToReplace,
	"<let-go>": describe.ToLetGo, "<delete>": describe.ToDelete, "<forget>": describe.ToForget, "<take-over>": describe.ToTakeOver,
	"<name>": describe.ToName, "<later>": describe.ToPostpone,
}

// choose chooses the row's answer with a name.
func (u *user) choose(name string) *user {
	u.Helper()
	u.chooseFirst(name, func(c choice) bool { return c.name == name })
	return u.settle()
}

// chooseFirst opens the row's answers, moves down to the first that matches, and chooses it. No time passes meanwhile.
func (u *user) chooseFirst(wanted string, matches func(choice) bool) {
	u.Helper()
	u.send(keyPress("enter"))
	list, isOpen := u.m.top().(*answerList)
	if !isOpen || !slices.ContainsFunc(list.choices, matches) {
		u.Fatalf("the row has no answer %s:\n%s", wanted, u.screen())
	}
	for list.at != slices.IndexFunc(list.choices, matches) {
		u.send(keyPress("down"))
	}
	u.send(keyPress("enter"))
}

// answers returns the answers that enter offers for the row.
func (u *user) answers() []choice {
	if k, _ := u.m.activeKeys().Find("enter"); k.Word != "answer…" || k.Off != "" {
		return nil
	}
	u.send(keyPress("enter"))
	defer u.send(keyPress("esc"))
	return u.m.top().(*answerList).choices
}

// lacksAnswer checks that the row has no answer with a purpose, which is written as for press.
func (u *user) lacksAnswer(purpose string) *user {
	u.Helper()
	if slices.ContainsFunc(u.answers(), func(c choice) bool { return c.purpose == purposes[purpose] }) {
		u.Fatalf("the row has the answer %s:\n%s", purpose, u.screen())
	}
	return u
}

// types sends letters without a pause.
func (u *user) types(text string) *user {
	for _, r := range text {
		u.send(keyPress(string(r)))
	}
	return u
}

func (u *user) enters(text string) *user { return u.types(text).press("enter") }

// typesWord types the word that a review asks for after Y, because it loses data.
func (u *user) typesWord() *user {
	u.Helper()
	q, isQuestion := u.m.top().(*question)
	if !isQuestion || q.field == nil {
		u.Fatalf("no review asks for a word:\n%s", u.screen())
	}
	return u.enters(q.typed)
}

// on moves the cursor to a row.
func (u *user) on(name string) *user {
	u.Helper()
	list := &u.m.top().base().list
	u.types("g")
	for range list.Rows() {
		if strings.TrimSpace(list.Current().Name) == name {
			return u
		}
		u.types("j")
	}
	u.Fatalf("no row %s:\n%s", name, u.screen())
	return u
}

func (u *user) size(width, height int) *user {
	u.send(tea.WindowSizeMsg{Width: width, Height: height})
	return u
}

// wholeScreen returns all that is on the screen, without styles.
func (u *user) wholeScreen() string { return trimLines(ansi.Strip(u.m.View().Content)) + "\n" }

func trimLines(text string) string {
	return strings.Join(lists.Map(strings.Split(text, "\n"), func(l string) string { return strings.TrimRight(l, " ") }), "\n")
}

var (
	sideBorders = regexp.MustCompile(`(?m)^[│╭╰├]|[│┃╮╯┤]$|[│┃╮╯][│╭╰]`)
	anyBorder   = regexp.MustCompile(`[│┃╭╮╰╯├┤]`)
)

// screen returns what a user reads: the screen without side borders, and without what lies behind a dialog. A spinner
// is widget.Spinning. Every screen that a test reads is checked for banned words.
func (u *user) screen() string {
	u.Helper()
	f := u.m.compose()
	borders := sideBorders
	if f.Dialog != nil {
		f = widget.Frame{Header: f.Header, List: &widget.List{}, Dialog: f.Dialog, Message: f.Message, Urgent: f.Urgent, Command: f.Command, Keys: f.Keys}
		borders = anyBorder
	}
	text := trimLines(borders.ReplaceAllString(ansi.Strip(u.m.canvas.Draw(f)), ""))
	if found := words.Banned(text); len(found) > 0 {
		u.Errorf("banned words %q in\n%s", found, text)
	}
	return text + "\n"
}

func (u *user) sees(parts ...string) *user   { u.Helper(); return u.expect(true, parts) }
func (u *user) seesNo(parts ...string) *user { u.Helper(); return u.expect(false, parts) }

func (u *user) expect(want bool, parts []string) *user {
	u.Helper()
	text := u.screen()
	for _, part := range parts {
		if strings.Contains(strings.Join(strings.Fields(text), " "), part) != want {
			u.Fatalf("%q on the screen: want %v\n%s", part, want, text)
		}
	}
	return u
}

// sent checks all changing requests since the UI was opened, in any order.
func (u *user) sent(want ...string) *user {
	u.Helper()
	u.finish()
	var got []string
	for _, r := range u.cloud.Log()[u.before:] {
		if r.Changing {
			got = append(got, r.Operation)
		}
	}
	slices.Sort(got)
	if slices.Sort(want); !slices.Equal(got, want) {
		u.Fatalf("sent %q, want %q\n%s", got, want, u.screen())
	}
	return u
}

// asked checks whether a question waits for a yes.
func (u *user) asked(want bool) *user {
	u.Helper()
	if q, ok := u.m.top().(*question); (ok && q.refusal() == "") != want {
		u.Fatalf("a question is open: want %v\n%s", want, u.screen())
	}
	return u
}

// refused presses a key, and checks that it shows a message and leaves the same screen and text field open.
func (u *user) refused(key string) *user {
	u.Helper()
	top, field := u.m.top(), u.m.top().base().field
	u.m.notice = ""
	if u.press(key); u.m.top() != top || top.base().field != field || u.m.notice == "" {
		u.Fatalf("%s was not refused:\n%s", key, u.screen())
	}
	return u
}
