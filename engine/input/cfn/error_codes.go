package cfn

import (
	"errors"

	"reclaim/engine/words"
)

// IsNoStack reports whether an error from Read means that CloudFormation has no such stack.
func IsNoStack(err error) bool {
	why, _ := errors.AsType[words.Message](err)
	return why.Code == words.ImportNoStack
}
