package widget

import "strings"

// banner draws what stands above the list and its detail, in at most a third of their height.
func (c Canvas) banner(f Frame, height int) (lines []string) {
	if len(f.Banner.Lead) == 0 || f.Pager != nil || f.Asking {
		return nil
	}
	text := shorten(f.Banner.Lead.Wrap(c.Width-2), max(height/3-1, 2))
	return append([]string{c.title(f.Banner.Title, c.Width)}, c.lines(text, " ", c.Width)...)
}

// bannerAndBody draws all between the first line and the message.
func (c Canvas) bannerAndBody(f Frame, height int) string {
	banner := c.banner(f, height)
	if f.List != nil {
		f.List.pushedDown = len(banner)
	}
	return strings.Join(append(banner, c.body(f, height-len(banner))), "\n")
}
