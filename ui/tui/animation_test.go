package tui

import (
	"fmt"
	"html"
	"os"
	"strings"
	"testing"
)

// The README's animation is a film of this test, which takes the tour of reclaim demo.
func TestScreensOfTheAnimation(t *testing.T) {
	if os.Getenv("RECLAIM_SCREENS") != "" {
		// Saving a screen resizes the terminal, which can move the divider of later scenes, so it needs a separate tour.
		(&animation{savesScreens: true}).takeTour(t)
	}
	var a animation
	a.takeTour(t)
	compareWithFile(t, "docs/screens/demo.svg", a.svg(), func() string { return a.generated })
}

// takeTour records the scenes of the demo.
func (a *animation) takeTour(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.openDemo()
		typeName := func() { u.enters(askedName.FindStringSubmatch(u.screen())[1]) }
		a.shoot(u.sees("deploy died"), 3.5, "Recover: a release was killed halfway")
		a.shoot(u.press("enter").sees("reclaim the first", "2 edits live"), 4.5, "One list shows what is live, what is uncertain and what has not started")
		a.shoot(u.press("1 down").sees("replace it"), 4, "Reclaim a resource or replace it. An answer that deletes says so")
		u.press("4")
		typeName()
		a.shoot(u.press("P").asked(true), 2.5, "P recovers and continues. Nothing changes until you confirm")
		a.shoot(u.press("Y").finish().sees("LOSES DATA"), 4, "Review: one line for each edit, and what loses data comes first")
		a.shoot(u.on("Receipts").press("K").sees("DRIFT THAT STAYS"), 4, "One key keeps or undoes what somebody changed outside")
		u.press("home space")
		typeName()
		a.shoot(u.sees("BLOCKED", "UNVERIFIED"), 4.5, "A diff also shows what could not be compared")
		a.shoot(u.press("D").asked(true), 3, "You deploy what you have ticked, and nothing else")
		a.generated = w.generated()
		a.shoot(u.press("Y").finish().press("o down").sees("PreviewApi", "delete it"), 4.5, "Orphans: each unfinished create has its evidence and its answers")
		a.shoot(u.press("up").sees("X destroy"), 3, "Or abandon the whole preview whose deploy was killed")
		a.shoot(u.press("X Y").sees("PreviewAlerts"), 3.5, "X unlocks the stack and plans its destroy. Nothing is created")
		a.generated += w.generated()
	})
}

const (
	sceneColumns = 100
	sceneRows    = 24
)

// An animation shows screens one after the other, each with a caption.
type animation struct {
	scenes       []scene
	generated    string // what was chosen at random in its world
	savesScreens bool   // whether each scene is also saved in colour
}

type scene struct {
	drawing, caption string
	seconds          float64
}

func (a *animation) shoot(u *user, seconds float64, caption string) {
	if a.savesScreens {
		u.saveInColour(fmt.Sprint("demo-", len(a.scenes)+1))
	}
	drawing := drawCells(u.steady(u.size(sceneColumns, sceneRows).m.View().Content), sceneColumns, sceneRows)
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
