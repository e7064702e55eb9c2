package store_test

import (
	"testing"

	"reclaim/store"
)

func TestWhatWasReadAheadIsNeverOld(t *testing.T) {
	t.Parallel()
	writer := newStore(t)
	fence := lockStack(t, writer)
	reader := openStore(t, writer.Dir(), store.Options{})
	for n := 1; n <= 4; n++ {
		must(t, putFile(writer, fence, n))
		if n%2 == 0 { // in odd rounds a write outdates what was read ahead
			if got := len(recordsOf(t, reader, stack)); got != n {
				t.Errorf("%d of %d records are read", got, n)
			}
		}
		must(t, reader.ReadAhead(ctx, stack.Name))
	}
	list := recordsOf(t, reader, stack)
	if len(list) != 4 {
		t.Fatalf("%d of 4 records are read", len(list))
	}
	list[0].Pending["Path"], list[0].Intent.Nonce = list[1].Pending["Path"], "changed"
	if again := recordsOf(t, reader, stack); again[0].Intent.Nonce == "changed" || again[0].Pending["Path"].Equal(list[1].Pending["Path"]) {
		t.Error("two readers were given the same record")
	}
}

func TestReadingAheadOfNothing(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	if err := s.ReadAhead(ctx, "nobody"); err != nil {
		t.Error(err)
	}
	if list := recordsOf(t, s, stack); len(list) != 0 {
		t.Errorf("got %v", list)
	}
}
