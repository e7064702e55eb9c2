package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"reclaim/engine/app/handover"
	"reclaim/engine/app/runner"
	"reclaim/engine/enginetest/jsonref"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/inspect"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/pipeline"
	"reclaim/ui/text"
)

const (
	checkout   = "../.."
	references = checkout + "/docs/reference/"
)

// jsonRoots are the results of the commands, and the events. A new one also needs a row in the page's table of results or of events.
var jsonRoots = []jsonref.Root{
	{Name: "Reply", Sample: replyJSON{}},
	{Name: "App", Sample: stacksJSON{}},
	{Name: "Plan result", Sample: planJSON{}},
	{Name: "Run result", Sample: runner.Result{}},
	{Name: "Stack status", Sample: stackJSON{}},
	{Name: "Locked", Sample: lockedJSON{}},
	{Name: "Cleared lock", Sample: clearedJSON{}},
	{Name: "Outputs", Sample: outputsJSON{}},
	{Name: "Resources", Sample: deployedJSON{}},
	{Name: "Logs", Sample: logsJSON{}},
	{Name: "Drift result", Sample: driftJSON{}},
	{Name: "Accepted drift", Sample: acceptedJSON{}},
	{Name: "Recovery", Sample: evidenceJSON{}},
	{Name: "Run details", Sample: journalJSON{}},
	{Name: "Orphans", Sample: orphansJSON{}},
	{Name: "Valid template", Sample: validJSON{}},
	{Name: "Graph", Sample: text.Graph{}},
	{Name: "Policy result", Sample: policyJSON{}},
	{Name: "Policy check", Sample: pipeline.Check{}},
	{Name: "Pipeline", Sample: pipeline.Result{}},
	{Name: "Import", Sample: handover.Import{}},
	{Name: "Export", Sample: handover.Export{}},
	{Name: "Inspection", Sample: inspectionJSON{}},
	{Name: "Region overview", Sample: inspect.Overview{}},
	{Name: "Leftover search", Sample: inspect.Search{}},
	{Name: "Records", Sample: recordsJSON{}},
	{Name: "Store check", Sample: checkJSON{}},
	{Name: "Written copy", Sample: copyJSON{}},
	{Name: "New file", Sample: newFileJSON{}},
	{Name: "Store export", Sample: record.Export{}},
	{Name: "Imported store", Sample: importedJSON{}},
	{Name: "Forgotten", Sample: forgottenJSON{}},
	{Name: "Rebuilt", Sample: rebuiltJSON{}},
	{Name: "Logged evidence", Sample: loggedEvidenceJSON{}},
	{Name: "Store change", Sample: storeJSON{}},
	{Name: "Store transfer", Sample: record.Transfer{}},
	{Name: "Resource type", Sample: typeJSON{}},
	{Name: "Type wait", Sample: waitJSON{}},
	{Name: "Simulator", Sample: simJSON{}},
	{Name: "Build", Sample: Build{}},
	{Name: "Event", Sample: eventLine{}},
}

// eventLine has the members that event.Envelope writes by hand. The scripts check real event files against the page.
type eventLine struct {
	N     uint64    `json:"n"`
	At    time.Time `json:"at"`
	RunID string    `json:"execution"`
	Kind  string    `json:"kind"`
	Data  any       `json:"data"`
}

// verbsAsActions are no constants of action.Kind. A run without a plan reports its own verb as the action of its items.
var verbsAsActions = []string{"recover", "import", "let-go", "export", "cancel", "rebuild", "accept", "move", "restore", "resolve"}

func TestTheReferenceExplainsEveryJSONMember(t *testing.T) {
	stored, err := os.ReadFile(references + "json.md")
	if err != nil {
		t.Fatal(err)
	}
	page, err := jsonref.Parse(string(stored))
	if err != nil {
		t.Fatal(err)
	}
	roots := slices.Clone(jsonRoots)
	for _, e := range event.Kinds() {
		roots = append(roots, jsonref.Root{Name: reflect.TypeOf(e).Name() + " event", Sample: e})
	}
	module := strings.TrimSuffix(reflect.TypeFor[App]().PkgPath(), "ui/cli")
	page = page.Follow(roots, func(pkgPath, typeName string) []string {
		pkg := strings.TrimPrefix(pkgPath, module)
		values := testtool.Constants(t, filepath.Join(checkout, pkg), typeName)
		if pkg == "engine/model/action" {
			values = append(values, verbsAsActions...)
		}
		if pkg == "engine/plan" && typeName == "Verb" { // These are spelled in another package.
			values = append([]string{record.VerbDeploy, record.VerbDestroy, record.VerbRollback}, values...)
		}
		return values
	})
	testtool.Golden(t, references+"json.md", page.String())
	for _, gap := range page.Gaps() {
		t.Errorf("docs/reference/json.md: %s", gap)
	}
}

const commandsHead = `# Commands

<!-- Written by "make golden" from the help texts in ui/cli. Change those, not this page. -->

This page has the same text as ` + "`reclaim COMMAND --help`" + `. The [exit codes](#exit-codes) and the [flags of every command](#flags-of-every-command) come first.
`

func TestTheReferenceHasEveryCommandAndFlag(t *testing.T) {
	_, root := tree()
	// The pages of each shell's completion are cobra's, and only say how to install it.
	commands := slices.DeleteFunc(visibleCommands(root), func(c *cobra.Command) bool {
		return c.HasParent() && c.Parent().Name() == "completion"
	})
	var page strings.Builder
	page.WriteString(commandsHead)
	for _, group := range root.Groups() {
		fmt.Fprintf(&page, "\n| %s | |\n|---|---|\n", strings.TrimSuffix(group.Title, ":"))
		for _, c := range root.Commands() {
			if c.GroupID == group.ID && !c.Hidden {
				fmt.Fprintf(&page, "| [%s](#%s) | %s |\n", c.Name(), manName(c), testtool.MarkdownText(c.Short))
			}
		}
	}
	page.WriteString("\n## Exit codes\n" + exitCodeTable())
	page.WriteString("\n## Flags of every command\n" + flagTable(root.PersistentFlags()))
	for _, c := range commands {
		page.WriteString(commandSection(c))
	}
	testtool.Golden(t, references+"commands.md", page.String())
}

// exitCodeTable turns the indented lines of exitHelp into a table, and keeps the sentences below them.
func exitCodeTable() string {
	table := "\n| Code | Meaning |\n|---|---|\n"
	for _, line := range strings.Split(exitHelp, "\n")[1:] {
		if code, meaning, _ := strings.Cut(strings.TrimSpace(line), "  "); strings.HasPrefix(line, " ") {
			table += fmt.Sprintf("| %s | %s |\n", code, strings.TrimSpace(meaning))
		} else {
			table += "\n" + line + "\n"
		}
	}
	return table
}

func commandSection(c *cobra.Command) string {
	help := "Usage: " + c.UseLine()
	if c.Long != "" {
		help += "\n\n" + strings.TrimSpace(c.Long)
	}
	if len(c.Aliases) > 0 {
		help += "\n\nAlso: " + strings.Join(c.Aliases, ", ")
	}
	if c.Example != "" {
		help += "\n\nExamples:\n" + c.Example
	}
	return fmt.Sprintf("\n## %s\n\n%s.\n\n<!-- generated -->\n```text\n%s\n```\n%s",
		c.CommandPath(), testtool.MarkdownText(c.Short), help, flagTable(c.LocalNonPersistentFlags()))
}

func flagTable(flags *pflag.FlagSet) string {
	var rows strings.Builder
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Hidden {
			return
		}
		placeholder, usage := pflag.UnquoteUsage(f)
		name := "`" + strings.TrimSpace("--"+f.Name+" "+placeholder) + "`"
		if f.Shorthand != "" {
			name += ", `-" + f.Shorthand + "`"
		}
		if !slices.Contains([]string{"", "[]", "false", "0", "0s"}, f.DefValue) {
			usage += " (default: " + f.DefValue + ")"
		}
		fmt.Fprintf(&rows, "| %s | %s |\n", name, testtool.MarkdownText(usage))
	})
	if rows.Len() == 0 {
		return ""
	}
	return "\n| Flag | Meaning |\n|---|---|\n" + rows.String()
}
