package samconfig

import (
	"errors"
	"strings"

	"github.com/pelletier/go-toml/v2"

	"reclaim/engine/input/template"
	"reclaim/engine/support/lazy"
)

// quotedInput matches the parts of the library's messages that repeat the input: a character such as U+0061 'a'.
var quotedInput = lazy.Regexp(`(?s)( but got|:)? U\+[0-9A-F]+( '.')?`)

// syntaxError reports the position and the cause of a TOML error. It repeats no part of a value, which may be a secret.
func syntaxError(path string, err error) error {
	problem := template.Problem{File: path, Line: 1, Col: 1}
	if decode, ok := errors.AsType[*toml.DecodeError](err); ok {
		problem.Line, problem.Col = decode.Position()
	}
	cause := strings.ReplaceAll(err.Error(), "toml: ", "")
	switch {
	case strings.HasPrefix(cause, "unable to parse float"):
		cause = "invalid number"
	case strings.HasPrefix(cause, "expected keyword"), strings.HasSuffix(cause, "at start of value"):
		cause = "expected a value; strings must be quoted"
	}
	problem.Text = "this is not valid TOML: " + quotedInput().ReplaceAllString(cause, "")
	return template.Problems{problem}
}
