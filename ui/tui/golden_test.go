package tui

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"github.com/google/go-cmp/cmp"

	"reclaim/engine/enginetest/testtool"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// picture compares the screen with testdata/screens and the manual, and tries it at other sizes. RECLAIM_GOLDEN=1 writes the files.
// A page shows a screen as text after a comment that names it, or as a link to an SVG.
func (u *user) picture(name string, moreSizes ...[2]int) *user {
	u.Helper()
	for _, size := range append(moreSizes, [2]int{120, 40}, [2]int{80, 24}) {
		u.golden(fmt.Sprintf("testdata/screens/%s-%dx%d.txt", name, size[0], size[1]), u.steady(u.size(size[0], size[1]).wholeScreen()))
	}
	u.screen() // checks for banned words
	u.fitsASCII()
	u.saveInColour(name)
	block := regexp.MustCompile("(?s)(<!-- screen: " + name + " -->\n```text\n).*?```\n")
	for _, file := range testtool.Pages(u, root) {
		page, err := os.ReadFile(filepath.Join(root, file))
		u.must(err)
		if m := block.FindStringSubmatch(string(page)); m != nil {
			compact := emptyLines.ReplaceAllString(u.steady(u.size(80, 24).wholeScreen()), "$1")
			u.golden(file, strings.Replace(string(page), m[0], m[1]+compact+"```\n", 1))
		}
		if strings.Contains(string(page), "screens/"+name+".svg") {
			u.golden("docs/screens/"+name+".svg", svg(u.steady(u.size(120, 28).m.View().Content), 120, 28))
		}
	}
	return u.fitsEverySize()
}

// emptyLines matches the empty lines that follow each other in a pane or on a page.
var emptyLines = regexp.MustCompile(`(?m)(^(?:│ +│)?\n){2,}`)

// saveInColour writes the screen with its colours into the folder that RECLAIM_SCREENS names, if any. cat shows such a file.
func (u *user) saveInColour(name string) {
	folder := os.Getenv("RECLAIM_SCREENS")
	if folder == "" {
		return
	}
	original := u.m.canvas.Theme
	for _, themeName := range []string{theme.Dark, theme.Light, theme.None} {
		colours, err := theme.Load(themeName)
		u.must(err)
		u.m.canvas.Theme = &colours
		for _, size := range [][2]int{{200, 50}, {140, 40}, {80, 24}} {
			file := filepath.Join(folder, fmt.Sprintf("%s-%s-%dx%d.ansi", name, themeName, size[0], size[1]))
			u.must(os.WriteFile(file, []byte(u.size(size[0], size[1]).m.View().Content+"\n"), 0o600))
		}
	}
	u.m.canvas.Theme = original
}

func (u *user) fitsEverySize() *user {
	u.Helper()
	for _, size := range [][2]int{{40, 12}, {41, 18}, {63, 17}, {99, 19}, {100, 12}, {160, 45}, {300, 100}, {80, 24}} {
		u.size(size[0], size[1]).fits()
	}
	return u
}

var styleCode = regexp.MustCompile("\x1b\\[[0-9;]*m")

// fits checks that the frame fills the terminal, and has nothing but text and styles.
func (u *user) fits() {
	u.Helper()
	c, text := u.m.canvas, styleCode.ReplaceAllString(u.m.View().Content, "")
	lines := strings.Split(text, "\n")
	if len(lines) != c.Height {
		u.Fatalf("%d lines at %dx%d:\n%s", len(lines), c.Width, c.Height, text)
	}
	for _, l := range lines {
		if ansi.StringWidth(l) > c.Width || widget.L(plain(l)).String() != l {
			u.Fatalf("too wide or not clean at %dx%d: %q", c.Width, c.Height, l)
		}
	}
}

func (u *user) golden(file, got string) {
	u.Helper()
	compareWithFile(u.T, file, got, u.generated)
}

// compareWithFile accepts a picture that differs from the file only in the random words that generated returns.
func compareWithFile(t *testing.T, file, got string, generated func() string) {
	t.Helper()
	path := filepath.Join(root, file)
	want, err := os.ReadFile(path)
	if err == nil && (string(want) == got || samePicture(string(want), got, generated())) {
		return
	}
	if os.Getenv("RECLAIM_GOLDEN") == "1" {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	t.Errorf("%s differs; make screens writes it again: %v\n%s", file, err, cmp.Diff(string(want), got))
}

var spinnerFrame = regexp.MustCompile(`\p{Braille}`)

var requestID = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

var randomDigits = regexp.MustCompile(`(\be-|--plan |reclaim show )([0-9a-f]+)`)

// steady replaces what is random by text of the same width: run IDs, fingerprints, one-time tags, the IDs of APIs and
// the frame of the spinner.
func (u *user) steady(text string) string {
	text = spinnerFrame.ReplaceAllString(text, "⣾")
	text = randomDigits.ReplaceAllStringFunc(text, func(s string) string {
		m := randomDigits.FindStringSubmatch(s)
		return m[1] + "55a02aae4f17"[:len(m[2])]
	})
	text = requestID.ReplaceAllString(text, "0db3c724-ae76-992e-4bf9-5689eea32bbf")
	for _, a := range u.cloud.State().Apis {
		id := "6a778224ed" // a copy
		if strings.Contains(asJSON(a), "https://a.") {
			id = "e3f6b30598"
		}
		text = strings.ReplaceAll(text, a.ID, id)
	}
	return regexp.MustCompile(`\b[0-9a-f]{4}…[0-9a-f]{2}\b`).ReplaceAllString(text, "7d42…90")
}
