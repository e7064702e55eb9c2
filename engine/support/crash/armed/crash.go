//go:build crash

package armed

import "reclaim/engine/support/crash"

func init() { crash.Enable() }
