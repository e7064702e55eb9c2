package schedule

import (
	"context"
	"testing"
)

func TestProgressCountsTheLatestWork(t *testing.T) {
	var p Progress
	ctx := p.Watch(t.Context())
	Each(ctx, 3, 1, func(i int) {
		if done, total := p.Count(); done != i || total != 3 {
			t.Errorf("at %d: %d of %d", i, done, total)
		}
	})
	Run(ctx, []Node{{Name: "a"}, {Name: "b"}}, 2, func(context.Context, string) {})
	if done, total := p.Count(); done != 2 || total != 2 {
		t.Errorf("at the end: %d of %d", done, total)
	}
}
