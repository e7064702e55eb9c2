//go:build long

package edits

import (
	"iter"
	"slices"
	"testing"
)

// shrink returns the simplest story that it finds to fail the same check. rapid's own shrinking needs thousands of runs, because it
// does not know what a step or a resource is.
func shrink(t *testing.T, s story, failed failure) story {
	failsAlike := func(simpler story) bool {
		got, _ := play(t, simpler)
		return got != nil && got.check == failed.check
	}
	for shrunk := true; shrunk; {
		shrunk = false
		for _, simplify := range []func(story) iter.Seq[story]{fewerSteps, fewerRollbacks, fewerMishaps, fewerHandChanges, fewerResources, fewerSettings} {
			for progress := true; progress; {
				progress = false
				for simpler := range simplify(s) {
					simpler = simpler.edited(template.published)
					if simpler.valid() && simpler.String() != s.String() && failsAlike(simpler) {
						s = simpler
						progress = true
						shrunk = true
						break
					}
				}
			}
		}
	}
	return s
}

func (s story) valid() bool {
	return len(s) > 0 && !s[0].changesStack && !slices.ContainsFunc(s, func(step step) bool { return !step.template.valid() })
}

func fewerSteps(s story) iter.Seq[story] {
	return func(yield func(story) bool) {
		for i := range slices.Backward(s) {
			if !yield(slices.Delete(slices.Clone(s), i, i+1)) {
				return
			}
		}
	}
}

func fewerMishaps(s story) iter.Seq[story] {
	return func(yield func(story) bool) {
		for i := range s {
			simpler := slices.Clone(s)
			simpler[i].mishap = mishap{}
			simpler[i].repeated = false
			simpler[i].team = false
			if !yield(simpler) {
				return
			}
		}
	}
}

func fewerHandChanges(s story) iter.Seq[story] {
	return func(yield func(story) bool) {
		for i := range s {
			for _, drop := range []func(*step){
				func(st *step) { st.hotfix = 0 },
				func(st *step) { st.rotates = false },
				func(st *step) { st.outsideChange = 0 },
				func(st *step) { st.takeOver = 0 },
			} {
				simpler := slices.Clone(s)
				drop(&simpler[i])
				if !yield(simpler) {
					return
				}
			}
		}
	}
}

// fewerRollbacks drops a rollback, or its mishap.
func fewerRollbacks(s story) iter.Seq[story] {
	return func(yield func(story) bool) {
		for i := range s {
			for _, rollback := range []*mishap{nil, {}} {
				simpler := slices.Clone(s)
				simpler[i].rollback = rollback
				if s[i].rollback != nil && !yield(simpler) {
					return
				}
			}
		}
	}
}

// edited applies one change to the template of every step.
func (s story) edited(change func(template) template) story {
	out := slices.Clone(s)
	for i := range out {
		out[i].template = change(out[i].template.clone())
	}
	return out
}

// resources returns the first version of each resource.
func (s story) resources() template {
	var all template
	for _, step := range s {
		for _, r := range step.template {
			if all.find(r.id) == nil {
				all = append(all, r)
			}
		}
	}
	return all
}

func fewerResources(s story) iter.Seq[story] {
	return func(yield func(story) bool) {
		for _, r := range slices.Backward(s.resources()) {
			if !yield(s.edited(func(t template) template { return t.without(r.id) })) {
				return
			}
		}
	}
}

// fewerSettings drops what is optional, and lets a required property keep its first value.
func fewerSettings(s story) iter.Seq[story] {
	return func(yield func(story) bool) {
		for _, first := range s.resources() {
			changes := []func(*resource){
				func(r *resource) { r.policies = "" },
				func(r *resource) { r.exported = false },
			}
			for _, p := range first.kind.properties {
				if p.is(required) {
					changes = append(changes, func(r *resource) { r.settings[p.name] = first.settings[p.name] })
				} else {
					changes = append(changes, func(r *resource) { delete(r.settings, p.name) })
				}
			}
			for _, change := range changes {
				simpler := s.edited(func(t template) template {
					if r := t.numbered(first.number); r != nil {
						change(r)
					}
					return t
				})
				if !yield(simpler) {
					return
				}
			}
		}
	}
}
