package plan

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

// manualRows has the manual's words for each row of the table. A row with "" is too rare for the manual.
var manualRows = map[kind]string{
	kindOrdinary:          "create or update",
	kindImplied:           "[delete of what is superseded](#what---yes-can-delete)",
	kindOthersRevision:    "",
	kindStartsEmpty:       "",
	kindOverwritesDeploy:  "[overwrites a colleague's deploy](#when-a-colleague-has-deployed)",
	kindDelete:            "other delete (`--allow-delete`)",
	kindReplace:           "replacement (`--allow-replace`)",
	kindDeletesFirst:      "replacement with downtime (`=delete-first`)",
	kindChangesCustody:    "reclaims or lets go (`--decide`)",
	kindReliedOn:          "loses others' subscriptions or kept drift, may be a move, or leaves data behind",
	kindSkipsSignals:      "[skips signals](rollouts.md#signals-and-cfn-init), or [reboots a database](../reference/types.md#updates-that-reboot-a-database) (`--allow-unguarded`)",
	kindRedeploys:         "[repeats a rolled-back release](roll-back.md#the-hold) (`--allow-overwrite`)",
	kindLosesLogs:         "deletes logs (`--allow-data-loss`)",
	kindLosesData:         "loses other data (`--allow-data-loss`)",
	kindLosesRetainedData: "",
	kindUnproven:          "takes over, is only probably yours, passes a removed guard, or overwrites a manual fix",
}

// manualCells has the manual's words for the cells of the columns that it shows.
var manualCells = []map[Consent]string{
	ByFlags:    {Implied: "`--yes`", Pattern: "pattern", Construct: "construct", OwnName: "name", HoldWord: "`rolled-back`"},
	OnTerminal: {Implied: "`yes`", StackName: "stack's name", OwnName: "name", HoldWord: "`rolled-back`"},
	InUI:       {Implied: "ticked", BulkTick: "tick, or `A`", OwnTick: "tick", StackName: "tick, then stack's name", OwnName: "typed name"},
}

func TestGoldenFilesOfTheManualsTable(t *testing.T) {
	table := "| Change | Flags | Terminal | Terminal UI |\n|---|---|---|---|\n"
	for k := range kindCount {
		change, isDescribed := manualRows[k]
		if !isDescribed {
			t.Fatalf("manualRows lacks row %d", k)
		}
		if change == "" {
			continue
		}
		cells := []string{change}
		for channel, words := range manualCells {
			cell, isKnown := words[consents[k][channel]]
			if !isKnown {
				t.Fatalf("manualCells lacks column %d of %q", channel, change)
			}
			cells = append(cells, cell)
		}
		table += fmt.Sprintf("| %s |\n", strings.Join(cells, " | "))
	}
	const page = "../../docs/how-to/approve.md"
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	stored := regexp.MustCompile(`(?m)^\| Change \|.*\n(\|.*\n)*`).Find(text)
	if stored == nil {
		t.Fatalf("%s has no table of changes", page)
	}
	testtool.Golden(t, page, strings.Replace(string(text), string(stored), table, 1))
}
