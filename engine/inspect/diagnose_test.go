package inspect_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"reclaim/engine/input/cfn"
	"reclaim/engine/inspect"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func TestThreeLevelsOfNestingRepeatOneLogicalID(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(group("Top"), nested("Part", 1)), resources(nested("Part", 2)), resources(group("Part")))
		w.happens(". UPDATE_IN_PROGRESS", "Top UPDATE_FAILED bad", ". UPDATE_ROLLBACK_IN_PROGRESS",
			"Part UPDATE_IN_PROGRESS", "Part/ UPDATE_ROLLBACK_IN_PROGRESS", "Part/Part UPDATE_IN_PROGRESS", "Part/Part/ UPDATE_ROLLBACK_IN_PROGRESS",
			"Part/Part/Part UPDATE_IN_PROGRESS", "Part/Part/Part UPDATE_FAILED denied", "Part/Part/ UPDATE_ROLLBACK_FAILED",
			"Part/Part UPDATE_FAILED Embedded stack", "Part/ UPDATE_ROLLBACK_FAILED", "Part UPDATE_FAILED Embedded stack", ". UPDATE_ROLLBACK_FAILED")
		var innermost string
		for _, r := range w.cloud.State().Resources {
			if r.Type == cfn.NestedType {
				innermost = cfn.NameOf(r.ID)
			}
		}
		for _, named := range []string{"shop", innermost} {
			in := w.diagnose(named)
			w.causes(in, "failed Top", "rollback-failed Part/Part/Part")
			w.commands(in, "continue-update-rollback --stack-name shop",
				"continue-update-rollback --stack-name shop --resources-to-skip "+innermost+".Part")
			if !w.says(in.Steps[1].Warnings, words.InspectSkipRead).Unconfirmed {
				w.Error("the reading of the events counts as confirmed")
			}
		}
	})
}

func TestOnlyWhatFailedInTheRollbackIsSkipped(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(group("A"), group("Late"), group("Cancelled"), group("B"), group("AfterB", "B"), group("C")))
		w.happens(". UPDATE_IN_PROGRESS", "Late UPDATE_IN_PROGRESS", "A UPDATE_FAILED bad", ". UPDATE_ROLLBACK_IN_PROGRESS",
			"Late UPDATE_FAILED Resource update cancelled",
			"Cancelled UPDATE_IN_PROGRESS", "B UPDATE_IN_PROGRESS", "AfterB UPDATE_IN_PROGRESS", "B UPDATE_FAILED denied", "AfterB UPDATE_FAILED denied",
			"Cancelled UPDATE_FAILED Resource update cancelled", ". UPDATE_ROLLBACK_FAILED",
			". UPDATE_ROLLBACK_IN_PROGRESS User Initiated", ". UPDATE_ROLLBACK_FAILED A cannot be skipped")
		in := w.diagnose("shop")
		w.causes(in, "failed A", "rollback-failed B", "rollback-failed AfterB")
		w.commands(in, "continue-update-rollback --stack-name shop", "continue-update-rollback --stack-name shop --resources-to-skip B")
		w.says(in.Steps[1].Warnings, words.InspectSkipLater)

		w.happens(". UPDATE_ROLLBACK_IN_PROGRESS User Initiated", "B UPDATE_COMPLETE", "AfterB UPDATE_COMPLETE",
			"C UPDATE_IN_PROGRESS", "C UPDATE_FAILED The security token included in the request is expired", ". UPDATE_ROLLBACK_FAILED")
		in = w.diagnose("shop")
		w.commands(in, "continue-update-rollback --stack-name shop", "continue-update-rollback --stack-name shop --resources-to-skip C")
		if in.Steps[0].Code != words.InspectRetry {
			w.Errorf("the first step is %s, want a plain retry", in.Steps[0].Code)
		}
	})
}

func TestANestedStackItselfIsSkippedOnlyIfItIsDeleted(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(nested("Alive", 1), nested("Deleted", 2)), resources(group("A")), resources(group("B")))
		w.happens("Deleted/ DELETE_COMPLETE", ". UPDATE_IN_PROGRESS", ". UPDATE_ROLLBACK_IN_PROGRESS", "Alive UPDATE_IN_PROGRESS",
			"Deleted UPDATE_IN_PROGRESS", "Alive UPDATE_FAILED denied", "Deleted UPDATE_FAILED does not exist", ". UPDATE_ROLLBACK_FAILED")
		in, _ := w.inspect()
		w.commands(in, "continue-update-rollback --stack-name shop", "continue-update-rollback --stack-name shop --resources-to-skip Deleted")
	})
}

func TestANestedStackThatTheRollbackDeletedStillHasTheCause(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(nested("Data", 1)), resources(group("A")))
		w.happens(". CREATE_IN_PROGRESS", "Data/ CREATE_IN_PROGRESS", "Data/A CREATE_FAILED bad", "Data CREATE_FAILED Embedded stack",
			". ROLLBACK_IN_PROGRESS", "Data/ DELETE_IN_PROGRESS", "Data/ DELETE_COMPLETE", "Data DELETE_COMPLETE", ". ROLLBACK_COMPLETE")
		w.cloud.AddFault(awssim.Fault{Operation: "ListStackResources", Kind: awssim.Denied, Times: -1}) // only the events name it
		w.causes(w.diagnose("shop"), "failed Data/A")
	})
}

func TestEachStatusGetsItsOwnCommand(t *testing.T) {
	for name, c := range map[string]struct{ events, causes, commands []string }{
		"healthy": {events: []string{". CREATE_IN_PROGRESS", "A CREATE_COMPLETE", ". CREATE_COMPLETE"}},
		"an earlier failure": {events: []string{". UPDATE_IN_PROGRESS", "A UPDATE_FAILED bad", ". UPDATE_ROLLBACK_COMPLETE",
			". UPDATE_IN_PROGRESS", ". UPDATE_COMPLETE"}},
		"no rollback": {[]string{". UPDATE_IN_PROGRESS", "A UPDATE_FAILED bad", ". UPDATE_FAILED"},
			[]string{"failed A"}, []string{"rollback-stack --stack-name shop"}},
		"a macro": {[]string{". CREATE_IN_PROGRESS User Initiated", ". ROLLBACK_IN_PROGRESS Transform failed", ". ROLLBACK_COMPLETE"},
			[]string{"stack-failed shop"}, []string{"delete-stack --stack-name SHOP-ID"}},
		"nothing may be retained yet": {[]string{". CREATE_IN_PROGRESS", ". ROLLBACK_IN_PROGRESS", "A DELETE_FAILED in use", ". ROLLBACK_FAILED"},
			[]string{"delete-failed A"}, []string{"delete-stack --stack-name SHOP-ID"}},
		"a failed delete": {[]string{". DELETE_IN_PROGRESS", "A DELETE_FAILED in use", ". DELETE_FAILED"},
			[]string{"delete-failed A"}, []string{"delete-stack --stack-name SHOP-ID", "delete-stack --stack-name SHOP-ID --retain-resources A"}},
		"a cancelled delete": {events: []string{". DELETE_IN_PROGRESS", ". CREATE_COMPLETE Export Vpc cannot be deleted as it is in use"},
			causes: []string{"stack-failed shop"}},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.build(resources(group("A")))
				w.happens(c.events...)
				in, _ := w.inspect()
				w.causes(in, c.causes...)
				w.commands(in, c.commands...)
			})
		})
	}
}

func TestARetryWithoutARollbackNamesItsFlag(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(group("A")))
		w.happens(". UPDATE_IN_PROGRESS", "A UPDATE_FAILED bad", ". UPDATE_FAILED")
		if advice := fmt.Sprint(w.diagnose("shop").Steps[0].Remark); !strings.Contains(advice, "--disable-rollback") {
			w.Errorf("CloudFormation would refuse this deploy: %s", advice)
		}
	})
}

func TestARetainAddressesTheNestedStackThatFailed(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(nested("Data", 1)), resources(group("A")))
		w.happens(". DELETE_IN_PROGRESS", "Data/ DELETE_IN_PROGRESS", "Data/A DELETE_FAILED in use", "Data/ DELETE_FAILED",
			"Data DELETE_FAILED Embedded stack", ". DELETE_FAILED")
		in := w.diagnose("shop")
		w.causes(in, "delete-failed Data/A")
		retain := in.Steps[1]
		if !strings.Contains(retain.Command, "stack/shop-data-") || !w.says(retain.Warnings, words.InspectRetainDeep).Unconfirmed {
			w.Errorf("got %+v", retain)
		}
	})
}

func TestAHookAndAChangeSetGiveTheirReasons(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(group("A")))
		w.happens(". UPDATE_IN_PROGRESS")
		w.event(awssim.StackEvent{ID: "A", Status: "UPDATE_IN_PROGRESS", FailedHook: "Corp::Logs::Guard", Reason: "keep logs longer"})
		w.happens("A UPDATE_FAILED A hook failed.", ". UPDATE_ROLLBACK_COMPLETE")
		w.must(w.cloud.RefuseChangeSet("shop", "next", "B", "Unsupported property"))
		in := w.diagnose("shop")
		w.causes(in, "failed A", "change-set-refused B")
		w.equal("reasons", []string{in.Causes[0].Reason, in.Causes[1].Reason}, "A hook failed. Corp::Logs::Guard: keep logs longer", "Unsupported property")

		w.cloud.AddFault(awssim.Fault{Operation: "DescribeEvents", Kind: awssim.Denied})
		in = w.diagnose("shop")
		w.causes(in, "failed A", "change-set-refused next")
		w.says(in.Notes, words.InspectPartUnread)
	})
}

// busyReader lets something happen just before the first events are read.
type busyReader struct {
	cfn.Reader
	meanwhile *func()
}

func (r busyReader) Events(ctx context.Context, id, token string) ([]cfn.Event, string, error) {
	(*r.meanwhile)()
	*r.meanwhile = func() {}
	return r.Reader.Events(ctx, id, token)
}

func TestAStatusThatChangesWhileItIsReadGetsNoStaleCommand(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(group("A")))
		w.happens(". UPDATE_IN_PROGRESS", "A UPDATE_FAILED bad", ". UPDATE_ROLLBACK_FAILED")
		meanwhile := func() { w.happens(". UPDATE_ROLLBACK_IN_PROGRESS", ". UPDATE_ROLLBACK_COMPLETE") }
		env := w.env()
		env.Stacks = busyReader{env.Stacks, &meanwhile}
		in, err := inspect.Diagnose(w.Context(), env, "shop")
		w.must(err)
		w.equal("status", []string{in.Status}, "UPDATE_ROLLBACK_COMPLETE")
		w.commands(in)
	})
}

// The clock is synctest's, so the time counts round trips and nothing else.
func TestCauseAndCommandTakeAtMostTenRoundTrips(t *testing.T) {
	const roundTrip = 100 * time.Millisecond
	inSlowWorld(t, roundTrip, func(w *world) {
		var declared, updates []string
		for i := range 200 {
			declared = append(declared, fmt.Sprintf(`"G%d": {"Type": "AWS::Logs::LogGroup"}`, i))
			updates = append(updates, fmt.Sprintf("G%d UPDATE_IN_PROGRESS", i), fmt.Sprintf("G%d UPDATE_COMPLETE", i))
		}
		w.build(resources(declared...))
		for range 3 {
			w.happens(". UPDATE_IN_PROGRESS")
			w.happens(updates...)
			w.happens(". UPDATE_COMPLETE")
		}
		// The worst case: the last resource fails, and all others are rolled back before one of them fails too.
		w.happens(". UPDATE_IN_PROGRESS")
		w.happens(updates[:399]...)
		w.happens("G199 UPDATE_FAILED bad", ". UPDATE_ROLLBACK_IN_PROGRESS")
		w.happens(updates[:397]...)
		w.happens("G198 UPDATE_FAILED denied", ". UPDATE_ROLLBACK_FAILED")

		began := time.Now()
		in := w.diagnose("shop")
		if trips := time.Since(began) / roundTrip; trips > 10 {
			w.Errorf("%d round trips", trips)
		}
		w.causes(in, "failed G199", "rollback-failed G198")
		w.commands(in, "continue-update-rollback --stack-name shop", "continue-update-rollback --stack-name shop --resources-to-skip G198")
	})
}

func TestAStackThatAwaitsItsFirstChangeSetSaysSo(t *testing.T) {
	inWorld(t, func(w *world) {
		w.do("CreateChangeSet", "StackName", "shop", "ChangeSetName", "first", "ChangeSetType", "CREATE", "TemplateBody", resources(group("A")))
		w.commands(w.diagnose("shop"), "list-change-sets --stack-name shop")
	})
}

func TestAStuckStackIsListedBeforeAUsableOne(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(group("A")))
		w.happens(". UPDATE_FAILED")
		w.must(w.cloud.BuildStack("api", nil, resources(group("B"))))
		w.must(w.cloud.Narrate("api", awssim.StackEvent{Status: "UPDATE_ROLLBACK_COMPLETE"}))
		o, err := inspect.List(w.Context(), w.env())
		w.must(err)
		w.equal("in trouble", []string{o.Troubled[0].Stack, o.Troubled[1].Stack}, "shop", "api")
	})
}

func TestAFailureWithoutACauseSaysSo(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(group("A")))
		w.happens(". DELETE_FAILED")
		w.says(w.diagnose("shop").Notes, words.InspectNoCause)
	})
}
