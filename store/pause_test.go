package store

import (
	"testing"
	"time"
)

func TestPausesGrowForASlowReaderAndLeaveTheWriterMostOfItsTime(t *testing.T) {
	var p pace
	for _, ms := range []time.Duration{50, 100, 200, 400, 800, 800} {
		length := p.length()
		end := p.next.Add(length)
		p = p.after(end, false)
		if work := p.next.Sub(end); length != ms*time.Millisecond || work < 4*length {
			t.Fatalf("pause of %v and then work for %v, want %d ms and four times that", length, work, ms)
		}
	}
	if got := p.after(p.next, true).length(); got != firstPause {
		t.Errorf("after a pause that was enough: %v, want %v", got, firstPause)
	}
}
