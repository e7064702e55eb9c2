package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Topic is one part of what is known about a deployed resource.
type Topic struct {
	Title   string
	Warns   bool
	Entries []Labelled
	Diff    []Line
}

// Labelled is one labelled text, or only a label above others.
type Labelled struct {
	Label, Text string
}

func (t *Topic) add(label, text string) {
	if text != "" {
		t.Entries = append(t.Entries, Labelled{Label: label, Text: text})
	}
}

// addList gives each text a line, and only the first one the label.
func (t *Topic) addList(label string, texts []string) {
	for _, text := range texts {
		t.add(label, text)
		label = ""
	}
}

// withEntries drops the topics that have nothing to show.
func withEntries(topics ...Topic) []Topic {
	return slices.DeleteFunc(topics, func(t Topic) bool { return t.IsEmpty() })
}

// IsEmpty reports whether the topic has neither entries nor a diff.
func (t *Topic) IsEmpty() bool {
	return len(t.Entries) == 0 && len(t.Diff) == 0
}

// DeployedSettings has what a read of AWS found, and then the settings and outputs in the store.
// reveal also shows the values that others have set and that may be secrets.
func DeployedSettings(r *stackinfo.Resource, table *names.Table, reveal bool) []Topic {
	var topics []Topic
	if r.Drift != nil {
		fields := r.Drift.Fields
		opened := Topic{Title: "OPENS ACCESS", Warns: true}
		for _, c := range r.Drift.Access {
			opened.add(string(c.Path), exposure.Named(accessSummary(c), table.Of))
		}
		managed := Topic{Title: "LEFT ALONE"}
		for _, f := range Managed(fields) {
			managed.add(string(f.Path), ManagedBy(f))
		}
		topics = []Topic{
			opened,
			changedTopic("CHANGED: DEPLOYED → NOW", DriftChanges(fields), reveal),
			changedTopic("SET OUTSIDE THE TEMPLATE", OutsideChanges(fields, reveal), reveal),
			uncomparedTopic("BLOCKED", BlockedFields(fields), reveal),
			uncomparedTopic("UNVERIFIED", Unverified(fields), reveal),
			managed,
		}
	}
	return withEntries(append(topics,
		valueTopic("SETTINGS", r.Settings),
		valueTopic("BEING WRITTEN", r.Record.Pending),
		valueTopic("OUTPUTS", r.Outputs))...)
}

func changedTopic(title string, changes []Change, all bool) Topic {
	return Topic{Title: title, Warns: true, Diff: Lines(changes, all)}
}

func uncomparedTopic(title string, changes []Change, reveal bool) Topic {
	s := Topic{Title: title}
	for _, c := range changes {
		f := c.Field
		s.add(string(f.Path), f.Reason)
		notOurs := !IsSet(f.Desired) && !PlainProperty(f) // so it may be somebody else's secret
		switch {
		case !IsSet(f.Observed):
		case notOurs && !reveal:
			s.add("  now", hidden)
		default:
			s.add("  now", Value(f.Observed))
		}
	}
	return s
}

func valueTopic(title string, values value.Map) Topic {
	s := Topic{Title: title}
	for _, name := range values.Keys() {
		// An attribute such as Endpoint.Port is stored on its own as well as in its object.
		if object, _, dotted := strings.Cut(name, "."); !dotted || values[object].Kind() != value.Object {
			s.addValue("", name, values[name])
		}
	}
	return s
}

// addValue gives a line to each member of an object, and to each object of a list, such as a rule or a statement.
func (t *Topic) addValue(indent, path string, v value.Value) {
	isObject := func(v value.Value) bool { return v.Kind() == value.Object && len(v.Fields()) > 0 && !v.Sensitive() }
	switch {
	case isObject(v) && len(v.Fields()) == 1:
		name := v.Fields().Keys()[0]
		t.addValue(indent, path+"."+name, v.Get(name))
	case isObject(v):
		t.Entries = append(t.Entries, Labelled{Label: indent + path})
		for _, name := range v.Fields().Keys() {
			t.addValue(indent+"  ", name, v.Get(name))
		}
	case v.Kind() == value.List && !v.Sensitive() && slices.ContainsFunc(v.Items(), isObject):
		t.addList(indent+path, lists.Map(v.Items(), Value))
	default:
		t.add(indent+path, Value(v))
	}
}

// DeployedUses says what a resource is, what it needs, and who needs it.
func DeployedUses(r *stackinfo.Resource, table *names.Table) []Topic {
	uses := Topic{Title: "USES"}
	uses.addList("used by", slices.Sorted(slices.Values(table.OfEach(r.UsedBy))))
	for _, o := range r.InOutputs {
		uses.add("in output", words.Join(", imported by ", o.Name, strings.Join(o.ImportedBy, ", ")))
	}
	uses.addList("needs", slices.Sorted(slices.Values(table.OfEach(r.Uses))))
	if len(uses.Entries) == 0 {
		uses.add("used by", "nothing in this stack")
	}

	identity := Topic{Title: "IDENTITY"}
	identity.add("type", r.Type)
	identity.add("logical ID", r.ID)
	identity.add("its ID", r.Physical)
	identity.add("version", fmt.Sprint(r.Gen, ", ", RecordStatus(r.Record)))
	identity.add("on delete", r.Record.DeletionPolicy)
	identity.add("on replace", r.Record.UpdateReplacePolicy)
	identity.add("console", ConsoleLink(r.Record))
	return []Topic{uses, identity}
}

// DeployedHistory lists what runs did to a resource. clock writes a time.
func DeployedHistory(history []stackinfo.HistoryEntry, clock func(time.Time) string) []Topic {
	s := Topic{Title: "HISTORY"}
	several := slices.ContainsFunc(history, func(t stackinfo.HistoryEntry) bool { return t.Gen != history[0].Gen })
	for _, t := range history {
		what := touched(t)
		if several {
			what = fmt.Sprintf("generation %d: %s", t.Gen, what)
		}
		s.add(clock(t.At), fmt.Sprintf("%s (%s %s, %s)", what, t.Verb, t.Run, Who(t.Owner)))
	}
	return withEntries(s)
}

// touched names the calls that were sent. Whether they took effect is in the resource's status.
func touched(t stackinfo.HistoryEntry) string {
	var parts []string
	if t.Create {
		parts = append(parts, "create")
	}
	parts = append(parts, t.Calls...)
	switch {
	case t.Refused != "":
		parts = append(parts, "refused: "+t.Refused)
	case len(parts) == 0:
		parts = append(parts, "record only: "+cmp.Or(t.Note, "brought up to date"))
	}
	if t.Dropped {
		parts = append(parts, "no longer recorded")
	}
	return strings.Join(parts, ", ")
}

// OutputSection lists the outputs of a stack.
func OutputSection(outputs []record.Output) Topic {
	return Topic{Title: "OUTPUTS OF THE STACK", Entries: lists.Map(outputs, func(o record.Output) Labelled {
		return Labelled{Label: o.Name, Text: Value(o.Value) + OutputHint(o)}
	})}
}

// LabelWidth is the width of a column for the topic's labels, with a gap after it. Labels that would exceed limit do not count.
func (t *Topic) LabelWidth(limit int) (width int) {
	for _, e := range t.Entries {
		if needed := len(e.Label) + 2; needed <= limit && e.Text != "" {
			width = max(width, needed)
		}
	}
	return width
}
