package recovery

import (
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/resource"
)

// S12: a difference of five minutes is no evidence. The service's clock decides the order.
func TestCreationTime(t *testing.T) {
	for name, c := range map[string]struct {
		created time.Duration
		offset  time.Duration
		side    Side
		row     string
	}{
		"just before the intent is neutral":     {-4 * time.Minute, 0, Neutral, "7"},
		"just after the intent is neutral":      {4 * time.Minute, 0, Neutral, "7"},
		"six minutes before rules it out":       {-6 * time.Minute, 0, Against, "c"},
		"neutral after correcting a fast clock": {-12 * time.Minute, -10 * time.Minute, Neutral, "7"},
		"older after correcting a slow clock":   {2 * time.Minute, 10 * time.Minute, Against, "c"},
	} {
		t.Run(name, func(t *testing.T) {
			e := evidence(t, classes["Named taggable"], one(func(o *resource.Candidate) { o.CreatedAt = t0.Add(c.created) }))
			e.Record.Intent.Offset = c.offset
			f := Judge(e)
			i := slices.IndexFunc(f.Lines, func(l Line) bool { return strings.HasPrefix(l.Text, "created ") })
			if f.Row != c.row || i < 0 || f.Lines[i].Side != c.side {
				t.Errorf("row %s, lines %+v", f.Row, f.Lines)
			}
		})
	}
}

// S12: the window runs on the service's clock.
func TestWindowOnTheServicesClock(t *testing.T) {
	e := evidence(t, classes["Named taggable"], at(t0.Add(10*time.Minute+10*time.Second)))
	e.Record.Intent.Offset = 10 * time.Minute // ours is behind
	e.Now = t0.Add(10 * time.Second)
	f := Judge(e)
	if f.Row != "10" || !f.Until.Equal(t0.Add(window)) {
		t.Errorf("row %s until %s", f.Row, f.Until)
	}
	e.Now = t0.Add(-time.Hour) // recovered on another machine, whose clock is wrong
	e.Looks[0].At = t0.Add(10*time.Minute + window)
	if f := Judge(e); f.Row != "12" {
		t.Errorf("row %s after the window", f.Row)
	}
}

func TestAcknowledgementInsideTheWindow(t *testing.T) {
	e := evidence(t, classes["Named taggable"], acknowledged, at(t0.Add(time.Minute)))
	e.Record.AckedAt = t0.Add(45 * time.Second)
	if f := Judge(e); f.Row != "10" {
		t.Errorf("row %s", f.Row)
	}
}
