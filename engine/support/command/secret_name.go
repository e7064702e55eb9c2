package command

import "reclaim/engine/support/lazy"

var secretName = lazy.Regexp(`(?i)passw|secret|token|credential|key$`)

// SuggestsSecret reports whether the name of a context key or an environment variable suggests that its value is
// secret. A CDK app cannot mark either as secret.
func SuggestsSecret(name string) bool { return secretName().MatchString(name) }
