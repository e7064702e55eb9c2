package tui

import (
	"fmt"
	"html"
	"os"
	"strings"
	"testing"
	"time"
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
		a.shoot(u.press("down").sees("+ MemorySize 512", "BLOCKED", "UNVERIFIED"), 5, "Review: one line for each edit, and a diff that shows what could not be compared")
		a.shoot(u.press("up enter").sees("2 items; deletes the table"), 4.5, "A renamed table would lose its data, so the plan asks first")
		u.press("enter down")
		a.shoot(u.press("D").asked(true), 3, "Nothing changes until you confirm")
		a.shoot(u.press("Y").wait(3*time.Second).sees("creating"), 3.5, "The deploy is killed halfway, with SIGKILL")
		u = u.restartDemo()
		a.shoot(u.sees("deploy died"), 4, "Recover: Reclaim stored every request before sending it")
		a.shoot(u.press("enter enter").sees("3 uncertain", "checkout-loadtest"), 5, "Two APIs have your deploy's tag. The stored request shows which is yours")
		a.shoot(u.press("enter down enter down").sees("reclaim or replace?"), 4.5, "This role is yours, but its path cannot be changed in place")
		a.shoot(u.press("enter down P").asked(true), 3.5, "Reclaim a resource or replace it, without creating a duplicate")
		a.generated = w.generated()
		a.shoot(u.press("Y").finish().sees("CheckoutStage"), 2.5, "Then deploy what was left")
		a.shoot(u.press("D Y").finish().press("o down").sees("3 creating records", "3 items"), 5,
			"Orphans: each row has its evidence, and says what the resource holds")
		a.generated += w.generated()
		a.shoot(u.press("down <let-go> down down down <let-go> A D").asked(true), 4, "Destroy the killed preview, let go of what may not be yours, and keep the table")
		a.shoot(u.press("Y").finish().sees("Tour complete"), 4, "Take this tour yourself, without an AWS account: reclaim demo")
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
