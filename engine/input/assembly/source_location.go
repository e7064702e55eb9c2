package assembly

import (
	"os"
	"strconv"
	"strings"

	"reclaim/engine/support/lazy"
)

// A Site is a line of an app's own source.
type Site struct {
	File string // absolute
	Line int
}

// frameSite finds the place in a frame such as "build (/app/lib/api.ts:28:17)".
var frameSite = lazy.Regexp(`(?:^|[ (])(?:file://)?(/[^()]+):(\d+):\d+\)?$`)

// SiteOf returns the innermost call in the app's own files that has made a resource. It is zero if that file is not on this machine.
func (s *Stack) SiteOf(logicalID string) Site {
	for _, frame := range s.traces[s.constructs[logicalID]] {
		text, _ := frame.(string)
		found := frameSite().FindStringSubmatch(text)
		if found == nil || strings.Contains(found[1], "/node_modules/") {
			continue
		}
		if _, err := os.Stat(found[1]); err != nil {
			break
		}
		line, err := strconv.Atoi(found[2])
		if err != nil {
			continue
		}
		return Site{File: found[1], Line: line}
	}
	return Site{}
}
