package store

import (
	"crypto/rand"
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"
)

func TestPausesGrowForASlowReaderAndLeaveTheWriterMostOfItsTime(t *testing.T) {
	var p pace
	for _, ms := range []int64{50, 100, 200, 400, 800, 800} {
		length := p.length()
		end := p.next.Add(length)
		p = p.after(end, false)
		if work := p.next.Sub(end); length != time.Duration(ms)*time.Millisecond || work < 4*length {
			t.Fatalf("pause of %v and then work for %v, want %d ms and four times that", length, work, ms)
		}
	}
	if got := p.after(p.next, true).length(); got != firstPause {
		t.Errorf("after a pause that was enough: %v, want %v", got, firstPause)
	}
}

func TestReadersOfALargeBusyStoreTakeTurns(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, fileName)
	data := make([]byte, 2*largeStore)
	rand.Read(data) // so that no file system compresses it
	written := func(at time.Time) {
		if err := errors.Join(os.WriteFile(path, data, 0o600), os.Chtimes(path, at, at)); err != nil {
			t.Fatal(err)
		}
	}
	written(time.Now().Add(time.Hour))
	first := awaitTurn(t.Context(), dir, time.Hour)
	if first == nil || awaitTurn(t.Context(), dir, time.Millisecond) != nil {
		t.Fatal("want exactly one turn")
	}
	ofChild, err := syscall.Dup(int(first.Fd())) // as while git starts
	if err != nil {
		t.Fatal(err)
	}
	defer syscall.Close(ofChild)
	time.AfterFunc(firstPause, func() { endTurn(first) })
	second := awaitTurn(t.Context(), dir, time.Minute)
	if second == nil {
		t.Fatal("the turn was not passed on")
	}
	defer second.Close()
	if written(time.Now().Add(-time.Hour)); awaitTurn(t.Context(), dir, time.Hour) != nil {
		t.Error("a reader of an idle store goes ahead without a turn")
	}
}
