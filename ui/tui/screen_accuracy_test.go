package tui

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/runner"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/verdict"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

// everyAnswer gives each answer of a sheet alone, in a world of its own, and runs it. The other rows are left for later.
func everyAnswer(t *testing.T, open func(*world) (*user, *sheet), check func(u *user, asked *topic, a *answer)) {
	for n, more := 0, true; more; n++ {
		inWorld(t, func(w *world) {
			u, s := open(w)
			type pair struct {
				*topic
				*answer
			}
			var all []pair
			for _, row := range s.list.Rows() {
				same, _ := row.Data.([]*topic)
				for _, asked := range same {
					asked.chosen = nil
				}
				if len(same) != 1 {
					continue
				}
				for _, a := range lists.Filter(same[0].answers, func(a *answer) bool { return a.section != "" && a.instead == nil }) {
					all = append(all, pair{same[0], a})
				}
			}
			if len(all) < 6 {
				w.Fatalf("only %d answers:\n%s", len(all), u.screen())
			}
			all = testtool.Sample(w, 4, all)
			more = n+1 < len(all)
			asked, a := all[n].topic, all[n].answer
			w.Logf("%s: %s", asked.name, a.Row)
			before := w.objects()
			u.size(120, 35).on(asked.name).choose(a.Row)
			if a.typed != "" {
				u.enters(a.typed)
			}
			if u.press("D Y"); u.m.top().base().field != nil {
				u.typesWord()
			}
			u.finish().seesNo("Cause", "was under way", "failed", "copy the error")
			want := before + map[action.Kind]int{action.Retry: 1, action.Delete: -1}[a.Option.Choice]
			if got := w.objects(); got != want {
				w.Errorf("the cloud has %d objects, want %d", got, want)
			}
			check(u, asked, a)
		})
	}
}

func (w *world) objects() int {
	s := w.cloud.State()
	return len(s.Roles) + len(s.LogGroups) + len(s.Apis) + len(s.Tables) + len(s.Functions)
}

// rowsOfRun returns the mark of each row of the run on the screen, by its name.
func (u *user) rowsOfRun() map[string]string {
	marks := map[string]string{}
	for _, row := range u.m.top().base().list.Rows() {
		if row.Key != "" {
			mark, _, _ := strings.Cut(strings.TrimSpace(row.Mark), " ")
			marks[row.Name] += mark
		}
	}
	return marks
}

func TestTheScreenAfterEachAnswerOfARecoveryAgreesWithStatusAndTheCloud(t *testing.T) {
	everyAnswer(t, func(w *world) (*user, *sheet) {
		w.crash()
		time.Sleep(time.Hour)
		u := w.open("").press("enter")
		return u, &u.m.top().(*recoveryScreen).sheet
	}, func(u *user, asked *topic, a *answer) {
		status, err := u.m.app.StackInfo.Status(u.Context(), asked.finding.Stack)
		u.must(err)
		if cause := event.Cause(status.Last.Problems); cause != nil || slices.Contains(status.Uncertain, asked.id) {
			u.Errorf("status has the cause %v, and %v are uncertain", cause, status.Uncertain)
		}
		want := map[string]string{asked.name: "✓"}
		for _, id := range status.Uncertain {
			want[id] = "?"
		}
		got := u.rowsOfRun()
		if _, hasCaveat := got["caveat"]; hasCaveat { // The only expected caveat is about a kept resource that differs from its template.
			u.sees("The resource is kept")
			want["caveat"] = ""
		}
		if fmt.Sprint(got) != fmt.Sprint(want) {
			u.Errorf("rows %v, want %v", got, want)
		}
		u.sees(fmt.Sprintf("recovered: 1 done, %d left for later", len(status.Uncertain)))
		if a.Option.Choice == action.Replace {
			u.press("o")
			isStranger := func(o *topic) bool { return o.orphan.Seen.State == verdict.OrphanAnother && o.id == asked.id }
			if slices.ContainsFunc(u.m.top().(*orphansScreen).topics, isStranger) {
				u.Errorf("the new one passes for a stranger's:\n%s", u.screen())
			}
		}
	})
}

func TestTheScreenAfterEachAnswerForAnOrphanAgreesWithTheListAndTheCloud(t *testing.T) {
	everyAnswer(t, func(w *world) (*user, *sheet) {
		w.orphans()
		w.fault(awssim.ExecutedUnanswered, "CreateApi", 2)
		w.deploy("auth.yaml", role("Auth", ""), api("Login", origin), api("Logout", origin))
		time.Sleep(time.Hour)
		u := w.open("").press("o")
		return u, &u.m.top().(*orphansScreen).sheet
	}, func(u *user, asked *topic, _ *answer) {
		if mark := u.sees("cleaned up").rowsOfRun()[asked.name]; mark != "✓" {
			u.Errorf("its row has %q:\n%s", mark, u.screen())
		}
		orphans, returned := u.press("esc").m.top().(*orphansScreen)
		if !returned || slices.ContainsFunc(orphans.topics, func(o *topic) bool { return o.key == asked.key }) {
			u.Errorf("want the other orphans:\n%s", u.screen())
		}
	})
}

// chain writes an app in which web imports from api, and api from data. solo needs nothing. edits has the resources that differ.
func (w *world) chain(edits map[string][]string) {
	w.must(os.WriteFile("reclaim.yaml", []byte("stacks: {data: {template: data.yaml}, api: {template: api.yaml}, "+
		"web: {template: web.yaml}, solo: {template: solo.yaml}}"), 0o600))
	for stack, from := range map[string]string{"data": "", "api": "data", "web": "api", "solo": ""} {
		resources := edits[stack]
		if resources == nil {
			resources = []string{logs(stack+"One", 7), logs(stack+"Two", 7), role(stack, "")}
		}
		value := "none"
		if from != "" {
			value = "!ImportValue " + from
		}
		link := "Link: {Type: AWS::SSM::Parameter, Properties: {Type: String, Name: " + stack + ", Value: " + value + "}}"
		w.write(stack+".yaml", slices.Concat(resources, []string{link + "\nOutputs: {Link: {Value: !Ref Link, Export: {Name: " + stack + "}}}"})...)
	}
}

func (w *world) deployWithYes() {
	a := w.as("ci")
	inv := command.Invocation{Verb: command.Deploy, Targets: []string{"reclaim.yaml"}}
	inv.Yes = true
	r, err := a.Planner.Open(w.Context(), inv)
	w.must(err)
	p, err := a.Runner.Propose(w.Context(), r)
	w.must(err)
	_, err = a.Runner.Run(w.Context(), p, runner.Hooks{})
	w.must(err)
}

func (w *world) retentions() (all []string) {
	for _, group := range w.cloud.State().LogGroups {
		all = append(all, fmt.Sprint(group.Name, " ", group.RetentionInDays))
	}
	slices.Sort(all)
	return all
}

func TestAnUntouchedPlanSendsWhatYesWould(t *testing.T) {
	kinds := func(stack string) map[string][]string {
		one, two := stack+"One", stack+"Two"
		return map[string][]string{
			"ordinary":          {logs(one, 30), logs(two, 7), role(stack, "")},
			"loss":              {logs(one, 1), logs(two, 7), role(stack, "")},
			"ordinary and loss": {logs(one, 1), logs(two, 30), role(stack, "")},
			"clean-up":          {logs(one, 7), logs(two, 7)},
			"blocked":           {logs(one, 30), logs(two, 7), role(stack, ""), logs("Audit", 7)},
		}
	}
	cases := [][2]string{
		{"loss", "ordinary"}, {"ordinary and loss", ""}, {"clean-up", "ordinary"}, {"blocked", "ordinary"}, {"ordinary", "ordinary and loss"},
	}
	for _, c := range testtool.Sample(t, 5, cases) {
		after := func(deploy func(*world)) (state []string) {
			inWorld(t, func(w *world) {
				w.byHand("CreateLogGroup", named("/shop/audit"), auditTeam)
				w.chain(nil)
				w.deployWithYes()
				w.chain(map[string][]string{
					"data": kinds("data")[c[0]], "api": kinds("api")[c[1]], "web": kinds("web")["ordinary"], "solo": kinds("solo")["ordinary"],
				})
				deploy(w)
				state = w.retentions()
			})
			return state
		}
		want := after((*world).deployWithYes)
		if got := after(func(w *world) { w.openApp().press("D Y").finish() }); !slices.Equal(got, want) {
			t.Errorf("data has %q and api %q: the screen leaves\n%q, and --yes\n%q", c[0], c[1], got, want)
		}
	}
}

func TestNoTickSendsARowBeforeTheStackThatItComesAfter(t *testing.T) {
	inWorld(t, func(w *world) {
		w.chain(nil)
		w.deployWithYes()
		w.chain(map[string][]string{
			"data": {logs("dataOne", 1), logs("dataTwo", 7), role("data", "")}, "api": {logs("apiOne", 30), logs("apiTwo", 7), role("api", "")},
		})
		u := w.openApp().press("D").sees("apiOne waits for data:dataOne").asked(false)
		u.on("apiOne").press("space").on("apiOne").press("space D").sees("apiOne waits for data:dataOne").asked(false).sent()
		u.on("dataOne").press("space D Y").typesWord().sent(retention, retention)
	})
}

func TestARefusedIDLeavesTheOtherAnswersOnOffer(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", api("Shop", origin))
		taken := w.cloud.State().Apis[0].ID
		w.fault(awssim.NotExecutedUnanswered, "CreateApi", 1)
		w.deploy("shop.yaml", api("Shop", origin), api("Beta", origin))
		w.open("").press("enter <name>").enters(taken).sees("belongs to").press("r").sees("type its ID", "create another")
	})
}

func TestThePlanOfTheRestFollowsARecoveryThatLeavesSomethingForLater(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crash()
		time.Sleep(time.Hour)
		w.open("").press("enter D P").finish().sees("planned just now")
	})
}

func TestThePlanSaysWhatARecoveryHasLetGo(t *testing.T) {
	const letGo = "to stop managing"
	inWorld(t, func(w *world) {
		w.crash()
		time.Sleep(time.Hour)
		u := w.open("").press("enter").on("TrailLogs").press("<let-go>").on("Orders").press("<let-go> D Y").finish()
		u.press("D").on("TrailLogs").press("enter").sees(letGo).seesNo("retained")
		u.press("esc").on("Orders").press("enter").sees("You let shop-orders go")
	})
}

func TestAReplacementFromASnapshotIsNotCalledEmpty(t *testing.T) {
	inWorld(t, func(w *world) {
		const cluster = "Db: {Type: AWS::RDS::DBCluster, Properties: {Engine: aurora-postgresql, SnapshotIdentifier: %s}}"
		w.deploy("db.yaml", fmt.Sprintf(cluster, "monday"))
		w.write("db.yaml", fmt.Sprintf(cluster, "tuesday"))
		w.open("db.yaml").sees("a new one from tuesday", "0 of 1 ticked").seesNo("empty")
	})
}

func TestAnOutdatedPlanSaysHowTheOtherRunHasEnded(t *testing.T) {
	inWorld(t, func(w *world) {
		w.shop()
		u := w.open("shop.yaml")
		w.fault(awssim.Denied, "UpdateFunctionConfiguration", 1)
		w.deploy("tuning/shop.yaml", oldShop(256)...)
		u.wait(5 * time.Second).seesNo("ops deployed").sees("ops's deploy 10m ago: failed")
	})
}

func TestARecoveredReleaseIsNotListedAsDeployed(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 14))
		w.write("shop.yaml", role("Pay", ""), strings.Replace(logs("PayLogs", 30), "Properties", "DependsOn: PayRole, Properties", 1))
		w.kill("shop.yaml", "CreateRole")
		time.Sleep(12 * time.Minute)
		w.open("").press("enter D Y").finish().sees("recovered")
		w.open("").seesNo("> ").sees("deploy interrupted")
	})
}
