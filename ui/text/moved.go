package text

import "reclaim/engine/watch"

// These names have moved. They stay until their callers follow.
type (
	Events    = watch.Writer
	DiedError = watch.DiedError
)

var NewEvents, Sinks = watch.NewWriter, watch.Tee
