package cfnexport

import "reclaim/engine/words"

// IsMissingResource reports whether the obstacle is a recorded resource that no longer exists.
func (o Obstacle) IsMissingResource() bool { return o.Code == words.CFNExportGone }
