package describe

import (
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file words the data that a change destroys. A table's items appear as "loses all items" in a plan's row, as "all
// items lost" once the change is done, and as "ALL ITEMS" in a sentence. lossOf returns those three forms, and Loss
// builds the sentence.

// Loss says what an item destroys. It is empty if no loss is known.
func Loss(it *plan.Item) Text {
	if it.Loss == "" || !it.CanRun() {
		return Text{}
	}
	loss := lossOf(it)
	row, what := loss.planned, loss.what
	switch {
	case it.LeavesData: // The data stays in a retained resource, and the new resource starts empty.
		return Text{row, what}
	case !slices.Contains(it.Needs, plan.ApprovalDataLoss): // The loss is not data, but an API's URL, for example.
		return Text{row, deed(it) + " It loses " + what + ". Any client that still uses it gets an error."}
	case it.Action == action.Delete:
		return Text{row, "Deletes " + subject(it) + " with " + what + ". This cannot be undone."}
	case it.ReturnsTo > 0:
		return Text{row, "Switches back to " + it.Physical + ", then deletes " + subject(it) + " with " + what + "."}
	case it.Action == action.Replace && it.Order == plan.DeleteFirst:
		return Text{row, "Deletes " + subject(it) + " with " + what + ", then creates " + newOne(it) + "."}
	case it.Action == action.Replace:
		return Text{row, "Creates " + newOne(it) + ", then deletes " + subject(it) + " with " + what + "."}
	case slices.Contains(it.Needs, plan.ApprovalReplace): // An update that may turn into a replacement.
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

// lossWords names what an item destroys.
type lossWords struct {
	planned string // for a row that is not done: "loses all items"
	done    string // "all items lost"
	what    string // for a sentence: "ALL ITEMS"
}

const loses = "loses "

// lossOf returns empty words for an item without a loss.
func lossOf(it *plan.Item) lossWords {
	if it.Loss == "" {
		return lossWords{}
	}
	if len(it.Lost) == 0 { // a plan of an older version has no codes
		return lossWords{loses + it.Loss, it.Loss + " lost", it.Loss}
	}
	var planned, done, parts []string
	for _, message := range it.Lost {
		part := partOfLoss(it, message)
		planned = append(planned, part.planned)
		done = append(done, part.done)
		parts = append(parts, part.what)
	}
	planned = append(planned, lists.Map(it.UnrestoredData(), words.Message.Row)...)
	between := " and "
	if it.LeavesData { // Its parts are whole sentences.
		between = " "
	}
	return lossWords{
		planned: strings.Join(lists.Unique(planned), ", "),
		done:    strings.Join(lists.Unique(done), ", "),
		what:    strings.Join(parts, between),
	}
}

func partOfLoss(it *plan.Item, m words.Message) lossWords {
	losesAllData := m.Code == words.LosesData || m.Code == words.LosesCountedData
	switch {
	case losesAllData && len(m.Args) > 0:
		data := "all data"
		amount := amountOf(m)
		if all := words.All(m.Args[0]); all != m.Args[0] {
			data = all
			m.Args = slices.Concat([]string{strings.ToUpper(all)}, m.Args[1:])
		}
		return lossWords{loses + data + amount, data + " lost", m.String()}
	case m.Code == words.LosesByUpdate && endsInClause(m.String()):
		return lossWords{"deletes " + m.String(), "deleted " + m.String(), m.String()}
	case m.Code == words.LosesByUpdate:
		return lossWords{loses + m.String(), m.Row(), m.String()}
	case m.Code == words.LosesInside && len(m.Args) == 2:
		return lossWords{"also loses " + m.Args[1] + " inside it", m.Row(), m.String()}
	case m.Code == words.StartsEmpty && len(m.Args) == 2 && source(it) != "":
		m = words.StartsFrom.With(m.Args[0], m.Args[1], source(it))
	}
	return lossWords{m.Row(), m.Row(), m.String()}
}

// amountOf returns the count in a loss as the end of a row, such as " (about 1204)". It is "" if there is none.
func amountOf(loss words.Message) string {
	if len(loss.Args) < 2 {
		return ""
	}
	noun := loss.Args[0] // The row has just named it.
	count := strings.TrimSuffix(strings.TrimSuffix(loss.Args[1], "s"), " "+strings.TrimSuffix(noun, "s"))
	if strings.HasPrefix(count, string(resource.LowerBound)) {
		return " (" + count + ")"
	}
	return " (about " + count + ")"
}

// endsInClause reports whether the name of some data ends in a relative clause, after which "lost" would be misread.
func endsInClause(data string) bool {
	return strings.Contains(data, " that ") || strings.Contains(data, " whose ")
}
