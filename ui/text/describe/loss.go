package describe

import (
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Loss says what an item destroys. It is empty if no loss is known.
func Loss(it *plan.Item) Text {
	if it.Loss == "" || !it.CanRun() {
		return Text{}
	}
	row, what := lost(it)
	switch {
	case it.LeavesData:
		return Text{row, what}
	case !slices.Contains(it.Needs, plan.GrantDataLoss):
		return Text{row, deed(it) + " It loses " + what + ". Any client that still uses it gets an error."}
	case it.Action == action.Delete:
		return Text{row, "Deletes " + subject(it) + " with " + what + ". This cannot be undone."}
	case it.ReturnsTo > 0:
		return Text{row, "Switches back to " + it.Physical + ", then deletes " + subject(it) + " with " + what + "."}
	case it.Action == action.Replace && it.Order == plan.DeleteFirst:
		return Text{row, "Deletes " + subject(it) + " with " + what + ", then creates " + newOne(it) + "."}
	case it.Action == action.Replace:
		return Text{row, "Creates " + newOne(it) + ", then deletes " + subject(it) + " with " + what + "."}
	case slices.Contains(it.Needs, plan.GrantReplace):
		return Text{row, "A replacement deletes " + subject(it) + " with " + what + "."}
	}
	return Text{row, "Changing " + subject(it) + " deletes " + what + ". This cannot be undone."}
}

// sourceParams name what a new database, cache, volume or file system gets its data from.
var sourceParams = []string{
	"SnapshotIdentifier", "DBSnapshotIdentifier", "DBClusterSnapshotIdentifier", "SnapshotId", "SnapshotName", "SnapshotArn", "SnapshotArns",
	"SourceDBInstanceIdentifier", "SourceDBClusterIdentifier", "BackupId",
}

// source names the snapshot or the original that a replacement is made from. It is "" for one that starts empty.
func source(it *plan.Item) string {
	for _, f := range it.Fields {
		isSource := slices.Contains(sourceParams, string(f.Path))
		if text, isText := f.Desired.Str(); isSource && IsSet(f.Desired) && (text != "" || !isText) {
			return Value(f.Desired)
		}
	}
	return ""
}

func newOne(it *plan.Item) string {
	if from := source(it); from != "" {
		return "a new one from " + from
	}
	return "an empty one"
}

// lost names what is destroyed, for a row and for a sentence.
func lost(it *plan.Item) (row, what string) {
	if len(it.Lost) == 0 { // a plan of an older version has no codes
		return it.Loss + " lost", it.Loss
	}
	var rows, parts []string
	for _, f := range it.Lost {
		if from := source(it); from != "" && f.Code == words.StartsEmpty && len(f.Args) == 2 {
			f = words.StartsFrom.With(f.Args[0], f.Args[1], from)
		}
		short := f.Row()
		if (f.Code == words.LosesData || f.Code == words.LosesCountedData) && len(f.Args) > 0 {
			short = "all data lost"
			if all := words.All(f.Args[0]); all != f.Args[0] {
				short = all + " lost"
				f.Args = slices.Concat([]string{strings.ToUpper(all)}, f.Args[1:])
			}
		}
		if f.Code == words.LosesByUpdate && endsInClause(f.String()) {
			short = "deletes " + f.String()
		}
		rows = append(rows, short)
		parts = append(parts, f.String())
	}
	between := " and "
	if it.LeavesData { // Its parts are whole sentences.
		between = " "
	}
	return strings.Join(lists.Unique(rows), ", "), strings.Join(parts, between)
}

// endsInClause reports whether the name of some data ends in a relative clause, after which "lost" would be misread.
func endsInClause(data string) bool {
	return strings.Contains(data, " that ") || strings.Contains(data, " whose ")
}
