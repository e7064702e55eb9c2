package plan

// A version or a deployment that only publishes an edit needs no row of its own. For example, the user edits the function
// Api. The plan and the run then show Api and its alias, but neither the new version nor the delete of the old one.

// PublishesFor returns the logical ID of the change under which an item disappears, or "" if it keeps its row. It does if
// it needs an approval or an answer.
func (i *Item) PublishesFor() string {
	if i.Marks.ShownUnder == "" {
		return ""
	}
	needsApproval := !i.NeedsOnlyYes() || i.Consent(InUI) != Implied
	if needsApproval || i.Loss != "" {
		return ""
	}
	return i.Marks.ShownUnder
}
