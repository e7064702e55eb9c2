package workspace

import (
	"cmp"
	"context"
	"os"
	"strings"
	"sync"
	"unicode"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
)

// actorVariables name who started a job in GitHub Actions, after a re-run and otherwise, and in GitLab.
var actorVariables = []string{"GITHUB_TRIGGERING_ACTOR", "GITHUB_ACTOR", "GITLAB_USER_LOGIN"}

// longestName limits a person's name, which is stored with every run.
const longestName = 64

// StartedByPerson returns a function for Env.Owner that describes a process under the name of the person who started it.
// The system's user of a job is only "runner" or "root".
func StartedByPerson(process func() record.Owner) func() record.Owner {
	return sync.OnceValue(func() record.Owner { return process().Named(person()) })
}

// person returns the pipeline's actor, or else git's user, or "".
func person() string {
	var actor string
	for _, variable := range actorVariables {
		actor = cmp.Or(actor, plainName(os.Getenv(variable)))
	}
	if actor == "" {
		actor = plainName(project.GitUser(context.Background()))
	}
	return actor
}

// plainName drops what would not be plain text on a screen, such as a line break or a terminal's escape character.
func plainName(name string) string {
	parts := strings.FieldsFunc(strings.ToValidUTF8(name, " "), func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) })
	letters := []rune(strings.Join(parts, " "))
	return string(letters[:min(len(letters), longestName)])
}
