package program

import (
	"cmp"
	"context"
	"os"
	"strings"
	"unicode"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/store"
)

// actorVariables name who started a job in GitHub Actions, after a re-run and otherwise, and in GitLab.
var actorVariables = []string{"GITHUB_TRIGGERING_ACTOR", "GITHUB_ACTOR", "GITLAB_USER_LOGIN"}

// longestName limits a person's name, which is stored with every run.
const longestName = 64

// owner describes this process, under the name of the person who started it. The system's user of a job is only "runner"
// or "root".
func owner() record.Owner {
	o := store.Owner()
	var actor string
	for _, variable := range actorVariables {
		actor = cmp.Or(actor, oneLine(os.Getenv(variable)))
	}
	if actor == "" {
		actor = oneLine(project.GitUser(context.Background()))
	}
	return o.Named(actor)
}

// oneLine drops what would not be plain text on a screen, such as a line break or a terminal's escape character.
func oneLine(name string) string {
	parts := strings.FieldsFunc(strings.ToValidUTF8(name, " "), func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) })
	letters := []rune(strings.Join(parts, " "))
	return string(letters[:min(len(letters), longestName)])
}
