package project

import "reclaim/engine/support/lazy"

var roleShape = lazy.Regexp(`^arn:aws[a-z-]*:iam::[0-9]{12}:role/[!-~]+$`)

// RoleExample shows the form of a role's ARN.
const RoleExample = "arn:aws:iam::123456789012:role/deploy"

// IsRole reports whether a text is the ARN of an IAM role.
func IsRole(text string) bool { return roleShape().MatchString(text) }
