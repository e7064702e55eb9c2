package tui

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

// A leftover is a retained resource of a type that can be counted. Its name in AWS follows from its ID.
type leftover struct{ id, kind string }

func (l leftover) name() string { return "left-" + strings.ToLower(l.id) }

func (l leftover) yaml() string {
	return fmt.Sprintf(map[string]string{
		"bucket":     "%s: {Type: AWS::S3::Bucket, DeletionPolicy: Retain, Properties: {BucketName: %s}}",
		"log group":  "%s: {Type: AWS::Logs::LogGroup, DeletionPolicy: Retain, Properties: {LogGroupName: %s}}",
		"repository": "%s: {Type: AWS::ECR::Repository, DeletionPolicy: Retain, Properties: {RepositoryName: %s}}",
		"table": "%s: {Type: AWS::DynamoDB::Table, DeletionPolicy: Retain, Properties: {TableName: %s, BillingMode: PAY_PER_REQUEST, " +
			"AttributeDefinitions: [{AttributeName: id, AttributeType: S}], KeySchema: [{AttributeName: id, KeyType: HASH}]}}",
	}[l.kind], l.id, l.name())
}

// write returns the call that adds one piece of data.
func (l leftover) write(key string) awssim.Action {
	return map[string]awssim.Action{
		"bucket":     {Op: "PutObject", Params: map[string]any{"Bucket": l.name(), "Key": key}},
		"log group":  {Op: "CreateLogStream", Params: map[string]any{"logGroupName": l.name(), "logStreamName": key}},
		"repository": {Op: "PutImage", Params: map[string]any{"repositoryName": l.name(), "imageTag": key}},
		"table":      {Op: "PutItem", Params: map[string]any{"TableName": l.name(), "Item": map[string]any{"id": map[string]any{"S": key}}}},
	}[l.kind]
}

// wasDeleted reports whether Reclaim has deleted the resource.
func (w *world) wasDeleted(l leftover) bool {
	return slices.ContainsFunc(w.cloud.Log(), func(r awssim.Request) bool {
		return r.Executed && strings.HasPrefix(r.Operation, "Delete") && r.Target == l.name()
	})
}

func (w *world) wantDeleted(want bool, leftovers ...leftover) {
	w.Helper()
	for _, l := range leftovers {
		if w.wasDeleted(l) != want {
			w.Errorf("%s was deleted: want %v", l.id, want)
		}
	}
}

// destroyRetaining deploys a stack and destroys it.
func (w *world) destroyRetaining(name string, leftovers ...leftover) {
	w.deploy(name+".yaml", lists.Map(leftovers, leftover.yaml)...)
	a := w.as("ops")
	c, err := a.Planner.PlanAbandonment(w.Context(), w.statusOf(name).ID)
	w.must(err)
	w.apply(w.Context(), a, c)()
	time.Sleep(time.Hour)
}

// killCreating kills the first deploy of a stack on CI's machine, once it has created some resources and sent a topic's create.
func (w *world) killCreating(name string, resources ...string) {
	w.write(name+".yaml", append(resources, previewAlerts)...)
	w.kill(name+".yaml", "CreateTopic")
}

// whilePreviewsMayRun makes CI's machine one that this machine cannot see.
func (w *world) whilePreviewsMayRun() { w.alive.Store("ci", resource.Perhaps) }

func TestScreensOfLeftoversThatAreClearedInOnePass(t *testing.T) {
	testtool.Concurrent(t)
	inShortWorld(t, func(w *world) {
		carts, audit := leftover{"Carts", "table"}, leftover{"Audit", "log group"}
		empty := []leftover{{"Files", "bucket"}, {"Images", "repository"}, {"Jobs", "table"}, {"Labels", "bucket"}, {"Logs", "log group"}, {"Users", "table"}}
		w.destroyRetaining("pr-101", carts, empty[0], empty[1], empty[2])
		w.destroyRetaining("pr-102", audit, empty[3], empty[4], empty[5])
		w.must(w.cloud.Do(carts.write("a")))
		w.must(w.cloud.Do(audit.write("a")))
		time.Sleep(48 * time.Hour)
		previews := []string{"pr-201", "pr-202", "pr-203"}
		for _, name := range previews {
			w.killCreating(name, "Logs: {Type: AWS::Logs::LogGroup}")
		}
		w.whilePreviewsMayRun()

		u := w.open("")
		u.press("o A").sees("Ticked 6", "2 with data, 3 may be running", "destroyed; 3 of 4 empty")
		u.press("space space space down space").picture("orphans-ticks")
		u.press("down down down down space D").sees("LOSES DATA 2", "table: about 1 item", "MAY STILL BE RUNNING 3").picture("orphans-review")
		began := time.Now()
		u.press("Y").enters("5-stacks").asked(true).press("esc Y").enters("5-stacks unlock 3").finish().sees("cleaned up")
		w.wantDeleted(true, append(empty, carts, audit)...)
		for _, name := range previews {
			if st := w.statusOf(name); len(st.Counts) > 0 || st.Lock != nil {
				w.Errorf("%s is left with %v", name, st.Counts)
			}
		}
		if took := time.Since(began); took > 100*time.Second {
			w.Errorf("the previews did not share one wait: the clean-up took %s", took)
		}
	})
}

func TestNoBulkKeyTicksDataOrADeployedStack(t *testing.T) {
	inWorld(t, func(w *world) {
		orders, denied, logs := leftover{"Orders", "table"}, leftover{"Denied", "repository"}, leftover{"Logs", "log group"}
		full, live := leftover{"Full", "bucket"}, leftover{"Live", "log group"}
		w.destroyRetaining("prod", orders, denied, logs, full)
		w.deploy("shop.yaml", live.yaml(), with(retain, previewJobs))
		w.deploy("shop.yaml", role("Pay", ""))
		w.must(w.cloud.Do(orders.write("a")))
		w.must(w.cloud.Do(full.write("a")))
		w.fault(awssim.Denied, "DescribeImages", -1)

		u := w.open("").press("o A").sees("Ticked 1", "3 with data, 1 still deployed", "may hold images", "about 0 messages", "empty it first")
		u.on("Full").refused("space").press("c").sees("Copied: https://console.aws.amazon.com/")
		u.on("prod").press("space").seesNo("[x]").on("prod").press("space").on("Orders").press("<delete> B").sees("0 more answered").press("U")
		u.press("D Y").sent("DeleteLogGroup")
		w.wantDeleted(true, logs)
		u.press("esc").on("shop").press("space D Y").sent("DeleteLogGroup", "DeleteLogGroup")
	})
}

func TestTicksStayWithinTheFilter(t *testing.T) {
	inWorld(t, func(w *world) {
		w.destroyRetaining("old", leftover{"Files", "bucket"}, leftover{"Logs", "log group"})
		w.killCreating("pr")
		w.open("").press("o f").enters("bucket").press("A D Y").sent("DeleteBucket")
	})
}

func TestSeveralLogGroupsWithDataTakeOneWord(t *testing.T) {
	inWorld(t, func(w *world) {
		groups := []leftover{{"A", "log group"}, {"B", "log group"}, {"C", "log group"}}
		w.destroyRetaining("old", groups...)
		for _, l := range groups {
			w.must(w.cloud.Do(l.write("a")))
		}
		w.open("").press("o down space space space D Y").typesWord().finish()
		w.wantDeleted(true, groups...)
	})
}

func TestDataThatArrivesAfterTheReviewIsKept(t *testing.T) {
	inWorld(t, func(w *world) {
		carts, orders := leftover{"Carts", "table"}, leftover{"Orders", "table"}
		w.destroyRetaining("old", carts, orders)
		w.must(w.cloud.Do(orders.write("a")))
		u := w.open("").press("o A").on("Orders").press("space D")
		w.must(w.cloud.Do(carts.write("a")))
		w.must(w.cloud.Do(orders.write("b")))
		u.press("Y").typesWord().sent().sees("no longer empty", "has changed")
	})
}

func TestATableThatIsWrittenWhileItsDeleteIsRefusedIsKept(t *testing.T) {
	inWorld(t, func(w *world) {
		carts := leftover{"Carts", "table"}
		w.destroyRetaining("old", carts)
		w.cloud.AddFault(awssim.Fault{Operation: "DeleteTable", Kind: awssim.Refused, Code: "ResourceInUseException", Then: []awssim.Action{carts.write("a")}})
		w.open("").press("o A D Y").sent("DeleteTable").sees("no longer empty")
		w.wantDeleted(false, carts)
	})
}

func TestAPreviewLeavesTheCreatesThatNobodyCanRuleOut(t *testing.T) {
	inWorld(t, func(w *world) {
		w.fault(awssim.NotExecutedUnanswered, "CreateApi", 1)
		w.fault(awssim.NotExecutedUnanswered, "CreateQueue", 1)
		w.killCreating("pr", api("Api", origin), previewJobs)
		time.Sleep(time.Hour)
		u := w.open("").press("o A D").sees("STAYS 1").press("Y").sent("DeleteTopic").sees("Api left for later", "What is left")
		u.press("esc").wait(time.Second).settle().sees("1 needs you", "cannot tell").press("<let-go> D Y").finish().press("esc").seesNo("need")
	})
}

func TestAThrowawayPreviewIsEmptiedWithoutAName(t *testing.T) {
	inWorld(t, func(w *world) {
		files := leftover{"Files", "bucket"}
		bucket := strings.Replace(files.yaml(), "Retain", "Delete", 1)
		a := w.as("ops")
		a.Asked.Throwaway = "pr"
		w.write("pr.yaml", bucket)
		w.apply(w.Context(), a, w.plan(a, "pr.yaml"))()
		w.must(w.cloud.Do(files.write("a")))
		w.killCreating("pr", bucket)
		w.open("").press("o A D").sees("2 resources, 1 with throwaway data").press("Y").finish().sees("cleaned up")
		w.wantDeleted(true, files)
	})
}

func TestAPreviewThatIsDeployedAfterTheReviewIsNotDestroyed(t *testing.T) {
	inWorld(t, func(w *world) {
		w.killCreating("pr")
		w.unlock("pr")
		time.Sleep(time.Hour)
		u := w.open("").press("o A D").asked(true)
		w.deploy("pr.yaml", previewAlerts)
		u.before = len(w.cloud.Log())
		u.press("Y").sent().sees("was used after the review")
	})
}

func TestAKilledCleanUpIsFinishedByItsRepeat(t *testing.T) {
	inWorld(t, func(w *world) {
		all := []leftover{{"Carts", "table"}, {"Files", "bucket"}, {"Logs", "log group"}}
		w.destroyRetaining("old", all...)
		// The log group is read slowly, so that the other deletes have started when its delete fails.
		w.cloud.AddFault(awssim.Fault{Operation: "DescribeLogGroups", Kind: awssim.AnsweredLate, Delay: 50 * time.Millisecond, Times: -1})
		w.fault(awssim.NotExecutedUnanswered, "DeleteLogGroup", 1)
		w.killRun(func(context.Context) func() {
			u := w.startAs("ci", Options{}).press("o A D Y")
			return func() {
				u.m.runs[0].control.abort()
				u.finish()
			}
		}, "DeleteTable")
		w.must(w.cloud.Do(all[2].write("a")))
		w.unlock("old")
		time.Sleep(time.Hour)
		u := w.open("").press("o A D Y").finish().press("esc").wait(time.Second).settle()
		w.wantDeleted(true, all[:2]...)
		w.wantDeleted(false, all[2])
		u.sees("1 stream").seesNo("Carts", "Files")
	})
}

// S25: whatever is ticked, denied or written meanwhile, a deleted resource was ticked, and was empty or listed as a loss.
func TestACleanUpDeletesOnlyWhatIsEmptyOrListedAsALoss(t *testing.T) {
	counts := map[string]string{"bucket": "ListObjectVersions", "log group": "DescribeLogStreams", "repository": "DescribeImages", "table": "Scan"}
	kinds := lists.SortedKeys(counts)
	var deleted, spared int
	for seed := range uint64(16) {
		inWorld(t, func(w *world) {
			random := rand.New(rand.NewPCG(seed, 1))
			var all []leftover
			for i := range 5 {
				all = append(all, leftover{fmt.Sprint("R", i), kinds[random.IntN(len(kinds))]})
			}
			w.destroyRetaining("old", all...)
			hasData := map[leftover]bool{}
			for _, l := range all {
				hasData[l] = random.IntN(3) == 0
				if hasData[l] {
					w.must(w.cloud.Do(l.write("a")))
				}
			}
			stranger := leftover{"Other", "log group"}
			w.destroyRetaining("other", stranger)
			w.byHand("DeleteLogGroup", named(stranger.name()), nil)
			w.byHand("CreateLogGroup", named(stranger.name()), auditTeam)
			if random.IntN(3) == 0 {
				w.fault(awssim.Denied, counts[kinds[random.IntN(len(kinds))]], -1)
			}

			u := w.open("").press("o A")
			for _, l := range lists.Filter(all, func(leftover) bool { return random.IntN(3) == 0 }) {
				u.on(l.id).press("space")
			}
			ticked := lists.Map(lists.Filter(u.m.top().(*orphansScreen).topics, isTicked), topicName)
			review, isOpen := u.press("D").m.top().(*question)
			if !isOpen {
				return
			}
			losses, _, _ := strings.Cut(u.screen(), "DELETES ")

			// A clean-up counts before it changes the store, in its check, in its plan and in its run. Write just before one of them.
			late := all[random.IntN(len(all))]
			w.cloud.AddFault(awssim.Fault{Operation: counts[late.kind], Target: late.name(), Skip: random.IntN(4),
				Kind: awssim.AnsweredLate, Delay: time.Millisecond, Then: []awssim.Action{late.write("late")}})
			u.press("Y")
			if review.typed != "" {
				u.enters(review.typed)
			}
			u.finish()

			w.wantDeleted(false, stranger)
			for _, l := range all {
				isLoss := strings.Contains(losses, " "+l.id+" ")
				isTicked := slices.Contains(ticked, l.id)
				mayGo := isTicked && (isLoss || (!hasData[l] && l != late))
				switch {
				case w.wasDeleted(l) && !mayGo:
					w.Errorf("seed %d: %s was deleted after this review:\n%s", seed, l.id, losses)
				case w.wasDeleted(l):
					deleted++
				case isTicked && l == late:
					spared++
				case isTicked && !hasData[l]:
					w.Errorf("seed %d: %s was left:\n%s", seed, l.id, u.screen())
				}
			}
		})
	}
	if deleted == 0 || spared == 0 {
		t.Errorf("%d resources were deleted and %d spared, so the seeds prove little", deleted, spared)
	}
}
