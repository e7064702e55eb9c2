package text

// DiedError says that a watched run died before it ended.
type DiedError struct {
	Execution string
	Held      bool // it left its lock
}

func (e *DiedError) Error() string {
	if e.Held {
		return "the process of " + e.Execution + " is dead, and left its lock"
	}
	return "the process of " + e.Execution + " is dead, and its lock is gone: somebody has recovered it, or its last events were not written"
}
