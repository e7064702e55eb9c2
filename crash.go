//go:build crash

package main

import "reclaim/engine/support/crash"

// The tag changes no other package of the program, so this build shares their compiled code with the ordinary one.
func init() { crash.Enable() }
