package cli

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/deploy"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/ui/text"
)

// openStore opens the store that the flags, the environment or the folder name. create makes one where there is none
// (SAFETY S35) and says so; write opens it for changes.
func (s *session) openStore(create, write bool) (Store, error) {
	return s.openStoreAs(StoreOptions{Create: create, ReadOnly: !create && !write})
}

// openStoreAs is openStore in the words of StoreOptions.
func (s *session) openStoreAs(o StoreOptions) (Store, error) {
	dir, found, err := s.storeDir()
	if err != nil {
		return nil, err
	}
	if o.Create {
		s.warnInCI(dir)
	}
	if !o.Create && !found {
		return nil, s.noStore(dir)
	}
	o.Note = func(m string) { s.note("%s", m) }
	st, err := s.OpenStore(dir, o)
	switch {
	case errors.Is(err, record.ErrNoStore):
		return nil, s.noStore(dir)
	case err != nil:
		return nil, fmt.Errorf("open store %s: %w", dir, err)
	}
	return st, nil
}

// ahead is the opening of a store that is already there, while something else goes on.
type ahead struct {
	session *session
	done    chan struct{}
	store   Store // once done; nil when there is none, it cannot be opened, or open has given it away
}

// openAhead begins to open the store for changes, and to read the stacks of this name. Why it fails is for open to say.
func (s *session) openAhead(ctx context.Context, stack string) *ahead {
	a := &ahead{session: s, done: make(chan struct{})}
	go func() {
		defer close(a.done)
		st, err := s.openStoreAs(StoreOptions{AsItIs: true}) // a template that is wrong must not cost a migration
		if err != nil {
			return
		}
		_ = st.ReadAhead(ctx, stack) // what cannot be read is met again, and said, where it is needed
		a.store = st
	}()
	return a
}

// open returns the store that was opened ahead; else it is openStore.
func (a *ahead) open(create bool) (Store, error) {
	<-a.done
	st := a.store
	if st == nil {
		return a.session.openStore(create, true)
	}
	a.store = nil
	if create {
		a.session.warnInCI(st.Dir())
	}
	return st, nil
}

// drop closes the store unless open has given it away.
func (a *ahead) drop() {
	<-a.done
	if a.store != nil {
		a.store.Close()
	}
}

func (s *session) noStore(dir string) error {
	return fmt.Errorf("no store at %s nor in a folder above it. Next: %s makes one, or name one with --store or RECLAIM_STORE", dir, s.line("plan", "FILE"))
}

// storeDir is where the store is or would be made; found says that it was named or discovered.
func (s *session) storeDir() (dir string, found bool, err error) {
	if s.store != "" {
		dir, err = filepath.Abs(s.store)
		return dir, true, err
	}
	if env := s.Getenv("RECLAIM_STORE"); env != "" {
		dir, err = filepath.Abs(env)
		return dir, true, err
	}
	wd, err := s.Getwd()
	if err != nil {
		return "", false, err
	}
	if dir, ok := s.Discover(wd); ok {
		return dir, true, nil
	}
	return filepath.Join(wd, ".reclaim"), false, nil
}

// warnInCI says that a runner's workspace goes away with the runner. A store that was not named is in the workspace.
func (s *session) warnInCI(dir string) {
	if s.Getenv("CI") == "" {
		return
	}
	if s.store != "" || s.Getenv("RECLAIM_STORE") != "" {
		wd, err := s.Getwd()
		if err != nil {
			return
		}
		if rel, err := filepath.Rel(wd, dir); err != nil || rel == ".." || strings.HasPrefix(rel, "../") {
			return
		}
	}
	s.note("warning: CI is set and the store %s is inside the workspace. A dead runner takes it along, and with it the only "+
		"note of what was being created. Keep it elsewhere: --store or RECLAIM_STORE", dir)
}

// findStack resolves NAME or NAME@SCOPE as typed to the one stack of the store that it means.
func findStack(v record.View, typed string, in where) (hit record.StackID, err error) {
	all, err := v.Stacks()
	if err != nil {
		return hit, err
	}
	meant := slices.DeleteFunc(slices.Clone(all), func(id record.StackID) bool { return !id.Matches(typed) })
	if len(meant) > 1 {
		if meant, err = in.narrow(v, meant); err != nil {
			return hit, err
		}
	}
	switch len(meant) {
	case 1:
		return meant[0], nil
	case 0:
		var known, names []string
		for _, id := range all {
			known, names = append(known, id.String()), append(names, id.Name)
		}
		if len(known) == 0 {
			return hit, fmt.Errorf("no stack %s: the store holds none yet; plan FILE makes one", typed)
		}
		if near := nearest(typed, names); near != "" {
			return hit, fmt.Errorf("no stack %s in this store%s", typed, near)
		}
		return hit, fmt.Errorf("no stack %s in this store; it holds %s", typed, some(known))
	default:
		var names []string
		for _, id := range meant {
			names = append(names, id.String())
		}
		slices.Sort(names)
		return hit, fmt.Errorf("stack %s is ambiguous; choose with --region, or name one of: %s", typed, strings.Join(names, ", "))
	}
}

// onlyPlanned reports whether nothing ever ran in a stack and nothing of it is recorded.
func onlyPlanned(v record.View, id record.StackID) (bool, error) {
	runs, err := v.Executions(id)
	records, bad, rerr := v.Records(id)
	tombs, terr := v.Tombstones(id)
	return len(runs)+len(records)+len(bad)+len(tombs) == 0, errors.Join(err, rerr, terr)
}

// stackArg is the shortest text that means id in this store, whatever --region says.
func stackArg(v record.View, id record.StackID) string {
	all, err := v.Stacks()
	if err != nil || slices.ContainsFunc(all, func(other record.StackID) bool { return other.Name == id.Name && other != id }) {
		return id.String()
	}
	return id.Name
}

// holdOf adds to a hold whether its process lives.
func (s *session) holdOf(h record.Hold) *text.Hold {
	return &text.Hold{Hold: h, Alive: s.Alive(h.Owner)}
}

// recoverLine is the command that goes on after a crash.
func (s *session) recoverLine(stack string, h *record.Hold) string {
	if h == nil {
		return s.line("recover", stack)
	}
	return s.line("recover", stack, "--take-hold", h.Execution)
}

// afterHeld is the command that goes on from a hold: the one that takes it, or, while its process lives, the one that goes along
// with the run and names the other when it dies.
func (s *session) afterHeld(stackWord string, hold *text.Hold) []string {
	if hold.Alive == resource.Yes {
		return []string{s.line("status", stackWord, "--follow")}
	}
	return []string{s.recoverLine(stackWord, &hold.Hold)}
}

// heldReply says who holds the stack and how to go on; its code is 5.
func (s *session) heldReply(stackWord string, h record.Hold) {
	hold := s.holdOf(h)
	next := s.afterHeld(stackWord, hold)
	advice := "Next: "
	if hold.Alive == resource.Perhaps {
		advice = "Next, when you know that it has ended: "
	}
	s.rep.stack = h.Stack.String()
	s.rep.result = heldJSON{Hold: holdJSON{h, hold.Alive}, Next: next}
	s.rep.problem(Problem{Exit: deploy.ExitHeld, Message: fmt.Sprintf("%s since %s; its process is %s. %s",
		(&record.HeldError{Hold: h}).Error(), text.Stamp(h.Since), hold.Liveness(), advice+strings.Join(next, "; "))})
}

// holdJSON is a hold with the liveness of its owner.
type holdJSON struct {
	record.Hold
	Alive resource.Tri `json:"alive"`
}

type heldJSON struct {
	Hold holdJSON `json:"hold"`
	Next []string `json:"next"`
}

// read runs f on a view of the store.
func read[T any](ctx context.Context, st record.Store, f func(record.View) (T, error)) (T, error) {
	var out T
	err := st.Read(ctx, func(v record.View) error {
		var err error
		out, err = f(v)
		return err
	})
	return out, err
}
