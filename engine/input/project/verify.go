package project

import (
	"time"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/model/record"
)

const maxTestTime = 3 * time.Hour

// test reads the key verify: a command, or a map of a command and its time limit.
func (r *reader) test(n *yaml.Node, where string) (test record.Test) {
	const example = "npm run smoke"
	if n.Kind != yaml.MappingNode {
		return record.Test{Command: r.command(n, where, "verify: "+example)}
	}
	problems := len(r.problems)
	r.members(n, where, []string{"run", "timeout"}, func(key string, _, v *yaml.Node) {
		switch key {
		case "run":
			test.Command = r.command(v, where+".run", "run: "+example)
		case "timeout":
			test.Timeout = r.testTimeout(v, where+".timeout")
		}
	})
	if test.Command == "" && len(r.problems) == problems {
		r.fail(n, where, "Add the command, such as run: "+example, "it has no command")
	}
	return test
}

func (r *reader) testTimeout(n *yaml.Node, where string) time.Duration {
	limit, err := time.ParseDuration(n.Value)
	if n.Kind != yaml.ScalarNode || err != nil || limit <= 0 || limit > maxTestTime {
		r.fail(n, where, "Write a time above 0 and up to 3h, such as 20m", "found %s", describe(n))
	}
	return limit
}
