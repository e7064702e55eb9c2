package prepare

import (
	"errors"
	"os"
	"strings"

	"reclaim/engine/input/params"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// A build inherits RECLAIM_PARAM_ApiKey, and a script with "set -x" prints it. The build may write the template, so nothing
// says yet which parameters are NoEcho. All values of such variables are therefore hidden in its output (S32).

// buildSecrets finds the parameter values that a child process inherits.
type buildSecrets struct{ finder *value.Finder }

// inheritedSecrets includes each line of a value, because output is passed on line by line.
func inheritedSecrets() buildSecrets {
	finder := value.NewFinder(value.Sealer{}, value.IsOrdinaryWord)
	for _, variable := range os.Environ() {
		name, text, _ := strings.Cut(variable, "=")
		if !strings.HasPrefix(name, params.Variable("")) {
			continue
		}
		finder.Learn(value.Of(text).AsSensitive())
		for line := range strings.Lines(text) {
			finder.Learn(value.Of(strings.TrimSpace(line)).AsSensitive())
		}
	}
	return buildSecrets{finder}
}

func (s buildSecrets) hide(text string) string { return s.finder.Hide(text, resource.SecretName) }

// hideIn hides the secrets in an error that repeats a build's output. err may be nil.
func (s buildSecrets) hideIn(err error) error {
	if err == nil || s.finder.Find(err.Error()) == nil {
		return err
	}
	return errors.New(s.hide(err.Error()))
}
