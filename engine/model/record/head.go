package record

// Head is the part of a record that identifies it. Its JSON members are those of [Record], so the store can decode a
// Head from a stored record without building the record's values.
type Head struct {
	Stack  StackID `json:"stack"`
	ID     string  `json:"id"`
	Type   string  `json:"type"`
	Gen    int     `json:"gen"`
	Rev    uint64  `json:"rev"`
	Status Status  `json:"status"`
	Claim  string  `json:"claim"`
}

// Head returns the record's head.
func (r *Record) Head() Head {
	return Head{r.Stack, r.ID, r.Type, r.Gen, r.Rev, r.Status, r.Claim}
}
