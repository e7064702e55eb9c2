//go:build long

package edits

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// selfContainedKinds change no other resource's object, so that each object shows how far its own edit has got.
var selfContainedKinds = []string{"Queue", "Logs", "Role", "Role", "Topic", "Table", "Function", "Function", "Alarm", "Parameter"}

// A killedRelease is a deployed template, and the next one, whose deploy is killed.
type killedRelease struct{ live, next template }

func drawKilledRelease(t *rapid.T) killedRelease {
	a := &author{t: t, kinds: lists.Map(selfContainedKinds, kindNamed)}
	for range 3 {
		a.addAny()
	}
	live := a.template
	a.template = live.clone()
	for _, edit := range []func(){a.change, a.change, a.replace, pick(t, []func(){a.addAny, a.remove, a.replace})} {
		edit()
	}
	return killedRelease{live.published(), a.template.published()}
}

func TestAKilledReleaseIsSummedUpAndFinished(t *testing.T) {
	t.Parallel()
	for seed := range *finishes {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			t.Parallel()
			r := rapid.Custom(drawKilledRelease).Example(int(testtool.Seed()) + seed)
			for occasion, struck := 0, true; struck; occasion++ {
				failed, log := inWorld(t, func(pl *player) { struck = pl.killAndFinish(r, occasion) })
				if failed != nil {
					t.Fatalf("killed at %d: %s\n%s\n%s\n%s\n%s", occasion, failed.check, failed.detail, r.live, r.next, log)
				}
			}
		})
	}
}

// killAndFinish reports whether the deploy had the occasion for a kill.
func (pl *player) killAndFinish(r killedRelease, occasion int) bool {
	pl.deploy(r.live, mishap{}, nil, nil)
	p := pl.start()
	before := pl.objects(p)
	change := pl.plan(p, r.next)
	pl.notePlan(change)
	p.expect(mishap{killed, occasion})
	pl.apply(p, change, rig.Approved(change))
	p.end()
	time.Sleep(rest)
	if !p.struck() {
		return false
	}

	p = pl.start()
	status := must(p.StackInfo.Status(p.ctx, pl.stack))
	now := pl.objects(p)
	p.end()
	if status.Interrupted == nil { // It was killed before its run began.
		return true
	}
	checkCondition(status.Condition, r, before, now)

	check(os.Remove(filepath.Join(pl.dir, pl.name+".yaml")))
	pl.recover()
	p = pl.start()
	finish := must(p.Planner.Open(p.ctx, command.Finishing(status.Interrupted.ID))).Steps[0].Change
	pl.notePlan(finish)
	result := pl.apply(p, finish, rig.Approved(finish))
	p.end()
	if result.Exit != deploy.ExitDone {
		fail("the finish failed", "%s", result.Summary)
	}
	time.Sleep(rest)
	pl.tried = append(pl.tried, r.next)
	pl.all = append(pl.all, r.next)
	pl.checkDeployed(r.next, before)
	return true
}

func checkCondition(c *stackinfo.Condition, r killedRelease, before, now []object) {
	exists := func(id string) bool { return slices.ContainsFunc(now, func(o object) bool { return o.owner == id }) }
	expect := func(claim string, subjects []stackinfo.Subject, want, got picture) {
		for _, s := range subjects {
			own := lists.Filter(want.settings, func(line string) bool {
				return s.ID == stackinfo.WholeStack || strings.HasPrefix(line, s.ID+".") || strings.HasPrefix(line, s.ID+" ")
			})
			if lacking := lines(own).minus(got.settings); len(lacking) > 0 {
				fail("the summary is untrue", "%s is said to be %s, but lacks:\n%s", s.ID, claim, strings.Join(lacking, "\n"))
			}
		}
	}
	expect("new", c.New, freshPicture(r.next), pictureOf(now, nil, r.next))
	expect("old", c.Old, picture{settings: rawSettings(before)}, picture{settings: rawSettings(now)})
	for _, s := range c.NotCreated {
		if exists(s.ID) {
			fail("the summary is untrue", "%s is said to be not created", s.ID)
		}
	}
	for _, was := range r.live {
		at := slices.IndexFunc(c.Down, func(o stackinfo.Outage) bool { return o.ID == was.id })
		isMissing := r.next.find(was.id) != nil && !exists(was.id)
		if isMissing && at < 0 {
			fail("the summary hides an outage", "%s does not exist: %s", was.id, encode(c))
		}
		if at >= 0 && c.Down[at].State == stackinfo.Deleted && exists(was.id) {
			fail("the summary is untrue", "%s is said to be deleted", was.id)
		}
	}
}

// rawSettings keeps the IDs that a picture replaces, so that a reference to a replaced object shows.
func rawSettings(objects []object) (settings lines) {
	for _, o := range objects {
		settings = appendSettings(settings, o.owner, o.fields)
	}
	return settings
}
