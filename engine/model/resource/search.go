package resource

import (
	"context"
	"sync"
)

// Memo caches the lists that the searches of one plan or run have fetched. The zero value is ready to use.
type Memo struct {
	answers sync.Map // question → *answer[T]
}

type answer[T any] struct {
	known chan struct{} // unlike sync.Once, a channel lets a simulated clock advance during the wait
	value T
	err   error
}

// Recall returns the cached result for question, or else calls ask. Errors are not cached, and m may be nil.
func Recall[T any](m *Memo, question string, ask func() (T, error)) (T, error) {
	if m == nil {
		return ask()
	}
	entry, asked := m.answers.LoadOrStore(question, &answer[T]{known: make(chan struct{})})
	a := entry.(*answer[T])
	if !asked {
		a.value, a.err = ask()
		if a.err != nil {
			m.answers.Delete(question)
		}
		close(a.known)
	}
	<-a.known
	return a.value, a.err
}

// PartialSearch is the error that accompanies the results of a search that may have missed objects. Such a search cannot
// prove that an object is absent, but does not block a create (S5).
type PartialSearch struct {
	Cause error // nil if no call failed: the type has no list, or the list is not fresh
}

func (e *PartialSearch) Error() string {
	if e.Cause == nil {
		return "the search may have missed objects"
	}
	return e.Cause.Error()
}

// Unwrap returns the cause. e may be nil.
func (e *PartialSearch) Unwrap() error {
	if e == nil {
		return nil
	}
	return e.Cause
}

// Listed is an object that may belong to a stack. Lists can be stale, so only a read proves existence and ownership.
type Listed struct {
	ARN      string
	Resource string // the value of TagResource, or "" if the list has no tags
}

// Inventory lists a stack's objects of one type, and may include objects of other stacks. It calls each service once,
// and is safe for concurrent use.
type Inventory func(typ string) ([]Listed, error)

// Lister is a Cloud that can list a stack's objects without records.
type Lister interface {
	// Inventory calls nothing until its result is used. stack is the value of TagStack.
	Inventory(ctx context.Context, stack string) Inventory
}
