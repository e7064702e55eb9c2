package theme

import (
	"fmt"
	"image/color"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/colorprofile"
	"github.com/charmbracelet/x/ansi"
)

// xterm is xterm's 16-colour palette. Colours must be distinct in it and in ansi's.
var xterm = [16]uint32{0x000000, 0xcd0000, 0x00cd00, 0xcdcd00, 0x0000ee, 0xcd00cd, 0x00cdcd, 0xe5e5e5,
	0x7f7f7f, 0xff0000, 0x00ff00, 0xffff00, 0x5c5cff, 0xff00ff, 0x00ffff, 0xffffff}

func rgb(hex uint32) color.Color { return lipgloss.Color(fmt.Sprintf("#%06x", hex)) }

// renderings are the ways in which terminals draw a colour.
func renderings(name string) []color.Color {
	c := lipgloss.Color(name)
	if b, ok := c.(ansi.BasicColor); ok {
		return []color.Color{c, rgb(xterm[b])}
	}
	return []color.Color{c}
}

func TestEveryTextColourKeepsAAContrast(t *testing.T) {
	backs := map[string][]color.Color{
		"dark":  {rgb(0x000000), rgb(0x1e1e1e), rgb(0x282c34)},
		"light": {rgb(0xffffff), rgb(0xfdf6e3)},
		"auto":  {rgb(0x000000), rgb(0xffffff)},
	}
	for name, p := range palettes {
		for d := range depths {
			against := backs[name]
			if d == depth16 && name != None {
				against = against[:1] // a terminal of 16 colours has black or white
			}
			for key, v := range p {
				if v[d] == "" || strings.HasSuffix(key, "-background") {
					continue
				}
				behind := against
				if key == "selected-text" {
					behind = renderings(p[selectedBack][d])
				}
				for _, text := range renderings(v[d]) {
					for _, back := range behind {
						want := leastContrast
						if name == Auto && d == depth256 && back == rgb(0xffffff) { // See palettes.
							want = 3
						}
						if got := contrast(text, back); got < want {
							t.Errorf("%s %s at depth %d on %v: contrast %.2f, want %.1f", name, key, d, back, got, want)
						}
					}
				}
			}
		}
	}
}

var (
	of256Text = regexp.MustCompile(`[34]8[;:]5`)
	ofAllText = regexp.MustCompile(`[34]8[;:]2`)
)

// Each style is explicit at each colour depth.
func TestThemesKeepToTheTerminalsColourDepth(t *testing.T) {
	for _, name := range []string{"auto", "dark", "light", "none"} {
		th, err := Load(name)
		if err != nil {
			t.Fatal(err)
		}
		for p, bad := range map[colorprofile.Profile]*regexp.Regexp{colorprofile.ANSI256: ofAllText,
			colorprofile.ANSI: regexp.MustCompile(`[34]8[;:]`)} {
			for r := range roles {
				if out := th.At(p).Style(r, "word"); bad.MatchString(out) {
					t.Errorf("%s, role %d, %s: %q", name, r, p, out)
				}
			}
			if th.At(p).OnBar(Plain, "word") == th.At(p).Style(Plain, "word") {
				t.Errorf("%s, %s: the selected line looks like every other", name, p)
			}
		}
		if out := th.At(colorprofile.ANSI256).Style(Bad, "word"); name != "none" && !of256Text.MatchString(out) {
			t.Errorf("%s has no colours on a terminal of 256: %q", name, out)
		}
	}
}

func TestThemeNoneHasNoColour(t *testing.T) {
	none, err := Load("none")
	if err != nil {
		t.Fatal(err)
	}
	for r := range roles {
		out := none.Style(r, "word")
		if strings.Contains(out, "38;") || strings.Contains(out, "48;") || ansi.Strip(out) != "word" {
			t.Errorf("role %d: %q", r, out)
		}
	}
	if none.OnBar(Plain, "word") == none.Style(Plain, "word") {
		t.Error("the selected line looks like every other")
	}
}

func TestAnUnknownThemeListsTheValidOnes(t *testing.T) {
	if _, err := Load("solarized"); err == nil || !strings.Contains(err.Error(), "auto, dark, light, none or the name of a file") {
		t.Errorf("got %v", err)
	}
}

func TestThemeFileSetsColours(t *testing.T) {
	path := filepath.Join(t.TempDir(), "paper")
	text := "# for a paper white terminal\nbase: light\n\nbad : #880000\ninfo: \"#004488\"\nselected-background: #004400\n"
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	th, err := Load(path)
	if err != nil {
		t.Fatal(err)
	}
	plain, _ := Load("light")
	for r, want := range map[Role]string{Bad: "38;2;136;0;0", Info: "38;2;0;68;136", Key: "38;2;0;68;136"} {
		if got := th.Style(r, "x"); !strings.Contains(got, want) {
			t.Errorf("role %d: %q, want %s in it", r, got, want)
		}
	}
	if got := th.OnBar(Plain, "x"); !strings.Contains(got, "48;2;0;68;0") {
		t.Errorf("the selection bar: %q", got)
	}
	if th.Style(Good, "x") != plain.Style(Good, "x") {
		t.Error("an unset colour differs from the base's")
	}
	if out := th.At(colorprofile.ANSI256).Style(Bad, "x"); !of256Text.MatchString(out) || out == plain.At(colorprofile.ANSI256).Style(Bad, "x") {
		t.Errorf("want the nearest of 256 colours, got %q", out)
	}
}

// The documented example is a theme, and every key is documented.
func TestThemesAreDocumented(t *testing.T) {
	page, err := os.ReadFile("../../../docs/reference/terminal-ui.md")
	if err != nil {
		t.Fatal(err)
	}
	_, example, _ := strings.Cut(string(page), "theme.yaml -->\n```yaml\n")
	example, _, ok := strings.Cut(example, "```")
	if _, err := read("example", strings.NewReader(example)); err != nil || !ok {
		t.Errorf("example: %v", err)
	}
	for key := range palettes[Dark] {
		if !strings.Contains(string(page), "`"+key+"`") {
			t.Errorf("%s is not documented", key)
		}
	}
}

func TestBadThemeFileNamesTheLine(t *testing.T) {
	for why, c := range map[string]struct{ text, want string }{
		"an unknown key":                      {"base: dark\nhighlight: #ffffff\n", `f:2: no key "highlight": want base, background, bad, blocked`},
		"no colon":                            {"\nbad #ffffff", `f:2: "bad #ffffff": want a key, a colon and a value`},
		"a colour by name":                    {"bad: red", `f:1: bad: colour "red": want #rrggbb`},
		"a short colour":                      {"bad: #fff", `want #rrggbb`},
		"an unknown base":                     {"base: dim", `f:1: base "dim": want dark or light`},
		"a key set twice":                     {"bad: #ff9999\nbad: #ffaaaa", "f:2: bad was set on line 1 already"},
		"low contrast":                        {"base: dark\ndim: #333333", "f:2: dim on background has contrast 1.7"},
		"low contrast on a custom background": {"# mine\nbackground: #808080", "f:2: "},
		"low contrast when selected":          {"selected-text: #000000", "f:1: selected-text on selected-background"},
		"low contrast in a diff":              {"old-background: #ff8888", "f:1: bad on old-background"},
		"an escape sequence is shown":         {"\x1b[31m: x", `f:1: no key "\x1b[31m"`},
		"light colours for a dark terminal":   {"base: light\nbackground: #000000", "f:2: "},
	} {
		if _, err := read("f", strings.NewReader(c.text)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %q", why, err, c.want)
		}
	}
}

func TestBothColoursStayDistinctOnTheSelectionBar(t *testing.T) {
	for _, name := range []string{Auto, Dark, Light} {
		for _, depth := range []int{depthAll, depth256} {
			th := palettes[name].at(depth)
			styles := map[string]bool{}
			for _, r := range []Role{Plain, Ask, Bad} {
				styles[th.OnBar(r, "x")] = true
			}
			if len(styles) != 3 {
				t.Errorf("%s at depth %d: want three styles, got %v", name, depth, styles)
			}
		}
	}
	none := palettes[None].at(depthAll)
	if got, want := none.OnBar(Deleted, "x"), none.OnBar(Plain, "x"); got != want {
		t.Errorf("without colours: %q, want %q", got, want)
	}
}

func TestTextKeepsAAContrastOnTheBackgroundsOfADiffAndInBadges(t *testing.T) {
	usualText := map[string]string{Dark: "#cccccc", Light: "#333333"}
	check := func(what, text, back string) {
		if got := contrast(lipgloss.Color(text), lipgloss.Color(back)); back != "" && got < leastContrast {
			t.Errorf("%s: contrast %.2f", what, got)
		}
	}
	for d := range depth16 {
		check("danger", badText[d], badFill[d])
		check("needs you", askText[d], askFill[d])
		for name, text := range usualText {
			p := palettes[name]
			check(name+" old line", p["bad"][d], p[oldBack][d])
			check(name+" new line", p["good"][d], p[newBack][d])
			check(name+" old words", text, p[oldWordsBack][d])
			check(name+" new words", text, p[newWordsBack][d])
		}
	}
}

func TestWithFewColoursBadgesAreReversedAndChangedWordsUnderlined(t *testing.T) {
	for name, th := range map[string]Theme{"16 colours": palettes[Dark].at(depth16), None: palettes[None].at(depthAll)} {
		if !th.Of(BadBadge).GetReverse() || !th.Of(AskBadge).GetReverse() || !th.Of(OldWords).GetUnderline() || !th.Of(NewWords).GetUnderline() {
			t.Errorf("%s: %q, %q", name, th.Style(BadBadge, "x"), th.Style(NewWords, "x"))
		}
		if th.Behind(Created)(Plain, "x") != "x" {
			t.Errorf("%s: a new line has a background", name)
		}
	}
}

func TestEachMeaningHasItsOwnColour(t *testing.T) {
	for _, name := range []string{Auto, Dark, Light} {
		for _, depth := range []int{depthAll, depth256} {
			meanings := map[string]string{}
			for _, key := range []string{"bad", "warn", "good", "change", "info", "blocked", "unverified"} {
				colour := palettes[name][key][depth]
				if colour == "" || meanings[colour] != "" {
					t.Errorf("%s at depth %d: %s has the colour %q of %q", name, depth, key, colour, meanings[colour])
				}
				meanings[colour] = key
			}
		}
	}
}
