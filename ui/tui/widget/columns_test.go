package widget

import (
	"strings"
	"testing"

	"reclaim/ui/tui/theme"
)

func TestANarrowRowDropsItsRemarkBeforeItCutsAWarning(t *testing.T) {
	const warning = "table replaced, and all of its items lost"
	for _, c := range []struct {
		role                theme.Role
		width, height       int
		wantEnd, wantRemark bool
	}{
		{theme.Bad, 80, 1, true, true},
		{theme.Bad, 54, 1, true, false},
		{theme.Bad, 54, 2, true, true},
		{theme.Warn, 36, 2, true, false},
		{theme.Plain, 54, 1, false, true},
	} {
		row := Row{Key: "Carts", Role: c.role, Mark: "-", Name: "Carts", Text: warning,
			Aside: Aside{Full: "2 unverified", Short: "2 unverified", Optional: true}}
		var layout columns
		layout.include(&row, 0)
		var drawn strings.Builder
		lines, _ := layout.share(c.width).draw(&row, "", c.width, c.height)
		for _, line := range lines {
			drawn.WriteString(line.String() + "\n")
		}
		text := drawn.String()
		if strings.Contains(text, "lost") != c.wantEnd || strings.Contains(text, "unverified") != c.wantRemark {
			t.Errorf("%+v:\n%s", c, text)
		}
	}
}
