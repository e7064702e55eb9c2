package stackinfo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// This file counts the commits that a stack lacks, from the store and git alone. The count may be too high, but never too
// low. For example, Prod runs the commit "validate the basket", and the checkout has two more. If the second reverts the
// first, the files are equal again, and Prod lacks nothing. If both change only another service of the repository, Prod
// lacks 2 until a plan finds no changes, because a CDK app may read any file.
//
// Start at GapFinder.Find. baseline.go says what the checkout is compared with.

// A Gap is what separates a stack from the checkout. It is zero if they have the same inputs.
type Gap struct {
	Lacks      int                // commits of the checkout that the stack lacks
	Ahead      int                // deployed commits that the checkout lacks
	Newest     []project.LogEntry // the first of the commits that it lacks
	HasEdits   bool               // they differ in edits that are in no commit
	NeedsFetch bool               // the clone lacks the deployed commit, so nothing else is known
}

// IsZero reports whether the stack has the checkout's inputs.
func (g Gap) IsZero() bool { return g.Lacks+g.Ahead == 0 && !g.HasEdits && !g.NeedsFetch }

// compareGaps puts the gap first that says more precisely what is missing.
func compareGaps(a, b Gap) int {
	rank := func(isSet bool) int {
		if isSet {
			return 1
		}
		return 0
	}
	return cmp.Or(rank(a.NeedsFetch)-rank(b.NeedsFetch), a.Lacks+a.Ahead-b.Lacks-b.Ahead, rank(a.HasEdits)-rank(b.HasEdits))
}

// Union returns the gap of two stacks together.
func (g Gap) Union(other Gap) Gap {
	if other.Lacks > g.Lacks {
		g.Lacks = other.Lacks
		g.Newest = other.Newest
	}
	g.Ahead = max(g.Ahead, other.Ahead)
	g.HasEdits = g.HasEdits || other.HasEdits
	g.NeedsFetch = g.NeedsFetch || other.NeedsFetch
	return g
}

// HashEdits returns record.Checkout.Edits for some changes.
func HashEdits(sealer value.Sealer, changes []project.BlobChange) string {
	lines := lists.Map(changes, func(c project.BlobChange) string { return c.Path + "\x00" + c.New + "\x00" })
	slices.Sort(lines)
	return HashBlob(sealer, strings.Join(lines, ""))
}

// A GapFinder remembers what git has said about the commit that is checked out. It is not safe for concurrent use.
type GapFinder struct {
	si    *Reader
	clone *project.Clone

	committed map[string][]project.BlobChange // by commit: how Head differs from it; only commits that the clone has
	ranges    map[string]project.Range        // by commit, and by whether they have files
	distances map[string]project.Distance     // by commit and inputs
}

// NewGapFinder returns a GapFinder for the working folder.
func (si *Reader) NewGapFinder() *GapFinder { return &GapFinder{si: si} }

// findingTime is how long Find asks git new questions, so that the first answers show while a long history is read.
const findingTime = time.Second

// longestFinding ends a git that hangs. It is generous, because nobody waits for the answer.
const longestFinding = time.Minute

// Find returns the gaps of those stacks that git has an answer for. If isComplete is false, another call finds more.
func (f *GapFinder) Find(ctx context.Context, stacks map[record.StackID][]Baseline) (gaps map[record.StackID]Gap, isComplete bool, _ error) {
	deadline := f.si.Now().Add(findingTime)
	ctx, cancel := context.WithTimeout(ctx, longestFinding)
	defer cancel()
	err := f.open(ctx)
	if errors.Is(err, project.ErrNoGit) {
		return nil, true, nil
	}
	if err != nil {
		return nil, true, err
	}
	edits, editErr := f.clone.Edits(ctx, nil)
	missing, missingErr := f.missingCommits(ctx, stacks)
	if err := cmp.Or(editErr, missingErr); err != nil {
		return nil, true, err
	}
	gaps = map[record.StackID]Gap{}
	isComplete = true
	for _, id := range slices.SortedFunc(maps.Keys(stacks), func(a, b record.StackID) int { return cmp.Compare(a.Name, b.Name) }) {
		mayAsk := len(gaps) == 0 || f.si.Now().Before(deadline)
		found, err := f.gapsOf(ctx, id, stacks[id], question{edits: edits, missing: missing, mayAsk: mayAsk})
		switch {
		case errors.Is(err, errNoTime):
			isComplete = false
		case err != nil:
			return gaps, true, err
		case len(found) > 0:
			gaps[id] = slices.MinFunc(found, compareGaps)
		}
	}
	return gaps, isComplete, nil
}

var errNoTime = errors.New("no time to ask git")

// A question has what one call of Find knows about the checkout.
type question struct {
	edits   []project.BlobChange // uncommitted
	missing []string             // commits that the clone lacks
	mayAsk  bool                 // there is time to start git
}

// open reads HEAD again, and forgets all answers if it has moved.
func (f *GapFinder) open(ctx context.Context) error {
	clone, err := project.OpenClone(ctx, f.si.WorkTree())
	if err != nil {
		return err
	}
	if f.clone == nil || *clone != *f.clone {
		f.clone = clone
		f.committed = map[string][]project.BlobChange{clone.Head: nil}
		f.ranges = map[string]project.Range{}
		f.distances = map[string]project.Distance{}
	}
	return nil
}

// missingCommits asks each time, because a fetch does not move HEAD.
func (f *GapFinder) missingCommits(ctx context.Context, stacks map[record.StackID][]Baseline) ([]string, error) {
	var unseen []string
	for _, baselines := range stacks {
		for _, b := range baselines {
			if _, isKnown := f.committed[b.Commit]; !isKnown {
				unseen = append(unseen, b.Commit)
			}
		}
	}
	unseen = lists.Unique(unseen)
	known, err := f.clone.Known(ctx, unseen)
	return lists.Filter(unseen, func(commit string) bool { return !slices.Contains(known, commit) }), err
}

// gapsOf returns a stack's gap from each baseline. It has none for a missing commit of another repository.
func (f *GapFinder) gapsOf(ctx context.Context, id record.StackID, baselines []Baseline, q question) (gaps []Gap, _ error) {
	for _, b := range baselines {
		if slices.Contains(q.missing, b.Commit) {
			if b.repository == "" || slices.Contains(f.si.checkoutOf(f.clone.Top).Names, b.repository) {
				gaps = append(gaps, Gap{NeedsFetch: true})
			}
			continue
		}
		gap, err := f.gapFrom(ctx, id, b, q)
		if err != nil {
			return nil, err
		}
		if gap.IsZero() {
			return []Gap{gap}, nil
		}
		gaps = append(gaps, gap)
	}
	return gaps, nil
}

func (f *GapFinder) gapFrom(ctx context.Context, id record.StackID, b Baseline, q question) (Gap, error) {
	committed, err := remember(f.committed, b.Commit, q, func() ([]project.BlobChange, error) {
		return f.clone.Committed(ctx, b.Commit, []string{"."})
	})
	if err != nil {
		return Gap{}, err
	}
	committed = b.among(committed)
	edits := b.among(q.edits)
	isDeployed := func(changes []project.BlobChange) bool {
		if len(changes) == 0 || b.edits == "" {
			return len(changes) == 0 && b.edits == ""
		}
		sealer := f.si.sealerOf(ctx, id)
		return sealer.HasKey() && HashEdits(sealer, changes) == b.edits
	}
	switch {
	case isDeployed(withEdits(committed, edits)):
		return Gap{}, nil
	case isDeployed(committed), len(committed) == 0:
		return Gap{HasEdits: true}, nil
	}
	d, err := remember(f.distances, fmt.Sprintf("%s %q", b.Commit, b.Inputs), q, func() (project.Distance, error) {
		withFiles := b.Inputs != nil
		r, err := remember(f.ranges, fmt.Sprint(b.Commit, withFiles), q, func() (project.Range, error) {
			return f.clone.RangeTo(ctx, b.Commit, withFiles)
		})
		return r.Count(b.isInput), err
	})
	gap := Gap{Lacks: d.OnlyInHead, Ahead: d.OnlyInOther, Newest: d.Newest, HasEdits: len(edits) > 0}
	if gap.Lacks+gap.Ahead == 0 { // The files differ, as after an unusual merge, although git names no commit.
		gap.Lacks = 1
	}
	return gap, err
}

// remember returns a cached answer, or else asks for it if there is time.
func remember[T any](cache map[string]T, key string, q question, ask func() (T, error)) (T, error) {
	answer, isKnown := cache[key]
	switch {
	case isKnown:
		return answer, nil
	case !q.mayAsk:
		return answer, errNoTime
	}
	answer, err := ask()
	if err == nil {
		cache[key] = answer
	}
	return answer, err
}

// sealerOf returns a Sealer without a key if the store's key cannot be read. No hash matches then.
func (si *Reader) sealerOf(ctx context.Context, id record.StackID) value.Sealer {
	st, err := si.Store()
	if err != nil {
		return value.Sealer{}
	}
	return optional.Value(st.SealerOf(ctx, id))
}

// withEdits returns how the work tree differs from a commit. committed leads from that commit to HEAD.
func withEdits(committed, edits []project.BlobChange) []project.BlobChange {
	if len(edits) == 0 {
		return committed
	}
	byPath := map[string]project.BlobChange{}
	for _, change := range committed {
		byPath[change.Path] = change
	}
	for _, edit := range edits {
		if earlier, wasChanged := byPath[edit.Path]; wasChanged {
			edit.Old = earlier.Old
		}
		byPath[edit.Path] = edit
		if edit.New == edit.Old {
			delete(byPath, edit.Path)
		}
	}
	return slices.Collect(maps.Values(byPath))
}
