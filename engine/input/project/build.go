package project

import (
	"reclaim/engine/input/samconfig"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/optional"
)

var runtimeProperty = lazy.Regexp(`(?m)^[^#\n]*\bRuntime"?: *["']?([a-z][a-z0-9.]+)`)

// SAMRuntime returns the first Lambda runtime that the SAM template in a folder spells out, or "". The result is only
// a default for the image of a build job.
func SAMRuntime(dir string) string {
	source := optional.Value(fileutil.ReadAtMost(samconfig.Unbuilt(dir), maxScanned))
	if match := runtimeProperty().FindSubmatch(source); match != nil {
		return string(match[1])
	}
	return ""
}
