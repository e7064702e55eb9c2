//go:build long

package edits

import (
	"slices"
	"strings"

	"pgregory.net/rapid"
)

// releasedKinds have opaque values, or follow one. Each is here as often as it is worth trying.
var releasedKinds = []string{
	"Function", "Function", "Function", "Container", "Container", "Repackaged", "Alias", "Alias", "Layer", "Machine", "Machine", "Machine",
	"RestApi", "RestApi", "Secret", "Database", "Server", "Launch", "Follower", "Follower",
}

// releaseMishaps are mostly those after which a write may have been applied.
var releaseMishaps = []mishapKind{
	killed, killed, killed, halfApplied, halfApplied, halfApplied, deniedAfterCode, deniedAfterCode, codeFails, answerLost, failsAfterWrite,
	denied, handlerFails, requestLost, lagging, unstable,
}

// drawReleases draws the weeks of a team that mostly releases new code, definitions and secrets. Its last deploy meets no mishap.
func (about subject) drawReleases(t *rapid.T) story {
	a := &author{t: t, kinds: about.releasedKinds}
	for range rapid.IntRange(1, 2).Draw(t, "resources") {
		a.addAny()
	}
	s := story{{template: a.template, team: a.oneIn(8)}}
	for left := pick(t, []int{2, 3, 4}); left > 0; left-- {
		a.earlier = append(a.earlier, a.template)
		a.template = a.template.clone()
		pick(t, []func(){a.release, a.release, a.release, a.release, a.changeBeside, a.revert, a.revert, a.edit, func() {}})()
		next := step{template: a.template, moves: a.oneIn(2)}
		next.rotates = strings.Contains(a.template.String(), rotatedSecret) && !a.oneIn(3)
		if a.oneIn(4) {
			next.hotfix = 1 + pick(t, upTo(12))
		}
		if left > 1 && !a.oneIn(3) {
			next.mishap = drawEarlyMishap(t, about.releaseMishaps)
			next.repeated = a.oneIn(3)
		}
		if left > 1 && a.oneIn(min(about.rollbackEvery, 4)) {
			a.addRollback(&next)
		}
		s = append(s, next)
	}
	return s
}

// drawEarlyMishap draws a mishap that is due within the few calls of a release.
func drawEarlyMishap(t *rapid.T, kinds []mishapKind) mishap {
	m := drawMishap(t, kinds)
	m.after /= 2
	return m
}

func (p property) isReleased() bool { return p.is(opaque) && p.varies() }

// anyReleased draws a resource with an opaque value, or any if there is none.
func (a *author) anyReleased() resource {
	released := slices.DeleteFunc(slices.Clone(a.template), func(r resource) bool {
		return !slices.ContainsFunc(r.kind.properties, property.isReleased)
	})
	if len(released) == 0 {
		return a.anyResource()
	}
	return pick(a.t, released)
}

// release edits an opaque value, and often other settings of its resource, so that the update takes several calls.
func (a *author) release() {
	r := a.anyReleased()
	a.setAnyOf(r, property.isReleased)
	for range pick(a.t, upTo(3)) {
		a.setAnyOf(r, property.isPlainSetting)
	}
}

// changeBeside updates a resource without an edit of its opaque values.
func (a *author) changeBeside() { a.setAnyOf(a.anyReleased(), property.isPlainSetting) }

func (p property) isPlainSetting() bool { return p.varies() && !p.is(opaque|immutable) }

// revert takes the last edit back.
func (a *author) revert() { a.template = a.earlier[max(0, len(a.earlier)-2)].clone() }
