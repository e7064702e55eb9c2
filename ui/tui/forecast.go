package tui

import (
	"context"
	"slices"

	"reclaim/engine/app/handover"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// This file is the screen of "reclaim review", which forecasts what CloudFormation would do with a template:
//
//	>!  Orders  WOULD FAIL: its name orders is fixed; needs a replacement: …
//	 ~  Policy  OPENS ACCESS: + sqs:* on EVERYTHING
//	 ~  Worker  memory 128 → 256
//
// It reuses the rows and the detail pane of the plan screen.

// forecastScreen is the screen of a plan for what CloudFormation would do. It has no ticks, and starts nothing.
type forecastScreen struct {
	*planScreen
	request handover.ReviewRequest
	shown   *handover.Review // nil until there are rows
}

// startReviewing makes a forecast the first screen. The store's screen is never opened.
func (m *model) startReviewing(request handover.ReviewRequest) {
	m.inspecting = true
	m.home = &stacksScreen{view: m.newView(record.StackID{})}
	s := &forecastScreen{planScreen: &planScreen{view: m.newView(record.StackID{})}, request: request}
	m.forecast = s
	m.open(s)
	s.refresh()
}

// refresh shows the changes of the templates at once. What the reads of the resources add fills in behind them.
func (s *forecastScreen) refresh() {
	compare := func(ctx context.Context) (*handover.Review, error) {
		return withForecasts(s.app.Handover.Review(ctx, s.request))
	}
	s.load("comparing the templates", compare, func(first *handover.Review) {
		s.show(first)
		s.load("reading resources", func(ctx context.Context) (*handover.Review, error) { return withForecasts(first.Compare(ctx)) }, s.show)
	})
}

// withForecasts gives the first stack's error if no stack has a forecast.
func withForecasts(v *handover.Review, err error) (*handover.Review, error) {
	if err == nil && len(v.Forecasts()) == 0 {
		return nil, v.Steps[0].Err
	}
	return v, err
}

func (s *forecastScreen) show(v *handover.Review) {
	s.uncover()
	s.shown = v
	s.whole = describe.NewReview(describe.PlanSetOfReview(v))
	nameAfterStacks(s.whole, "")
	for _, step := range lists.Filter(v.Steps, func(step handover.ReviewStep) bool { return step.Err != nil }) {
		s.whole.Notes = append(s.whole.Notes, describe.Note{Text: step.Path + ": " + step.Err.Error()})
	}
	s.rowOf = map[*describe.Entry]*planRow{}
	s.stackOf = map[*describe.Stack]*stackPlan{}
	s.stacks = nil
	for _, outline := range s.whole.Stacks {
		st := &stackPlan{planScreen: s.planScreen, review: newReview(nil, outline, nil), stack: outline.Plan.Stack}
		s.stacks = append(s.stacks, st)
		s.stackOf[outline] = st
	}
	s.arrange()
}

func (s *forecastScreen) arrange() {
	if s.whole != nil {
		s.revision++
		s.listRows()
	}
}

// caveatRows closes the list of a forecast.
func (s *planScreen) caveatRows() []widget.Row {
	if !s.whole.IsForecast() {
		return nil
	}
	return []widget.Row{widget.Heading(theme.Dim, describe.ForecastCaveat, "")}
}

func (s *forecastScreen) tick() {}

func (s *forecastScreen) crumb() string {
	switch st := s.focused(); {
	case st == nil:
		return "reclaim"
	case s.whole.Several():
		return s.whole.App
	default:
		return st.stack.Name
	}
}

func (s *forecastScreen) frame() widget.Frame {
	f := widget.Frame{Title: "Forecast", Split: widget.Review}
	f.Facts = []widget.Span{plain(describe.ForecastTitle)}
	st := s.focused()
	if st == nil {
		f.Detail.Lead.Say(theme.Plain, "Comparing with what CloudFormation has deployed. None of your resources changes.")
		return f
	}
	status := describe.StackStatus(st.plan)
	if s.whole.Several() {
		status = s.whole.CountStacks()
	}
	f.Facts = append(f.Facts, plain(status))
	f.Scope = st.stack.Scope.Region
	f.Title = "Forecast: no changes"
	switch {
	case s.whole.Size.Resources > 0:
		f.Title = "Forecast: " + s.whole.CountUnits()
	case len(s.whole.OnlyOutputs) > 0:
		f.Title = "Forecast: no resource is edited"
	}
	f.Count = s.whole.Verdict()
	f.Status = dim("read only, " + s.ago(st.plan.MadeAt))
	f.Detail = st.detail()
	return f
}

func (s *forecastScreen) keys() widget.Keys {
	st := s.focused()
	if st == nil {
		return widget.Keys{s.refreshKey(s.refresh), s.editKey()}
	}
	var foldWord string
	if s.list.HasFolds() {
		foldWord = "fold"
	}
	return slices.Concat(widget.Keys{{Names: "enter", Word: "open", Help: "open the row", Do: st.enter}}, s.treeKeys(foldWord), widget.Keys{
		s.accessKey(),
		s.refreshKey(s.refresh),
		s.foldKey(""),
		s.switchKey("T", "", "tree or list", &s.listing.flat),
		s.editKey(),
	})
}
