package names

// IfOther returns the name of a logical ID, or "" if that is the ID itself. It suits a member of JSON that is only there when it adds something.
func (t *Table) IfOther(id string) string {
	if name := t.Of(id); name != id {
		return name
	}
	return ""
}
