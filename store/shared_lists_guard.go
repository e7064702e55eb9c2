package store

import (
	"fmt"
	"reflect"
	"sync"
	"testing"
)

// guardsLists is set by the linker in the programs that tests build; see testtool.Build.
var guardsLists string

// A listGuard finds code that has changed a shared list. Such a change would silently give later readers a wrong
// history, so every test runs with the guard.
type listGuard struct {
	mu    sync.Mutex
	lists []watchedList
}

// A watchedList has a shared list, and an equal one that shares no memory with it.
type watchedList struct {
	listKey
	shared, untouched reflect.Value
}

// newListGuard returns nil except in tests.
func newListGuard() *listGuard {
	if !testing.Testing() && guardsLists == "" {
		return nil
	}
	return &listGuard{}
}

func (g *listGuard) watch(key listKey, shared, untouched any) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.lists = append(g.lists, watchedList{key, reflect.ValueOf(shared), reflect.ValueOf(untouched)})
}

// check panics if a list has changed. An error would get lost, because most callers defer Close. The guard may be nil.
func (g *listGuard) check() {
	if g == nil {
		return
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, list := range g.lists {
		for i := range list.shared.Len() {
			got := list.shared.Index(i).Addr().Interface()
			want := list.untouched.Index(i).Addr().Interface()
			if !reflect.DeepEqual(got, want) {
				panic(fmt.Sprintf("a reader has changed the shared %s of %s; see record.View\nrow %d was %+v\nand now is %+v",
					list.bucket, list.stack, i, want, got))
			}
		}
	}
}
