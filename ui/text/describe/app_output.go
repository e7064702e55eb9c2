package describe

import (
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// AppLine returns the text that a line of a CDK app's output would leave on a terminal. Bundlers colour their output,
// and redraw a line after a carriage return; shown as escapes, both would be unreadable.
func AppLine(line string) string {
	line = strings.TrimRight(ansi.Strip(line), "\r")
	return strings.ReplaceAll(line[strings.LastIndex(line, "\r")+1:], "\t", "    ")
}
