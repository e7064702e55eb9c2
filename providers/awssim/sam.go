package awssim

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"
)

// SAM is the name of the serverless transform.
const SAM = "AWS::Serverless-2016-10-31"

const samScript = `
import json, sys, types
try:
    from samtranslator.translator.transform import transform
except ImportError:
    sys.exit("the simulated cloud needs SAM's translator: pip install aws-sam-translator")
template, parameters = json.load(sys.stdin)
for r in template.get("Resources", {}).values():
    is_application = isinstance(r, dict) and r.get("Type") == "AWS::Serverless::Application"
    if is_application and isinstance(r.get("Properties", {}).get("Location"), dict):  # The translator would call AWS.
        sys.exit("the simulated transform takes only a URL as an application's Location")
try:
    json.dump(transform(template, parameters, types.SimpleNamespace(load=dict)), sys.stdout)
except Exception as e:
    sys.exit(" ".join(c.message for c in getattr(e, "causes", [])) or repr(e))
`

// translateSAM runs AWS's own translator, a Python library.
func translateSAM(region string) Macro {
	return func(template string, parameters map[string]string) (string, error) {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		values, _ := json.Marshal(parameters) // strings always encode
		var stderr strings.Builder
		cmd := exec.CommandContext(ctx, "python3", "-c", samScript)
		cmd.Dir = "/" // Python imports from the current folder
		cmd.Stdin = strings.NewReader(fmt.Sprintf("[%s, %s]", template, values))
		cmd.Stderr = &stderr
		cmd.Env = append(cmd.Environ(), "AWS_DEFAULT_REGION="+region, "AWS_EC2_METADATA_DISABLED=true")
		out, err := cmd.Output()
		// The last line of the translator's output says what went wrong.
		lines := strings.Split(strings.TrimSpace(stderr.String()), "\n")
		if err != nil && lines[0] != "" {
			err = errors.New(lines[len(lines)-1])
		}
		return string(out), err
	}
}

// Recorded is a macro that returns the content of a file.
func Recorded(path string) Macro {
	return func(string, map[string]string) (string, error) {
		text, err := os.ReadFile(path)
		return string(text), err
	}
}
