package decide_test

import (
	"strings"
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// ruleOf makes the resource a rule of a group, which can also list rules inline. RoleName names the group, and a
// group has one rule for each Shape. Note is a description.
func ruleOf(group string) setup {
	return func(w *world) {
		all(assignedID, deployed("RoleName: "+strings.ToLower(group)))(w)
		rule := w.schema
		rule.MemberOf = &resource.Member{Type: "Test::Shop::" + group, Param: "Rules", Owner: "RoleName",
			By: []string{"Shape"}}
		rule.Sharing = &resource.Sharing{
			Same:    func(a, b value.Map) bool { return a["Shape"].Equal(b["Shape"]) },
			Yields:  func(params value.Map) bool { return params.Text("Shape") == "default" },
			Remarks: []string{"Note"},
		}
		with(group, func(w *world) {
			item := &resource.Field{Type: resource.TObject,
				Fields: []resource.Field{{Name: "Shape", Type: resource.TString}}}
			list := resource.Field{Name: "Rules", Type: resource.TList, Mode: resource.Mutable, Shared: true, Elem: item}
			w.schema.Params = append(w.schema.Params, list)
			w.schema.SharesWith = []string{rule.Type}
		})(w)
	}
}

// twin adds a resource whose record has the same rule as Orders.
func twin(setups ...setup) setup {
	return sibling("Twin", deployed("RoleName: group"), recordedOutput("Id: id-orders"), gone, all(setups...))
}

const roundRule = "Rules: [{Shape: round}]"

// S81
func TestARuleIsSharedOnlyWithItsDeclaredOwners(t *testing.T) {
	s := given(t, ruleOf("Group"), unrecorded, untagged)
	s.when("somebody else has made the rule").plans("blocked: foreign")
	s.when("the rule differs", live("Shape: square")).plans("create")
	s.when("the rule is of another group", live("RoleName: other")).plans("create")
	s.when("the rule is a default that gives way", deployed("Shape: default")).plans("create")
	s.when("the run lets the service decide", inRun).plans("create")
	s.when("another resource has the rule", twin()).plans("create").says(words.SharesWith)
	s.when("the user takes that rule over", twin(), takingOver("id-orders")).plans("create").says(words.SharesWith)
	s.when("the user names a different rule", twin(), reshaped, takingOver("id-orders")).plans("blocked: claimed twice")
	s.when("the user takes over an unowned rule", takingOver("id-orders")).plans("adopt needs adopt")
	s.when("the group lists the rule", with("Group", had(roundRule))).says(words.SharesWith)
	s.when("another group lists such a rule", with("Group", had(roundRule), had("Name: other"))).plans("blocked: foreign")
	s.when("an open create has made the rule", twin(unanswered), tag(resource.TagNonce, "nonce-twin")).
		says(words.SharesWith)
	s.when("an open create has not made it", twin(unanswered)).plans("blocked: foreign")
	s.when("another stack's Orders was creating it", twin(inOtherStack, logicalID("Orders"), unanswered),
		tag(resource.TagNonce, "nonce-twin")).
		says(words.SharesWith)
	ourStore := tag(resource.TagStore, fakes.Store)
	ourStack := tag(resource.TagStack, fakes.Stack.String())
	s.when("our stack has tagged the rule", ourStore, ourStack).plans("reclaim needs reclaim")
	s.when("another stack has tagged it", ourStore).plans("blocked: foreign")
	s.when("another store has tagged it", ourStack).plans("blocked: foreign")
}

// S81
func TestASharedRuleStaysForItsOtherOwners(t *testing.T) {
	keptFor := func(o outcome) any { return len(o.KeptFor()) }
	leaves := func(o outcome) any { return len(o.item.Leaves) > 0 }
	stays := func(o outcome) any { return o.Stays(o.item.Leaves[0], o.world.env.Earlier.ItemsOf) }
	s := given(t, ruleOf("Group"), removed)
	s.when("nobody else has it").plans(deletes).has(keptFor, 0).has(stays, false)
	s.when("another resource has it", twin()).has(keptFor, 1).has(stays, true).says(words.GoesWithLast)
	s.when("another stack's Orders has it", twin(inOtherStack, logicalID("Orders"))).has(keptFor, 1)
	s.when("that resource is being deleted", twin(status(record.Deleting))).has(keptFor, 0).has(stays, false)
	s.when("that resource has another rule", sibling("Twin")).has(keptFor, 0).has(stays, false)
	s.when("that resource is being updated", twin(updating("Note: a"))).has(keptFor, 1)
	s.when("that resource has retained it", twin(retained)).has(keptFor, 1).has(stays, true)
	s.when("it was retained before we had it", twin(dropped(record.WhyRetained, 2*time.Hour))).has(keptFor, 0)
	s.when("another rule was retained", sibling("Twin", retained)).has(keptFor, 0)
	s.when("the rule is gone", gone, twin(retained)).has(keptFor, 0)
	s.when("the group lists it", with("Group", had(roundRule))).has(keptFor, 1)
	s.when("the group is being updated", with("Group", had(roundRule), updating("Size: 4"))).has(keptFor, 1)
	s.when("the group is dropping it", with("Group", had(roundRule), updating("Rules: []"))).has(keptFor, 0)
	given(t, assignedID, removed).when("the type is never shared", twin(retained)).has(keptFor, 0)

	s = given(t, ruleOf("Group"))
	s.when("the rule is updated", resized).has(leaves, false)
	s.when("the rule is replaced", reshaped).has(leaves, true)
	s.when("the template retains the old rule", reshaped, attributes("UpdateReplacePolicy: Retain")).has(leaves, false)
	s.when("the record retains the old rule", reshaped, func(w *world) { w.record.UpdateReplacePolicy = "Retain" }).
		has(leaves, false)
	s.when("the rule is retained", removed, deletionPolicy("Retain")).has(leaves, false)
	s.when("its delete is blocked", removed, denied).has(leaves, false)
}

// S81
func TestOnlyOneOwnerWritesTheDescriptionOfASharedRule(t *testing.T) {
	joinedLater := origin(record.ByShare)
	s := given(t, undoingDrift, ruleOf("Group"), deployed("Note: ours"), live("Note: theirs"))
	s.when("we are the only owner").sends("PutNote")
	s.when("we created the rule", twin()).sends("PutNote")
	s.when("another resource created it", twin(), joinedLater).plans("noop")
	s.when("we edit that description", twin(), joinedLater, declares("Note: new")).sends()
	s.when("our description is not known yet", twin(), joinedLater, with("Role", brandNew, assignedID),
		declares("Note: {Ref: Role}")).
		has(func(o outcome) any { return o.Look.Obs.Params.Text("Note") }, "theirs")
	s.when("our description was a secret", joinedLater, recorded("Note: "+password), declares("Note: theirs")).sends()
	s.when("the creator has left", joinedLater).plans("noop")
	s.when("we then edit the description", joinedLater, declares("Note: new")).sends("PutNote")
	s.when("the group lists the rule", with("Group", had(roundRule))).plans("noop")
	s.when("we were adding a description", recorded("Note: null"), updating("Note: theirs"), declares("Note: null")).
		sends("PutNote")
}

// S24, S81
func TestARollbackDropsAShareWithoutClosingAPort(t *testing.T) {
	s := given(t, ruleOf("Group"), removed, createdBy(lastRun), origin(record.ByShare), rollingBack, inRun)
	listedAgain := with("Group", declares(roundRule))
	s.when("the run has made the rule", listedAgain).plans(deletes)
	s = s.and(untagged)
	s.when("the earlier template lacks the rule").plans(deletes)
	s.when("the plan expects the group to list the rule again", listedAgain, func(w *world) { w.run = nil }).
		plans(deletes)
	s.when("the group should list the rule", listedAgain).plans(notRolledBack)
	s.when("the share has no nonce", listedAgain, noNonce).plans(notRolledBack)
	s.when("another group should list it", listedAgain, with("Group", had("Name: other"))).plans(deletes)
	s.when("the group is removed too", with("Group", removed)).plans(deletes)
	s.when("the group lists the rule", with("Group", deployed(roundRule))).plans(deletes)
	s.when("there is no earlier template", noTemplate).plans(notRolledBack)
}

// S26, S81
func TestAGroupRevokesOnlyRulesThatNobodyDeclares(t *testing.T) {
	rule := func(setups ...setup) setup { return with("Rule", ruleOf("Orders"), all(setups...)) }
	s := given(t, had(roundRule))
	s.when("nobody else has the rule", rule(brandNew)).sends("PutRules")
	s.when("a resource has the rule", rule()).sends()
	s.when("that resource has another rule", rule(had("Shape: square"))).sends("PutRules")
	s.when("that resource is of another group", rule(had("RoleName: other"))).sends("PutRules")
	s.when("its take-over is unfinished", rule(status(record.Adopting))).sends("PutRules")
	s.when("another stack has begun to share it during the run", inRun,
		rule(inOtherStack, unrecorded, afterStart(func(w *world) { w.isRecorded = true }))).sends()

	callsBeside := func(item plan.Item) func(outcome) any {
		item.ID = "Rule"
		item.Type = "Test::Shop::Rule"
		return func(o outcome) any {
			o.KeepForSuccessors([]plan.Item{item})
			return len(decide.Decide(o.Subject).Calls)
		}
	}
	same := values("RoleName: orders, Shape: round")
	s = s.and(rule(brandNew))
	s.when("a new resource declares it").has(callsBeside(plan.Item{Action: action.Create, Desired: same}), 0)
	s.when("that resource is removed").has(callsBeside(plan.Item{Removal: true, Desired: same}), 1)
	s.when("that resource does not run").has(callsBeside(plan.Item{Action: action.Noop, Desired: same}), 1)
	s.when("it declares another rule").has(callsBeside(plan.Item{Desired: values("RoleName: orders, Shape: oval")}), 1)
	s.when("it declares another group").has(callsBeside(plan.Item{Desired: values("RoleName: other, Shape: round")}), 1)

	s = given(t, live(roundRule), resized)
	s.when("the template lists an outside rule", rule(brandNew), declares(roundRule)).says(words.TakesIn)
	s.when("the template does not list it", rule(brandNew)).omits(words.TakesIn)
	s.when("the rule was ours already", rule(brandNew), deployed(roundRule)).omits(words.TakesIn)
	s.when("a resource has that rule", rule(), declares(roundRule)).omits(words.TakesIn)
	s.when("the group is replaced", rule(brandNew), declares(roundRule), renamed).omits(words.TakesIn)
	s.when("the rule is a default", rule(brandNew), deployed("Rules: [{Shape: default}]"), recorded("Rules: null")).
		omits(words.TakesIn)
}
