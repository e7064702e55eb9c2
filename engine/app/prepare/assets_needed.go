package prepare

import (
	"context"
	"os"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/asset"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// assetsFor returns the assets that a plan's run may need. For a --no-refresh or --only plan, it omits assets that only
// unchanged or unselected resources refer to (S51). An asset that no resource refers to is kept, because application
// code may know its location.
func assetsFor(w *workspace.Stack, p *plan.Plan) []asset.Asset {
	if !hasAssets(w) {
		return nil
	}
	all := assetsOf(w)
	part, err := p.Select(nil)
	if !p.ReadsPart() || err != nil {
		return all
	}
	changes := map[string]bool{}
	for i := range part.Items {
		if it := &part.Items[i]; it.Action != action.Noop {
			changes[it.ID] = true
		}
	}
	anything := func(string, string) (value.Value, bool) { return value.Of("-"), true } // an unknown would hide the whole string
	needed := map[string]bool{}                                                         // word → used by a changing resource
	for _, r := range w.Graph.Resources {
		for _, text := range state.Scalars(value.OfMap(r.Sketch(anything))) {
			for _, word := range wordsOf(text) {
				needed[word] = needed[word] || changes[r.ID]
			}
		}
	}
	return lists.Filter(all, func(a asset.Asset) bool {
		hash := slices.MaxFunc(append(wordsOf(a.Key), ""), func(x, y string) int { return len(x) - len(y) })
		isNeeded, isNamed := needed[hash]
		return isNeeded || !isNamed
	})
}

// wordsOf splits a string into runs of letters and digits. That isolates an asset's hash in both an image URI and an S3
// key.
func wordsOf(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// answerLife is how long the result of an asset's existence check is cached. If the review takes longer, the deploy
// checks again.
const answerLife = time.Minute

// cachingPublisher is a Publisher that caches whether each asset is published. Otherwise the plan, CheckAssets and the
// upload would each make the same request.
type cachingPublisher struct {
	asset.Publisher
	now     func() time.Time
	answers sync.Map // destination → recentAnswer
}

type recentAnswer struct {
	published bool
	at        time.Time
}

// Published implements asset.Publisher.
func (r *cachingPublisher) Published(ctx context.Context, a asset.Asset) (bool, error) {
	kept, _ := r.answers.Load(a.Destination())
	if answer, ok := kept.(recentAnswer); ok && r.now().Sub(answer.at) < answerLife {
		return answer.published, nil
	}
	published, err := r.Publisher.Published(ctx, a)
	mayBeRepeated := published || a.Image == nil // a second upload of a file does no harm, but a second push of an image fails
	if err == nil && mayBeRepeated {
		r.answers.Store(a.Destination(), recentAnswer{published: published, at: r.now()})
	}
	return published, err
}

// Upload implements asset.Publisher.
func (r *cachingPublisher) Upload(ctx context.Context, a asset.Asset, content *os.File) error {
	r.answers.Delete(a.Destination())
	return r.Publisher.Upload(ctx, a, content)
}
