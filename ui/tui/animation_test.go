package tui

import (
	"fmt"
	"html"
	"strings"
	"testing"

	"reclaim/engine/enginetest/library"
)

// The README's animation is a film of this test: the real UI, with the CDK app of testdata/library on the simulated cloud.
func TestScreensOfTheAnimation(t *testing.T) {
	var a animation
	inWorld(t, func(w *world) {
		w.deployLibrary()
		w.release(library.Mixed)
		u := w.openLibrary().size(sceneColumns, sceneRows)
		a.shoot(u.sees("LOSES DATA"), 4.5, "Review: one line for each edit, and what loses data comes first")
		a.shoot(u.on("Waitlist").sees("renamed to"), 3, "A table would be deleted. It looks like a rename")
		a.shoot(u.on("CatalogFirewall").sees("EVERYONE"), 3, "Changes that open access are highlighted")
		u.on("Catalog").press("space").types("Cata")
		a.shoot(u, 2.5, "Data is deleted only if you type its name")
		u.enters("log").press("D")
		a.shoot(u.sees("Deploy Library?"), 3.5, "You deploy what you have ticked, and nothing else")
		a.generated += w.generated()
	})
	inWorld(t, func(w *world) {
		w.crashLibrary()
		u := w.open("").size(sceneColumns, sceneRows)
		a.shoot(u.sees("Overdue/Role"), 3, "Recovery: a deploy was killed while four creates were under way")
		a.shoot(u.press("enter").on("Loans").press("enter"), 3.5, "Each request was recorded first, so Reclaim can prove which resources are yours")
		a.shoot(u.press("esc").on("Search/Logs").sees("not yours"), 4, "Somebody else created this log group. Reclaim does not touch it, and asks")
		a.shoot(u.press("1 D"), 3, "Keep two, create one, and leave the other team's log group alone")
		a.shoot(u.press("Y").sent("CreateRole"), 4, "Nothing is lost, and nothing exists twice")
		a.generated += w.generated()
	})
	compareWithFile(t, "docs/screens/demo.svg", a.svg(), func() string { return a.generated })
}

const (
	sceneColumns = 110
	sceneRows    = 26
)

// An animation shows screens one after the other, each with a caption.
type animation struct {
	scenes    []scene
	generated string // what was chosen at random in its worlds
}

type scene struct {
	drawing, caption string
	seconds          float64
}

func (a *animation) shoot(u *user, seconds float64, caption string) {
	drawing := drawCells(u.steady(u.m.View().Content), sceneColumns, sceneRows)
	a.scenes = append(a.scenes, scene{drawing, caption, seconds})
}

// svg animates with CSS alone, because no script runs in an <img>. Without animations, it shows the first scene.
func (a *animation) svg() string {
	const captionTop = sceneRows*cellHeight + 10
	total := 0.0
	for _, s := range a.scenes {
		total += s.seconds
	}
	var style, scenes strings.Builder
	fmt.Fprintf(&style, "g{visibility:hidden;animation:%gs step-end infinite}#s0{visibility:visible}\n", total)
	begin := 0.0
	for i, s := range a.scenes {
		end := begin + s.seconds
		fmt.Fprintf(&style, "#s%d{animation-name:s%[1]d}@keyframes s%[1]d{0%%{visibility:hidden}%.2f%%{visibility:visible}%.2f%%,100%%{visibility:hidden}}\n",
			i, 100*begin/total, 100*end/total)
		fmt.Fprintf(&scenes, "<g id=\"s%d\">\n%s\n", i, s.drawing)
		fmt.Fprintf(&scenes, `<rect y="%d" width="%.0f" height="3" fill="#58a6ff"/>`+"\n", captionTop, sceneColumns*cellWidth*end/total)
		fmt.Fprintf(&scenes, `<text y="%d" font-size="17" font-family="system-ui,sans-serif" font-weight="600">%s</text></g>`+"\n",
			captionTop+32, html.EscapeString(s.caption))
		begin = end
	}
	style.WriteString("@media(prefers-reduced-motion:reduce){g{animation:none!important}}")
	return svgWindow("<style>"+style.String()+"</style>\n"+scenes.String(), sceneColumns, sceneRows+3)
}
