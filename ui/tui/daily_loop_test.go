package tui

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
	"reclaim/engine/support/filewatch"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

// fakeWatcher stands in for the system's file events, which would stop synctest's clock. ui/cli/e2e has the real ones.
type fakeWatcher struct {
	user  *user
	saves chan string
}

func (u *user) watchFiles(func(error)) (fileWatcher, error) {
	return &fakeWatcher{user: u, saves: make(chan string, 1)}, nil
}

func (f *fakeWatcher) Add(s filewatch.Source) { f.user.watchers.Store(watchedPath{f, s.Path}, true) }

func (f *fakeWatcher) Next(ctx context.Context) ([]string, error) {
	select {
	case path := <-f.saves:
		return []string{path}, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (f *fakeWatcher) Close() error { return nil }

type watchedPath struct {
	watcher *fakeWatcher
	path    string
}

// saves edits a file, and tells the watchers that have that file.
func (u *user) saves(file, old, replacement string) *user {
	u.edit(file, old, replacement)
	return u.notices(file)
}

// notices tells the watchers that a file or folder has changed.
func (u *user) notices(file string) *user {
	for key := range u.watchers.Range {
		if watched := key.(watchedPath); watched.path == filepath.Join(u.dir, file) && len(watched.watcher.saves) == 0 {
			watched.watcher.saves <- watched.path
		}
	}
	return u.wait(time.Second).settle()
}

// retentionOf returns the retention of a log group in the cloud.
func (w *world) retentionOf(name string) string {
	for _, group := range w.cloud.State().LogGroups {
		if group.Name == name {
			return fmt.Sprint(group.RetentionInDays)
		}
	}
	return "no such group"
}

// loopRoutes lead from the result of a deploy to the other screens. The list's first row is the stack or the app.
var loopRoutes = []string{"", "enter", "x", "h", "h enter", "h p", "h Z", "o", "t", "P", "P enter", "P z", "P h", "P D", "esc",
	"esc z", "esc p", "esc h", "esc o", "esc t", "esc Z", "esc X", "esc G i", "esc G i enter", "esc G d"}

func TestAfterASavePDAndYDeployItFromEveryScreen(t *testing.T) {
	for _, target := range []string{"shop.yaml", "reclaim.yaml", builtTemplate} {
		for _, typo := range []string{"", ", Typo: 1"} {
			t.Run(target+typo, func(t *testing.T) {
				inWorld(t, func(w *world) {
					source := "shop.yaml"
					if target == builtTemplate {
						source = "template.yaml"
					}
					w.write(source, "PayLogs: {Type: AWS::Logs::LogGroup, Properties: {Tags: [{Key: round, Value: r0}]}}")
					if target == "reclaim.yaml" {
						w.write("auth.yaml", role("Auth", ""))
						w.must(os.WriteFile(target, []byte("stacks: {auth: {template: auth.yaml}, shop: {template: shop.yaml}}"), 0o600))
					}
					buildsPerPlan := 0
					if target == builtTemplate {
						w.buildFrom(source)
						buildsPerPlan = 1
					}
					u := w.open(target).size(120, 40).press("D Y").finish().ranBuilds(buildsPerPlan)
					for i, route := range testtool.Sample(t, 5, loopRoutes) {
						old, next := fmt.Sprint("r", i), fmt.Sprint("r", i+1)
						w.Logf("route %q", route)
						plans := strings.Count(route, "P") + strings.Count(route, "esc p") // p replaces a plan that has run.
						u.press(route).ranBuilds(buildsPerPlan * plans)
						u.saves(source, old+"}]", next+"}]"+typo).notices(".").press("P").ranBuilds(buildsPerPlan)
						if typo != "" {
							u.sees("Typo").seesNo("ticked", "changed after").refused("D").saves(source, typo, "").press("P")
							u.ranBuilds(buildsPerPlan)
						}
						u.press("D Y").finish().ranBuilds(0)
						if got := w.cloud.State().LogGroups[0].Tags["round"]; got != next {
							w.Fatalf("the tag is %s:\n%s", got, u.screen())
						}
						if len(u.m.screens) != 2 {
							w.Fatalf("esc does not lead to the list: %d screens are open", len(u.m.screens))
						}
					}
					u.press("P").sees("Nothing to change").press("esc").sees("STATE").seesNo("edited")
					u.ranBuilds(buildsPerPlan).press("G Z D Y").finish().sees("rolled back").ranBuilds(0)
				})
			})
		}
	}
}

func TestAFreshPlanKeepsItsParametersAndDropsItsOneTimeFlags(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", strings.Replace(logs("PayLogs", 7), "7", "!Ref Days", 1), role("Pay", "")+"\nParameters: {Days: {Type: Number}}")
		inv := command.PlanOf("shop.yaml", "")
		inv.Parameters = []string{"Days=14"}
		inv.Only = []string{"PayRole"}
		u := w.openWith(&inv).press("P").seesNo("PayLogs").press("D Y").sent("CreateRole")
		u.press("r").sees("PayLogs").press("D Y").finish()
		if got := w.retentionOf("/shop/pay"); got != "14" {
			w.Errorf("the retention is %s", got)
		}
	})
}

func TestASaveIsNamedButNeverPlanned(t *testing.T) {
	inWorld(t, func(w *world) {
		w.twoStacks()
		u := w.openApp().size(120, 40).press("D")
		requests := len(w.cloud.Log())
		u.saves("reclaim.yaml", "7", "14").sees("reclaim.yaml changed after this plan")
		u.press("esc").sees("reclaim.yaml changed after the last plan").wait(time.Minute)
		u.press("esc").sees("~ reclaim.yaml", "reclaim.yaml edited, not planned yet")
		if len(w.cloud.Log()) != requests {
			w.Error("the UI has called AWS without a key")
		}
		u.press("g P").seesNo("changed after").press("D Y").finish()
		if got := w.retentionOf("/api"); got != "14" {
			w.Errorf("the retention is %s", got)
		}
	})
}

func TestTheListDoesNotGuessWhetherAnotherProcessHasDeployedASave(t *testing.T) {
	inWorld(t, func(w *world) {
		w.twoStacks()
		u := w.openApp().size(120, 40).press("esc")
		u.saves("reclaim.yaml", "7", "14").sees("reclaim.yaml edited, not planned yet")
		w.deployCommand(command.PlanOf("reclaim.yaml", ""))
		u.wait(5*time.Second).sees("reclaim.yaml edited; P compares it with AWS").seesNo("not planned yet", "after the last plan")
		u.press("P esc").seesNo("edited")
	})
}

func TestAFailingWatcherDoesNotFailThePlan(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("")
		u.m.watchFiles = func(func(error)) (fileWatcher, error) { return nil, errors.New("too many open files") }
		u.press("P").sees("14 → 30", "Saves may go unnoticed").press("D Y").sent(retention)
	})
}

func TestTheListShowsAnEditedTemplate(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 7))
		u := w.open("").sees("> shop").seesNo("COMMIT")
		u.saves("shop.yaml", "Days: 7", "Days: 14").sees(">~ shop", "template edited, not planned yet")
		u.saves("shop.yaml", "Days: 14", "Days: 7").sees("> shop")
		u.saves("shop.yaml", "Days: 7", "Days: 30").press("enter D Y").sent(retention)
		u.press("esc").sees("> shop").press("Z D Y").finish().press("esc").seesNo("edited")
		u.saves("shop.yaml", "Days: 30", "Days: 60").sees("template edited")
	})
}

// The tutorial shows this screen.
func TestScreensOfAnEditedTemplate(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", table("Orders", "id"), "Jobs: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: 30}}")
		w.open("").wait(30*time.Second).saves("shop.yaml", "30", "45").sees("template edited", "P plans again").picture("stacks-edited")
	})
}

func TestPlanningAgainTicksYourEditButNotOverSomebodyElsesDeploy(t *testing.T) {
	inWorld(t, func(w *world) {
		all := func(days int) []string {
			return []string{logs("Own", days), logs("Declined", days), logs("Deployed", days)}
		}
		w.share(append(all(7), role("Old", ""))...)
		w.write("shop.yaml", all(30)...)
		u := w.open("shop.yaml").size(120, 40).press("T").on("Declined").press("space").on("OldRole").press("space")
		w.write("other/shop.yaml", append(all(7)[:2], logs("Deployed", 14), role("Old", ""))...)
		w.deployCommand(command.PlanOf("other/shop.yaml", "shop"))
		u.before = len(w.cloud.Log())
		u.saves("shop.yaml", "Days: 30", "Days: 60").press("P").sees("[ ] ~ Deployed", "overwrites ci")
		u.saves("shop.yaml", "Days: 60", "Days: 90").press("P D Y").enters("shop").sent(retention)
		if got := w.retentionOf("/shop/own"); got != "90" {
			w.Errorf("the retention is %s", got)
		}
	})
}

// deployOnly lets a colleague deploy one resource of a template.
func (w *world) deployOnly(file, id string) {
	inv := command.PlanOf(file, "")
	inv.Only = []string{id}
	u := w.startAs("ops", Options{Plan: &inv}).press("D Y")
	if u.m.top().base().field != nil {
		u.enters("shop")
	}
	u.finish().sees("deployed")
}

func topicResource(id string) string { return id + ": {Type: AWS::SNS::Topic}" }

// failWith deploys some resources, and then fails in the log group PayLogs.
func (w *world) failWith(resources ...string) {
	ids := lists.Map(resources, func(resource string) string { return resource[:strings.Index(resource, ":")] })
	w.fault(awssim.Denied, retention, 1)
	w.deploy("shop.yaml", append(resources, with("DependsOn: ["+strings.Join(ids, ", ")+"]", logs("PayLogs", 14)))...)
}

func TestARollbackTicksOnlyWhatNeverWentLiveOrIsRecent(t *testing.T) {
	for name, c := range map[string]struct {
		history func(*world)
		ticked  []string
	}{
		"a failed deploy, with data and an address": {ticked: []string{"Alerts"}, history: func(w *world) {
			w.deploy("shop.yaml", logs("PayLogs", 7))
			w.failWith(topicResource("Alerts"), table("Stock", "id"), api("Api", origin))
		}},
		"a killed deploy": {ticked: []string{"Alerts"}, history: func(w *world) {
			w.deploy("shop.yaml", logs("PayLogs", 30))
			w.write("shop.yaml", topicResource("Alerts"), with("DependsOn: Alerts", logs("PayLogs", 14)))
			w.kill("shop.yaml", retention)
			w.open("").press("R D Y").finish()
		}},
		"a successful deploy of one resource came first": {ticked: []string{"Alerts"}, history: func(w *world) {
			w.deploy("shop.yaml", logs("PayLogs", 7))
			w.write("shop.yaml", logs("PayLogs", 7), topicResource("InUse"))
			w.deployOnly("shop.yaml", "InUse")
			w.failWith(topicResource("InUse"), topicResource("Alerts"))
		}},
		"a later deploy put the resource into service yesterday": {history: func(w *world) {
			w.deploy("shop.yaml", logs("PayLogs", 7))
			w.failWith(topicResource("Alerts"))
			w.deploy("shop.yaml", topicResource("Alerts"), logs("PayLogs", 14))
			time.Sleep(25 * time.Hour)
		}},
		"a recent deploy": {ticked: []string{"Alerts"}, history: func(w *world) {
			w.deploy("shop.yaml", logs("PayLogs", 7))
			w.deploy("shop.yaml", topicResource("Alerts"), logs("PayLogs", 14))
		}},
		"yesterday's deploy": {history: func(w *world) {
			w.deploy("shop.yaml", logs("PayLogs", 7))
			w.deploy("shop.yaml", topicResource("Alerts"), logs("PayLogs", 14))
			time.Sleep(25 * time.Hour)
		}},
		"a failed first deploy": {history: func(w *world) { w.failWith(topicResource("Alerts")) }},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				c.history(w)
				u := w.open("").size(120, 40).press("Z").sees("Alerts", "deletes the topic")
				if len(c.ticked) > 0 {
					u.press("D").sees("DELETES OR REPLACES 1 - Alerts").press("esc")
				}
				u.press("D Y").finish()
				var deleted []string
				for _, r := range w.cloud.Log()[u.before:] {
					if r.Changing && strings.HasPrefix(r.Operation, "Delete") {
						deleted = append(deleted, r.Target)
					}
				}
				if !slices.EqualFunc(deleted, c.ticked, strings.Contains) {
					w.Errorf("deleted %q, want %q", deleted, c.ticked)
				}
			})
		})
	}
}
