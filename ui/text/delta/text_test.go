package delta

import (
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"reclaim/engine/enginetest/seeded"
	"reclaim/engine/model/value"
)

func TestLinesAreCountedByKind(t *testing.T) {
	added, gone, changed := Count(Earlier(nil).Lines(value.Of("gone\na\nsize = 1\nb"), value.Of("a\nsize = 2\nb\nnew")))
	if added != 1 || gone != 1 || changed != 1 {
		t.Errorf("got +%d -%d ~%d, want 1 of each", added, gone, changed)
	}
}

func TestPiecesJoinToTheOriginalText(t *testing.T) {
	seeded.Check(t, func(t *rapid.T) {
		text := rapid.OneOf(rapid.String(), rapid.StringOf(rapid.RuneFrom([]rune("ab é注-: ")))).Draw
		old, new := text(t, "old"), text(t, "new")
		if rapid.Bool().Draw(t, "long") {
			long := strings.Repeat("ab-注 ", longestText/6)
			old, new = long+old, long+new
		}
		was, is := Pieces(old, new)
		for _, side := range []struct {
			pieces []Piece
			want   string
		}{{was, old}, {is, new}} {
			got := ""
			for i, p := range side.pieces {
				got += p.Text
				if p.Text == "" || i > 0 && side.pieces[i-1].Changed == p.Changed {
					t.Fatalf("piece %d of %d is empty or should be merged with its neighbour", i, len(side.pieces))
				}
			}
			if got != side.want {
				t.Fatalf("the %d pieces do not join to the original text", len(side.pieces))
			}
		}
	})
}

func TestAlignFindsTheLongestCommonSubsequence(t *testing.T) {
	seeded.Check(t, func(t *rapid.T) {
		draw := rapid.SliceOfN(rapid.SampledFrom([]string{"a", "b", "c", "d"}), 0, 12)
		a, b := draw.Draw(t, "a"), draw.Draw(t, "b")
		got := align(a, b)
		last := pair{-1, -1}
		for _, p := range got {
			if p.a <= last.a || p.b <= last.b || a[p.a] != b[p.b] {
				t.Fatalf("pair %v after %v of %v and %v", p, last, a, b)
			}
			last = p
		}
		if want := longestRun(a, b); len(got) != want {
			t.Fatalf("%d pairs of %v and %v, want %d", len(got), a, b, want)
		}
	})
}

func longestRun(a, b []string) int {
	best := make([][]int, len(a)+1)
	for i := range best {
		best[i] = make([]int, len(b)+1)
	}
	for i := range a {
		for j := range b {
			best[i+1][j+1] = max(best[i][j+1], best[i+1][j])
			if a[i] == b[j] {
				best[i+1][j+1] = best[i][j] + 1
			}
		}
	}
	return best[len(a)][len(b)]
}

func TestManyChangedLinesAreFoundOneByOne(t *testing.T) {
	var old, new strings.Builder
	for i := range 300 {
		fmt.Fprintf(&old, "a%d\nb%[1]d\nc%[1]d\n", i)
		fmt.Fprintf(&new, "a%d\nb%[1]d\nnew%[1]d\nc%[1]d\n", i)
	}
	if added, gone, changed := Count(Earlier(nil).Lines(value.Of(old.String()), value.Of(new.String()))); added != 300 || gone+changed > 0 {
		t.Errorf("%d added, %d gone, %d changed", added, gone, changed)
	}
}
