//go:build long

package edits

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/aymanbagabas/go-udiff"
	"pgregory.net/rapid"
)

// A story is the life of one stack. Its steps are deployed in turn, and then the stack is destroyed.
type story []step

// A step is one deploy.
type step struct {
	template template
	mishap   mishap
	// repeated makes the user deploy again after a mishap. Otherwise the next step starts from what the mishap left.
	repeated bool
	// unrecovered makes the user only take the lock after a mishap, so that the next deploy meets the uncertain creates.
	unrecovered bool
	// moves makes the user ask to keep what has another logical ID now.
	moves bool
	// changesStack makes this step move the resources of the step before to another stack, and deploy nothing else.
	changesStack bool
	// rollback is set if the user then goes back to the last complete deploy. It has the mishap of that rollback.
	rollback *mishap
	// undoesDrift gives the project the setting drift: undo. All steps of a story agree in it.
	undoesDrift bool
	// hotfix, unless it is 0, chooses an opaque value that somebody changes by hand before the deploy. It needs undoesDrift.
	hotfix int
	// outsideChange, unless it is 0, chooses a property that somebody changes before the deploy. It excludes undoesDrift.
	outsideChange int
	// takeOver, unless it is 0, chooses a resource that is forgotten and taken over before the deploy.
	takeOver int
	// rotates gives the secret outside the stack its other value before the deploy.
	rotates bool
	// team, in the first step, gives the story a team store.
	team bool
}

// String shows the first template whole, and then each edit.
func (s story) String() string {
	var out strings.Builder
	for i, step := range s {
		fmt.Fprintf(&out, "step %d", i+1)
		if step.hotfix > 0 {
			fmt.Fprintf(&out, ", after hotfix %d", step.hotfix)
		}
		if step.undoesDrift {
			out.WriteString(", under drift: undo")
		}
		if step.outsideChange > 0 {
			fmt.Fprintf(&out, ", after outside change %d", step.outsideChange)
		}
		if step.takeOver > 0 {
			fmt.Fprintf(&out, ", after take-over %d", step.takeOver)
		}
		if step.rotates {
			out.WriteString(", after a rotation")
		}
		if step.mishap != (mishap{}) {
			fmt.Fprintf(&out, ": %s", step.mishap)
		}
		if step.repeated {
			out.WriteString(", and the deploy is repeated")
		}
		if step.unrecovered {
			out.WriteString(", and nothing is recovered")
		}
		if step.moves {
			out.WriteString(", with --move")
		}
		if step.changesStack {
			out.WriteString(", moving to the other stack")
		}
		if step.team {
			out.WriteString(", in a team store")
		}
		out.WriteString(step.aboutRollback())
		text := step.template.String()
		if i > 0 {
			text = udiff.Unified("before", "after", s[i-1].template.String(), text)
		}
		out.WriteString("\n" + indent(text, "    "))
	}
	return out.String()
}

// An author draws the edits of one story.
type author struct {
	t        *rapid.T
	kinds    []*kind // to add on their own
	template template
	earlier  []template
	numbers  int // how many are given out
}

// A subject is what stories are about.
type subject struct {
	kinds   []*kind // and those that they refer to
	mishaps []mishapKind
	// rollbackEvery is the number of steps for each one that is rolled back.
	rollbackEvery int

	// releasesEvery is the number of stories for each one of releases, or 0 for none. Those have kinds and mishaps of their own.
	releasesEvery  int
	releasedKinds  []*kind
	releaseMishaps []mishapKind

	// publishingEvery is the number of stories for each one about the publications of one of entryKinds, or 0 for none.
	publishingEvery int
	entryKinds      []*kind
}

func (about subject) drawStory(t *rapid.T) story {
	draw := about.drawEdits
	if about.releasesEvery > 0 && pick(t, upTo(about.releasesEvery)) == 0 {
		draw = about.drawReleases
	}
	if about.publishingEvery > 0 && pick(t, upTo(about.publishingEvery)) == 0 {
		draw = about.drawPublishing
	}
	return draw(t).edited(template.published)
}

func (about subject) drawEdits(t *rapid.T) story {
	a := &author{t: t, kinds: about.kinds}
	for range rapid.IntRange(1, 3).Draw(t, "resources") {
		a.addAny()
	}
	s := story{{template: a.template, team: a.oneIn(8)}}
	for range rapid.IntRange(2, 5).Draw(t, "steps") {
		if a.oneIn(12) {
			s = append(s, step{template: a.template, changesStack: true, mishap: drawMishap(t, []mishapKind{killed})})
		}
		a.earlier = append(a.earlier, a.template)
		a.template = a.template.clone()
		for range rapid.IntRange(1, 3).Draw(t, "edits") {
			a.edit()
		}
		next := step{template: a.template, moves: a.oneIn(2)}
		if a.oneIn(3) {
			next.mishap = drawMishap(t, about.mishaps)
			next.repeated = a.oneIn(2)
		}
		if a.oneIn(about.rollbackEvery) {
			a.addRollback(&next)
		}
		s = append(s, next)
	}
	return s
}

// pick gives each choice the same chance. rapid's own generators prefer the first ones, which would leave most of the catalog untried.
func pick[T any](t *rapid.T, choices []T) T {
	n := 0
	for _, bit := range rapid.SliceOfN(rapid.Bool(), 10, 10).Draw(t, "choice") {
		n *= 2
		if bit {
			n++
		}
	}
	return choices[n%len(choices)]
}

func (a *author) oneIn(n int) bool { return pick(a.t, upTo(n)) == 0 }

// upTo returns 0 to n-1.
func upTo(n int) []int {
	numbers := make([]int, n)
	for i := range numbers {
		numbers[i] = i
	}
	return numbers
}

func (a *author) edit() {
	pick(a.t, []func(){
		a.change, a.change, a.change, a.replace, a.replace, a.drop, a.addAny, a.remove, a.rename, a.rename, a.export, a.goBack,
	})()
}

func (a *author) anyResource() resource { return pick(a.t, a.template) }

// anyProperty draws one of a resource's properties that fit, or reports that none does.
func (a *author) anyProperty(r resource, fits func(property) bool) (property, bool) {
	fitting := slices.DeleteFunc(slices.Clone(r.kind.properties), func(p property) bool { return !fits(p) })
	if len(fitting) == 0 {
		return property{}, false
	}
	return pick(a.t, fitting), true
}

// varies reports whether an edit can give a property another value.
func (p property) varies() bool {
	if len(p.values) != 1 {
		return len(p.values) > 1
	}
	return !p.is(required) || len(references(p.values[0])) > 0
}

func (a *author) change() { a.setAny(property.varies) }

func (a *author) replace() { a.setAny(func(p property) bool { return p.varies() && p.is(immutable) }) }

func (a *author) setAny(fits func(property) bool) { a.setAnyOf(a.anyResource(), fits) }

func (a *author) setAnyOf(r resource, fits func(property) bool) {
	p, ok := a.anyProperty(r, fits)
	if !ok {
		return
	}
	others := slices.DeleteFunc(slices.Clone(p.values), func(value string) bool { return r.fill(value) == r.settings[p.name] })
	if len(others) > 0 {
		a.set(r, p, pick(a.t, others))
	}
}

func (a *author) drop() {
	r := a.anyResource()
	if p, ok := a.anyProperty(r, func(p property) bool { return !p.is(required) && r.settings[p.name] != "" }); ok {
		delete(r.settings, p.name)
	}
}

func (r resource) fill(value string) string {
	return strings.ReplaceAll(value, "%n", strconv.Itoa(r.number))
}

// set gives a property a value of the catalog. Each of its references goes to a resource of the template, or to one that is added for it.
func (a *author) set(r resource, p property, value string) {
	value = r.fill(value)
	for _, name := range slices.Compact(references(value)) {
		value = strings.ReplaceAll(value, "<"+name+">", "<"+a.oldOrNew(kindNamed(name))+">")
	}
	r.settings[p.name] = value
}

func (a *author) oldOrNew(k *kind) (id string) {
	present := a.template.ofKind(k)
	if len(present) > 0 && (k.single || !a.oneIn(3)) {
		return pick(a.t, present).id
	}
	return a.add(k)
}

func (a *author) addAny() {
	k := pick(a.t, a.kinds)
	hasRoom := !k.single || len(a.template.ofKind(k)) == 0
	everAdded := append(slices.Concat(a.earlier...), a.template...)
	conflicts := slices.ContainsFunc(everAdded, func(r resource) bool { return r.kind.name == k.notWith })
	if hasRoom && !conflicts {
		a.add(k)
	}
}

func (a *author) add(k *kind) (id string) {
	r := resource{id: a.newID(k), kind: k, settings: map[string]string{}}
	r.number = a.numbers
	r.exported = a.oneIn(6)
	if k.retainable && a.oneIn(5) {
		r.policies = pick(a.t, []string{retainOnDelete, retainAlways})
	}
	for _, p := range k.properties {
		if p.is(required) || (p.varies() && a.oneIn(3)) {
			a.set(r, p, pick(a.t, p.values))
		}
	}
	a.template = append(a.template, r)
	return r.id
}

func (a *author) newID(k *kind) string {
	a.numbers++
	return k.name + strconv.Itoa(a.numbers)
}

func (a *author) remove() {
	if rest := a.template.without(a.anyResource().id); len(rest) > 0 {
		a.template = rest
	}
}

func (a *author) rename() {
	r := a.anyResource()
	a.template = a.template.renamed(r.id, a.newID(r.kind))
}

func (a *author) export() {
	r := a.template.find(a.anyResource().id)
	r.exported = !r.exported
}

func (a *author) goBack() { a.template = pick(a.t, a.earlier).clone() }
