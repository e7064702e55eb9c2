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

// assetsFor returns the assets that a plan's run may need. A plan that has read only a part of the stack leaves out those that only
// its other resources name: no call will send them (S51). An asset that no resource names is kept, since code may know its place.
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
	anything := func(string, string) (value.Value, bool) { return value.Of("-"), true } // an unknown part would hide the text around it
	needed := map[string]bool{}                                                         // by each word that a resource has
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

// wordsOf splits a text so that the hash in an asset's key is one word, in an image's URI as in an object's name.
func wordsOf(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// answerLife is how long the plan's check of an asset also serves its deploy. After a longer review it is made again.
const answerLife = time.Minute

// recentAnswers is a Publisher that does not ask about the same asset three times in a row: for the plan, for the app, and for the upload.
type recentAnswers struct {
	asset.Publisher
	now     func() time.Time
	answers sync.Map // destination → recentAnswer
}

type recentAnswer struct {
	published bool
	at        time.Time
}

// Published implements asset.Publisher.
func (r *recentAnswers) Published(ctx context.Context, a asset.Asset) (bool, error) {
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
func (r *recentAnswers) Upload(ctx context.Context, a asset.Asset, content *os.File) error {
	r.answers.Delete(a.Destination())
	return r.Publisher.Upload(ctx, a, content)
}
