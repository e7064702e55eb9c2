package resource

import (
	"context"
	"errors"
	"fmt"
	"io"
	"testing"
)

// An unclassified error proves nothing (S10).
func TestErrorsAreClassifiedByKind(t *testing.T) {
	denied := &Error{Kind: AccessDenied, Op: "GetRole", Code: "AccessDenied", Executed: No}
	for why, c := range map[string]struct {
		err         error
		kind        Kind
		notExecuted bool
	}{
		"nil":                                   {nil, "", false},
		"a provider's error":                    {denied, AccessDenied, true},
		"a wrapped error":                       {fmt.Errorf("read OrdersRole: %w", fmt.Errorf("page 2: %w", denied)), AccessDenied, true},
		"a joined error":                        {errors.Join(io.EOF, denied), AccessDenied, true},
		"a foreign error is uncertain":          {io.ErrUnexpectedEOF, Uncertain, false},
		"similar text is uncertain":             {errors.New("GetRole: not found (NoSuchEntity)"), Uncertain, false},
		"a cancelled call is uncertain":         {context.Canceled, Uncertain, false},
		"a timeout is uncertain":                {fmt.Errorf("send: %w", context.DeadlineExceeded), Uncertain, false},
		"Executed is unset":                     {&Error{Kind: Throttled}, Throttled, false},
		"Executed is Perhaps":                   {&Error{Kind: Rejected, Executed: Perhaps}, Rejected, false},
		"Executed is Yes":                       {&Error{Kind: Rejected, Executed: Yes}, Rejected, false},
		"the outermost provider's error counts": {&Error{Kind: Uncertain, Err: denied}, Uncertain, false},
	} {
		t.Run(why, func(t *testing.T) {
			if got := KindOf(c.err); got != c.kind {
				t.Errorf("kind %q, want %q", got, c.kind)
			}
			if got := DefinitelyNotExecuted(c.err); got != c.notExecuted {
				t.Errorf("definitely not executed: %v, want %v", got, c.notExecuted)
			}
			if Is(c.err, c.kind) != (c.err != nil) || Is(c.err, "another") {
				t.Errorf("Is does not agree with the kind %q", c.kind)
			}
		})
	}
}

func TestInterruptedMeansTheContextEnded(t *testing.T) {
	for err, want := range map[error]bool{
		context.Canceled: true, &Error{Kind: Uncertain, Err: context.DeadlineExceeded}: true, io.EOF: false, &Error{Kind: Throttled}: false,
	} {
		if Interrupted(err) != want {
			t.Errorf("%v: interrupted %v", err, !want)
		}
	}
	if Interrupted(nil) {
		t.Error("nil counts as interrupted")
	}
}

func TestAnErrorNamesItsOperationAndBlockers(t *testing.T) {
	for want, err := range map[string]error{
		"DeleteRole: in use (DeleteConflict): it has policies; in the way: policy a, policy b": &Error{Kind: InUse, Op: "DeleteRole",
			Code: "DeleteConflict", Err: errors.New("it has policies"), Blockers: []string{"policy a", "policy b"}},
		"not found": &Error{Kind: NotFound},
	} {
		if err.Error() != want {
			t.Errorf("got  %s\nwant %s", err, want)
		}
	}
}
