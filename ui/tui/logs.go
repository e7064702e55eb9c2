package tui

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/logtail"
	"reclaim/engine/model/record"
	"reclaim/engine/runevents"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// logsScreen follows the logs of some stacks or resources. It asks for one step of its tail at a time, and only while it
// is the visible screen. logs_feed.go has the lines.
type logsScreen struct {
	view
	target logTarget
	since  time.Time
	feed   logFeed

	tail      *logtail.Tail // nil until the store was read
	isReading bool          // a step is under way, or waits for its turn
	latest    logtail.Update
	failure   error // has ended the tail
}

// A logTarget is what L follows.
type logTarget struct {
	title  string
	stacks []record.StackID
	name   string   // of a resource or a construct; "" for the whole stacks
	args   []string // select the same for "reclaim logs"
	// runsCode is set if the screen shows a function or the like, which makes L worth a place in the footer.
	runsCode bool
}

// logsKey is L, for every screen of the store.
func (m *model) logsKey(s screen) widget.Key {
	target := m.logTargetOf(s)
	k := widget.Key{Names: "L", Word: "logs", Help: "follow the logs", Do: func() { m.openLogs(target) }}
	isOpen := slices.ContainsFunc(m.screens, func(s screen) bool {
		_, isLogs := s.(*logsScreen)
		return isLogs
	})
	return k.InFooterIf(target.runsCode).
		OffIf(isOpen, "The logs are already open.").
		OffIf(len(target.stacks) == 0, "Select a deployed stack first.")
}

// logTargetOf returns a result's release, the function of a row's alarm, or the selected app, resource or stack.
func (m *model) logTargetOf(s screen) logTarget {
	switch s := s.(type) {
	case *page:
		return m.logTargetOf(s.below)
	case *runScreen:
		return s.logTarget()
	case *deployedScreen:
		return s.logTarget()
	case *stacksScreen:
		if target, isFound := s.alarmedLogs(); isFound {
			return target
		}
		if a := current[*appRow](&s.view); a != nil {
			return logTarget{title: cmp.Or(a.stage, "the app"), stacks: a.ids(), args: []string{a.word()}}
		}
	}
	return m.logTargetOfStack(s.subject())
}

func (m *model) logTargetOfStack(id record.StackID) logTarget {
	if id.IsZero() {
		return logTarget{}
	}
	return logTarget{title: id.Name, stacks: []record.StackID{id}, args: []string{m.home.lookup(id).word}}
}

// logTarget includes the stacks that the release has left unchanged, since their functions may use what has changed.
func (r *runScreen) logTarget() logTarget {
	target := r.logTargetOfStack(r.stack)
	if r.series == nil {
		return target
	}
	if stacks := r.series.review.Stacks; len(stacks) > 1 {
		target = logTarget{title: r.series.review.Subject}
		for _, st := range stacks {
			target.stacks = append(target.stacks, st.Plan.Stack)
		}
	}
	runsCode := func(t *runevents.Task) bool { return logtail.RunsCode(t.Type) }
	target.runsCode = !r.anyLive() && r.verb != record.VerbDestroy && slices.ContainsFunc(r.series.tasks(), runsCode)
	return target
}

// logTarget is the selected resource or construct, or the whole stack if that has no logs.
func (s *deployedScreen) logTarget() logTarget {
	target := logTarget{title: s.name(), stacks: s.stacks, args: []string{s.word}}
	node := current[resourceNode](&s.view)
	if !slices.ContainsFunc(node.Things, func(r *stackinfo.Resource) bool { return logtail.HasLogs(r.Type) }) {
		return target
	}
	name := node.Path
	if len(node.Things) == 1 {
		name = s.names().Typed(node.Things[0].ID)
	}
	return s.logTargetOfStack(s.subject()).only(name)
}

// only limits a stack's logs to a resource or a construct.
func (t logTarget) only(name string) logTarget {
	t.name = name
	t.title = name
	t.args = append(t.args, name)
	return t
}

func (m *model) openLogs(target logTarget) {
	s := &logsScreen{view: m.newView(record.StackID{}), target: target, since: m.now().Add(-logtail.DefaultAge)}
	if len(target.stacks) == 1 {
		s.stack = target.stacks[0]
	}
	s.pager = widget.NewFeed()
	s.feed = logFeed{pager: s.pager}
	s.command = m.app.Line(slices.Concat([]string{"logs"}, target.args, []string{"--follow"})...)
	m.open(s)
	request := logtail.Request{Stacks: target.stacks, Since: s.since, Follow: true, Unsorted: true}
	if target.name != "" {
		request.Names = []string{target.name}
	}
	s.background(func(ctx context.Context) (*logtail.Tail, error) { return m.app.OpenLogs(ctx, request) },
		func(tail *logtail.Tail, err error) {
			s.tail = tail
			s.failure = err
			s.tick()
		})
}

// tick starts the next step, unless another screen covers this one. The search for secrets and the wrapping of lines
// are part of that step, so that they never delay a key.
func (s *logsScreen) tick() {
	if s.tail == nil || s.failure != nil || s.isReading || s.top() != screen(s) {
		return
	}
	type result struct {
		update logtail.Update
		batch  logBatch
	}
	s.isReading = true
	layout := s.layout()
	s.background(func(ctx context.Context) (result, error) {
		update, err := s.tail.Next(ctx)
		batch := newLogBatch(update, s.now(), layout)
		update.Entries = nil
		return result{update, batch}, err
	}, func(r result, err error) {
		s.latest = r.update
		s.failure = err
		s.feed.add(r.batch)
		s.after(r.update.NextAt.Sub(s.now()), func() {
			s.isReading = false
			s.tick()
		})
	})
}

func (s *logsScreen) layout() logLayout {
	width := max(s.canvas.PageWidth(), 1) // The terminal may be too small for any frame.
	return logLayout{width: width, nameWidth: s.feed.nameWidth, isRaw: s.unfolded, zone: s.now().Location()}
}

func (s *logsScreen) crumb() string { return "logs" }

func (s *logsScreen) frame() widget.Frame {
	s.feed.show(s.layout(), s.closingText())
	f := widget.Frame{Title: "Logs of " + s.target.title}
	f.Scope = someScopes(lists.Map(s.target.stacks, where))
	f.Facts = s.facts()
	if n := len(s.latest.Groups); n > 0 {
		f.Count = words.Count(n, "log group") + ", since " + s.dayAndTime(cmp.Or(s.feed.keptSince(), s.since), "15:04")
	}
	if problems := s.latest.Problems; len(problems) > 0 && s.failure == nil {
		f.Message = line(warn(capital(problems[0].String()) + counted(" (and %d more)", len(problems)-1)))
		f.Urgent = true
	}
	return f
}

func (s *logsScreen) facts() []widget.Span {
	errorCount := good("no new error")
	switch {
	case s.feed.errorCount() > 0:
		errorCount = bad(words.Count(s.feed.errorCount(), "error"))
	case !s.latest.CaughtUp, len(s.latest.Problems) > 0: // The unread logs may have errors.
		errorCount = widget.Span{}
	}
	switch {
	case s.failure != nil:
		return []widget.Span{bad("stopped")}
	case s.pager.IsScrolledBack():
		return []widget.Span{warn("paused" + counted(", %d new", s.feed.unshown)), errorCount}
	case !s.latest.CaughtUp:
		return []widget.Span{info(widget.Spinning + " reading"), errorCount}
	}
	return []widget.Span{info("following"), errorCount}
}

// closingText follows the last line. It says why the screen has stopped, or that there is nothing to see yet.
func (s *logsScreen) closingText() (out widget.Text) {
	switch {
	case errors.Is(s.failure, logtail.ErrAllRefused):
		for _, problem := range s.latest.Problems {
			out.Say(theme.Bad, capital(problem.String()))
		}
	case s.failure != nil:
		out.Say(theme.Bad, capital(s.failure.Error()))
	case s.latest.CaughtUp && !s.feed.hasEvents:
		out.Say(theme.Dim, "No log events yet. New events appear here as they arrive.")
	}
	return out
}

func (s *logsScreen) keys() widget.Keys {
	raw := s.switchKey("x", "raw lines", "Lambda's prefixes and routine lines", &s.unfolded)
	if s.unfolded {
		raw.Word = "short lines"
	}
	previousError := func() {
		if !s.pager.PreviousStop() {
			s.tell("These lines have no error.")
		}
	}
	retry := func() {
		s.back()
		s.openLogs(s.target)
	}
	return widget.Keys{
		widget.Key{Names: "r", Word: "retry", Help: "read the logs again", Do: retry}.InFooterIf(s.failure != nil),
		widget.Key{Names: "G end", Word: "follow", Help: "follow again", Do: s.pager.Release}.InFooterIf(s.pager.IsScrolledBack()),
		{Names: "tab", Word: "errors", Help: "errors, the newest first", Do: previousError},
		raw,
	}
}

func (s *logsScreen) copies() []clip {
	groups := lists.Map(slices.Sorted(slices.Values(s.latest.Groups)), func(name string) clip { return clip{"log group", name} })
	return append([]clip{{"error", s.feed.errorInView()}}, groups...)
}
