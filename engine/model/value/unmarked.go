package value

// An unmarked secret is one that nobody has declared as secret. For example, the handler behind the CDK's
// userPoolClientSecret responds without NoEcho. Such a value is sensitive, so it is not shown or stored. But its app may
// output it, or pass it to another stack, which Reclaim refuses for a NoEcho value.

// AsUnmarked returns v as an unmarked secret.
func (v Value) AsUnmarked() Value { return v.sensitiveAs(true) }

// sensitiveAs makes v sensitive, and says of each of its scalars whether it is an unmarked secret.
func (v Value) sensitiveAs(unmarked bool) Value {
	return v.AsSensitive().Rewrite(func(e Value) Value {
		e.unmarked = unmarked && e.IsScalar()
		return e
	})
}

// OnlyUnmarked reports whether v has secrets, and all of them are unmarked.
func (v Value) OnlyUnmarked() bool {
	isMarked := func(e Value) bool {
		hasText := e.IsScalar() || e.kind == Hash || e.kind == Unknown
		return e.sensitive && hasText && !e.unmarked
	}
	return v.any(func(e Value) bool { return e.unmarked }) && !v.any(isMarked)
}
