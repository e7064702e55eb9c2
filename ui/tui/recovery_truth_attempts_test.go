package tui

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
	"reclaim/ui/tui/widget"
)

// This file extends recovery_truth_test.go to a release that ends badly several times in a row.

var retriesToCheck = flag.Int("retries", 40, "how many unfinished retries TestEveryRowIsTrueAfterSeveralEndings checks")

// A subtest's name is its seed, so -run and RAPID_SEED repeat a failure.
func TestEveryRowIsTrueAfterSeveralEndings(t *testing.T) {
	const spareDays = 10 // On some days, the first or second attempt succeeds.
	testtool.Long(t)
	want := *retriesToCheck
	t.Logf("RAPID_SEED=%d", testtool.Seed())
	var days, played, checked int
	for ; checked < want && days < want+spareDays; days++ {
		t.Run(fmt.Sprint(days), func(t *testing.T) {
			inShortWorld(t, func(w *world) {
				day := &badDay{world: w, dice: rand.New(rand.NewPCG(testtool.Seed(), uint64(days))), versions: map[string]int{}}
				played++
				checked += day.play()
			})
		})
	}
	if played == days {
		testtool.WantPlayed(t, "unfinished retries", checked, want)
	}
}

// A badDay is a good release, followed by up to three attempts at the next release.
type badDay struct {
	*world
	dice     *rand.Rand
	versions map[string]int // of each of editableParts; 0 is the good release
	atStart  servedValues
}

var editableParts = strings.Fields("description tag extraTag secrets timeout delay refunds legacy key image count")

// writeApp gives each version of each part a value that valueOfPart matches, and that no other part has.
func (d *badDay) writeApp() {
	v := d.versions
	tags := fmt.Sprintf("{Key: release, Value: v%d}", 110+v["tag"])
	if v["extraTag"] > 0 {
		tags += fmt.Sprintf(", {Key: extra, Value: v%d}", 120+v["extraTag"])
	}
	queue := func(id string, timeout int, more string) string {
		return fmt.Sprintf("%s: {Type: AWS::SQS::Queue, Properties: {QueueName: %[1]s, VisibilityTimeout: %d, %s}}",
			id, timeout, more)
	}
	audit := fmt.Sprint("DelaySeconds: ", 140+v["delay"])
	if v["secrets"] > 0 {
		audit += `, Tags: [{Key: pin, Value: !Ref Pin}, {Key: token, Value: "{{resolve:secretsmanager:token}}"}]`
	}
	data := []string{
		role("Worker", fmt.Sprintf("Description: v%d, Tags: [%s]", 100+v["description"], tags)),
		queue("Audit", 130+v["timeout"], audit),
	}
	if v["refunds"] > 0 {
		data = append(data, queue("Refunds", 150+v["refunds"], ""))
	}
	if v["legacy"] == 0 {
		data = append(data, role("Legacy", "Description: v160"))
	}
	data[len(data)-1] += "\nParameters: {Pin: {Type: String, NoEcho: true, Default: " + noEchoValue + "}}" +
		"\nOutputs: {Role: {Value: !Ref WorkerRole, Export: {Name: role}}}"
	d.write("data.yaml", data...)
	d.write("web.yaml", unnamedTable("Sessions", fmt.Sprint("v", 170+v["key"])), "Cluster: {Type: AWS::ECS::Cluster}",
		fmt.Sprintf("Task: {Type: AWS::ECS::TaskDefinition, Properties: {Family: task, ContainerDefinitions: "+
			"[{Name: web, Image: v%d, Memory: 64, Environment: [{Name: ROLE, Value: !ImportValue role}]}]}}", 180+v["image"]),
		fmt.Sprintf("Service: {Type: AWS::ECS::Service, DependsOn: Sessions, "+
			"Properties: {Cluster: !Ref Cluster, TaskDefinition: !Ref Task, DesiredCount: %d}}", 190+v["count"]))
	d.must(os.WriteFile("reclaim.yaml", []byte("stacks: {data: {template: data.yaml}, web: {template: web.yaml}}"), 0o600))
}

// valueOfPart matches a value of writeApp, and the arrow that follows an old value.
var valueOfPart = regexp.MustCompile(`\bv?(1\d\d)\b( →)?`)

// servedValues maps each value of writeApp that the cloud serves to the subject that has it.
type servedValues map[string]string

// served reads the cloud. A task definition serves its image only if the service uses it.
func (d *badDay) served() servedValues {
	served := servedValues{}
	add := func(name string, values ...any) {
		for _, match := range valueOfPart.FindAllStringSubmatch(fmt.Sprintln(values...), -1) {
			served[match[1]] = changedResource(name)
		}
	}
	state := d.cloud.State()
	for _, r := range state.Roles {
		add(r.Name, *r.Description, r.Tags["release"], r.Tags["extra"])
	}
	for _, t := range state.Tables {
		if t.DeletedTill.IsZero() {
			add(t.Name, t.Keys)
		}
	}
	containers := map[any]any{}
	var running any
	for _, r := range state.Resources {
		switch r.Type {
		case "AWS::SQS::Queue":
			add(fmt.Sprint(r.Model["QueueName"]), r.Model["VisibilityTimeout"], r.Model["DelaySeconds"])
		case "AWS::ECS::TaskDefinition":
			containers[r.Model["TaskDefinitionArn"]] = r.Model["ContainerDefinitions"]
		case "AWS::ECS::Service":
			add("service", r.Model["DesiredCount"])
			running = r.Model["TaskDefinition"]
		}
	}
	add("task", containers[running])
	return served
}

// play returns the number of unfinished retries whose screens it has checked.
func (d *badDay) play() (retries int) {
	d.byHand("CreateSecret", map[string]any{"Name": "token", "SecretString": referencedSecret,
		"ClientRequestToken": strings.Repeat("a", 32)}, nil)
	d.writeApp()
	d.runUntil(mishap{}, wholeApp(command.Deploy), nil)
	time.Sleep(time.Hour)
	d.atStart = d.served()
	d.versions["count"] = d.dice.IntN(2)
	d.versions["image"] = 1
	d.editSome(1, 7)
	run := d.endBadly(wholeApp(command.Deploy), 10)
	for attempt := 1; run != nil && !run.IsSuccessfulDeploy(); attempt++ {
		if screens := d.checkScreens(); screens > 0 && attempt > 1 {
			retries++
		}
		if attempt == 3 || d.Failed() {
			break
		}
		d.unlockAll()
		run = d.endBadly(d.prepareAttempt(attempt+1, run), 5)
	}
	return retries
}

func (d *badDay) editSome(version, count int) {
	for _, i := range d.dice.Perm(len(editableParts))[:count] {
		d.versions[editableParts[i]] = version
	}
	d.writeApp()
}

// prepareAttempt does what a team may do after a failure, and returns the command of the next attempt.
func (d *badDay) prepareAttempt(number int, failed *record.Run) command.Invocation {
	inv := wholeApp(command.Deploy)
	switch d.dice.IntN(7) {
	case 0, 1:
		d.editSome(number, 5)
	case 2:
		d.editSome(0, 5)
	case 3:
		d.editSome(number, 5)
		inv.Only = []string{"data:Audit", "web:Service"}
	case 4:
		d.endBadly(command.ReleaseRollback(failed.ID), 6)
		d.unlockAll()
	case 5:
		d.editSome(number, 3)
		inv = rollingBack(true)
	}
	return inv
}

// endBadly runs a command with a mishap among its first calls. It returns one of the command's runs, or nil.
func (d *badDay) endBadly(inv command.Invocation, calls int) *record.Run {
	const killsPerCall = 5
	m := mishap{[]ending{undisturbed, killed, cancelled, denied}[d.dice.IntN(4)], 1 + d.dice.IntN(calls)}
	if m.ending == killed {
		m.occasion = m.occasion*killsPerCall + d.dice.IntN(killsPerCall)
	}
	if inv.Verb == command.Deploy {
		inv.Moves = []string{plan.MoveNone}
		if m.ending == undisturbed || d.dice.IntN(2) == 0 {
			d.cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Target: "AWS::ECS::Service", Kind: awssim.RolledBack,
				Delay: time.Second, Code: "NotStabilized", Message: "OutOfMemory"})
		}
	}
	d.Logf("%v with %v: %+v", inv.Args(), d.versions, m)
	began := time.Now()
	d.runUntil(m, inv, nil)
	d.cloud.ClearFaults()
	time.Sleep(time.Hour)
	if len(d.runsSince(began)) == 0 {
		return nil
	}
	return d.runSince(began)
}

// unlockAll takes every lock with a recovery that postpones all records, as the screens do before they plan again.
func (w *world) unlockAll() {
	a := w.as("dev")
	stacks, err := a.StackInfo.Stacks(w.Context())
	w.must(err)
	for _, st := range stacks {
		if st.Lock == nil {
			continue
		}
		state, err := a.State(w.Context(), st.ID)
		w.must(err)
		all := lists.Map(state.Records, func(r record.Record) string { return r.ID })
		request := deploy.RecoverRequest{Stack: st.ID, TakeLock: st.Lock.RunID, Later: all}
		_, err = a.Repair.Recover(w.Context(), request, prepare.Control{})
		w.must(err)
	}
	time.Sleep(time.Minute)
}

// checkScreens checks the recovery screen of each stack, because the stacks may have stopped in different attempts.
// It returns the number of screens.
func (d *badDay) checkScreens() int {
	u := d.open("").size(160, 50)
	isChecked := map[string]bool{}
	for _, st := range u.m.home.stacks {
		run := st.Interrupted
		if run == nil || run.Verb != record.VerbDeploy || isChecked[run.Release.ID] {
			continue
		}
		isChecked[run.Release.ID] = true
		d.checkList(u.on(st.ID.Name).press("R").recovery())
		if d.Failed() {
			d.Log("\n" + u.screen())
		}
		u.press("esc")
	}
	return len(isChecked)
}

// checkList checks that every difference from the good release has a row, and that the DONE rows are true.
func (d *badDay) checkList(screen *recoveryScreen) {
	now := d.served()
	unlisted := maps.Clone(now)
	maps.Copy(unlisted, d.atStart)
	maps.DeleteFunc(unlisted, func(value, _ string) bool { return now[value] == d.atStart[value] })
	var heading string
	for _, row := range screen.list.Rows() {
		if row.Key == "" {
			heading = row.Name
			continue
		}
		screen.goTo(row.Key)
		text := row.Text + " " + flat(screen.frame().Detail.All())
		if strings.Contains(text, noEchoValue) || strings.Contains(text, referencedSecret) {
			d.Errorf("a secret is shown: %s", text)
		}
		if screen.isLive(heading, row) {
			d.checkLive(row, now)
		}
		isLiveUpdate := screen.isLive(heading, row) && strings.Contains(row.Mark, "~")
		maps.DeleteFunc(unlisted, func(value, subject string) bool {
			return standsFor(row, subject) && (!isLiveUpdate || strings.Contains(text, value))
		})
	}
	isOutdated := strings.Contains(flat(screen.causesAndCautions()), "A later run")
	if len(unlisted) > 0 && !isOutdated {
		d.Errorf("no row says that these values have come or gone: %v", unlisted)
	}
}

// standsFor reports whether a row says that a subject may have changed.
func standsFor(row widget.Row, subject string) bool {
	e, isEdit := row.Data.(*editRow)
	if !isEdit {
		return changedResource(row.Name) == subject
	}
	return slices.ContainsFunc(e.parts, func(p *editPart) bool {
		isLeftOver := p.step.Action.IsRemoval() || isUndoing(row)
		return changedResource(p.step.ID) == subject && (p.step.State.HasStarted() || isLeftOver)
	})
}

func (d *badDay) checkLive(row widget.Row, now servedValues) {
	for _, match := range valueOfPart.FindAllStringSubmatch(row.Text, -1) {
		value := match[1]
		isOld := match[2] != ""
		if isOld && d.atStart[value] == "" {
			d.Errorf("the good release never had %s: %s %s", value, row.Name, row.Text)
		}
		if !isOld && now[value] == "" {
			d.Errorf("the cloud does not serve %s: %s %s", value, row.Name, row.Text)
		}
	}
	if !slices.Contains(slices.Collect(maps.Values(now)), changedResource(row.Name)) {
		d.Errorf("the cloud has no %s", row.Name)
	}
}
