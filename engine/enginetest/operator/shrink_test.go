//go:build long

package operator

import (
	"slices"
	"testing"
)

// shrink returns the simplest story that it finds to fail the same check.
func shrink(t *testing.T, s story, failed failure) story {
	for shrunk := true; shrunk; {
		shrunk = false
		for i := 0; i < len(s.simpler()); {
			simpler := s.simpler()[i]
			got, _ := play(t, simpler)
			if got == nil || got.check != failed.check {
				i++
				continue
			}
			s = simpler
			shrunk = true
		}
	}
	return s
}

// simpler returns the stories that lack one thing, the largest things first.
func (s story) simpler() (stories []story) {
	for i := range slices.Backward(s.steps) {
		stories = append(stories, story{s.project, s.traits, slices.Delete(slices.Clone(s.steps), i, i+1)})
	}
	for i, was := range s.steps {
		for _, simpler := range was.simpler() {
			steps := slices.Clone(s.steps)
			steps[i] = simpler
			stories = append(stories, story{s.project, s.traits, steps})
		}
	}
	plainer := variants(s.project,
		func(p *project) { p.cdk = false },
		func(p *project) { p.named = false },
		func(p *project) { p.standing = false },
		func(p *project) { p.shared = false },
		func(p *project) { p.team = false },
		func(p *project) { p.guarded = false },
		func(p *project) { p.hasService = false },
	)
	for _, p := range plainer {
		stories = append(stories, story{p, s.traits, s.steps})
	}
	return stories
}

func (s step) simpler() (steps []step) {
	for i, was := range s.edits {
		steps = append(steps, step{slices.Delete(slices.Clone(s.edits), i, i+1), s.action, s.target, s.manner})
		for _, e := range variants(was, func(e *edit) { e.alsoChanges = false }, func(e *edit) { e.listed = false }) {
			edits := slices.Clone(s.edits)
			edits[i] = e
			steps = append(steps, step{edits, s.action, s.target, s.manner})
		}
	}
	plainer := variants(s.manner,
		func(m *manner) { *m = manner{} },
		func(m *manner) { m.mishap = mishap{} },
		func(m *manner) { m.flag = "" },
		func(m *manner) { m.saved = false },
		func(m *manner) { m.hasty = false },
		func(m *manner) { m.quits = false },
		func(m *manner) { m.asksStatus = false },
	)
	for _, m := range plainer {
		steps = append(steps, step{s.edits, s.action, s.target, m})
	}
	return steps
}

// variants returns a value with each of the changes that make a difference to it.
func variants[T comparable](was T, changes ...func(*T)) (changed []T) {
	for _, change := range changes {
		v := was
		change(&v)
		if v != was {
			changed = append(changed, v)
		}
	}
	return changed
}
