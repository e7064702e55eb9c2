package plan

import (
	"maps"
	"slices"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// An itemOption changes an item of a table's row.
type itemOption func(*Item)

func itemOf(id string, a action.Kind, options ...itemOption) Item {
	it := Item{ID: id, Gen: 1, Action: a}
	for _, apply := range options {
		apply(&it)
	}
	return it
}

func updateOf(id string, options ...itemOption) Item { return itemOf(id, action.Update, options...) }

func createOf(id string, options ...itemOption) Item { return itemOf(id, action.Create, options...) }

func deleteOf(id string, options ...itemOption) Item {
	return itemOf(id, action.Delete, append([]itemOption{asRemoval, needing(ApprovalDelete)}, options...)...)
}

// blockedOf returns the blocked update of a deployed resource.
func blockedOf(id string, options ...itemOption) Item {
	return itemOf(id, action.Blocked, append([]itemOption{withStatus(record.Created)}, options...)...)
}

func asRemoval(it *Item) { it.Removal = true }

func needing(approval Approval) itemOption { return func(it *Item) { it.Need(approval) } }

func withStatus(s record.Status) itemOption { return func(it *Item) { it.Status = s } }

func withOrder(o Order) itemOption { return func(it *Item) { it.Order = o } }

func withMarks(m Marks) itemOption { return func(it *Item) { it.Marks = m } }

func dependingOn(ids ...string) itemOption { return func(it *Item) { it.DependsOn = ids } }

func serving(id string) itemOption { return func(it *Item) { it.Serves = id } }

func inGroup(it *Item) { it.Group = "release" }

func deletingFirst(id string) itemOption {
	return func(it *Item) { it.DeletesFirst = []record.Ref{{ID: id, Gen: 1}} }
}

func succeeding(id string) itemOption {
	return func(it *Item) { it.Succeeds = []record.Ref{{ID: id, Gen: 1}} }
}

// waits maps a logical ID to the one that it waits for.
type waits = map[string]string

// S25, S60, S78
func TestAChangeThatDoesNotRunHoldsBackOnlyWhatNeedsIt(t *testing.T) {
	const unticked = "Unticked" // The user approves every other item.
	old := deleteOf("Old")
	implied := deleteOf("Implied", withMarks(Marks{ImpliedByYes: true}))
	api := updateOf("Api", dependingOn("Key"))
	recreated := withMarks(Marks{Recreates: true})
	for name, c := range map[string]struct {
		items []Item
		want  waits
	}{
		"an unchanged dependency": {[]Item{itemOf("Key", action.Noop), api}, nil},
		"an approved dependency":  {[]Item{updateOf("Key"), api}, nil},
		"a blocked dependency": {[]Item{blockedOf("Key"), api, updateOf("Site", dependingOn("Api")), updateOf("Other")},
			waits{"Api": "Key", "Site": "Api"}},
		"an unticked dependency": {[]Item{updateOf(unticked), updateOf("Api", dependingOn(unticked))}, waits{"Api": unticked}},
		"two blocked dependencies": {[]Item{blockedOf("Key"), blockedOf("Role"), updateOf("Api", dependingOn("Key", "Role"))},
			waits{"Api": "Key"}},
		"an unchanged dependent": {
			[]Item{blockedOf("Key"), itemOf("Api", action.Noop, dependingOn("Key")), updateOf("Site", dependingOn("Api"))}, nil},
		"an unticked dependent": {[]Item{blockedOf("Key"), updateOf(unticked, dependingOn("Key"))}, nil},
		"a group":               {[]Item{blockedOf("Key", inGroup), updateOf("Api", inGroup)}, waits{"Api": "Key"}},
		"a supporting resource": {[]Item{blockedOf("Api"), updateOf("Role", serving("Api"))}, waits{"Role": "Api"}},
		"a version without a row": {[]Item{blockedOf("Api"), createOf("Version", dependingOn("Api"), withMarks(Marks{ShownUnder: "Api"})),
			updateOf("Alias", dependingOn("Version"))}, waits{"Version": "Api", "Alias": "Api"}},

		"a setting of a rollback":     {[]Item{blockedOf("Key", withMarks(Marks{IsSetting: true})), api}, nil},
		"an update that may stay out": {[]Item{blockedOf("Key", withMarks(Marks{MayKeepStream: true})), api}, nil},

		"a delete after an update":           {[]Item{updateOf(unticked), old}, nil},
		"a delete after an unguarded update": {[]Item{updateOf(unticked, needing(ApprovalUnguarded)), old}, waits{"Old": unticked}},
		"a delete after a create":            {[]Item{createOf(unticked), old}, waits{"Old": unticked}},
		"an unticked delete after a create":  {[]Item{blockedOf("New", withStatus("")), deleteOf(unticked)}, nil},
		"a delete for a create that runs":    {[]Item{createOf(unticked), createOf("New", deletingFirst("Old")), old}, nil},
		"a delete for an unticked create":    {[]Item{createOf(unticked, deletingFirst("Old")), old}, waits{"Old": unticked}},
		"a create after an unticked delete": {
			[]Item{createOf("New", deletingFirst(unticked)), deleteOf(unticked)}, waits{"New": unticked}},
		"a delete for a create that waits": {[]Item{blockedOf("Key"), createOf("New", dependingOn("Key"), deletingFirst("Old")), old},
			waits{"New": "Key", "Old": "New"}},

		"a recreated successor": {[]Item{createOf(unticked), createOf("Daily", recreated, succeeding("Old")), old},
			waits{"Daily": unticked, "Old": unticked}},
		"a recreated resource that succeeds none": {[]Item{createOf(unticked), createOf("Daily", recreated)}, nil},
		"the successor of a deploy": {
			[]Item{createOf(unticked), createOf("Daily", succeeding("Old")), old}, waits{"Old": unticked}},

		"an implied delete after an unticked update": {[]Item{updateOf(unticked), implied}, waits{"Implied": unticked}},
		"an implied delete after a blocked update":   {[]Item{blockedOf("Key"), api, implied}, waits{"Api": "Key"}},
		"an implied delete after a declined loss":    {[]Item{updateOf(unticked, needing(ApprovalDataLoss)), implied}, nil},
		"an implied delete after an unticked one":    {[]Item{deleteOf(unticked, withMarks(implied.Marks)), implied}, nil},
		"an implied delete that is blocked": {
			[]Item{updateOf(unticked), blockedOf("Implied", asRemoval, withMarks(implied.Marks))}, nil},
		"an implied delete after an update that would wait anyway": {
			[]Item{blockedOf("Key"), updateOf(unticked, dependingOn("Key")), implied}, nil},
		"an implied delete after an update that would not wait": {
			[]Item{updateOf("Key", needing(ApprovalDataLoss)), updateOf(unticked, dependingOn("Key")), implied}, waits{"Implied": unticked}},
	} {
		p := &Plan{Verb: VerbDeploy, Items: c.items}
		got := waits{}
		for it, by := range p.Waiting(func(it *Item) bool { return it.ID != unticked }) {
			got[it.ID] = by
		}
		if !maps.Equal(got, c.want) {
			t.Errorf("%s: %v wait, want %v", name, got, c.want)
		}
	}
}

func TestADestroyDelaysNoDeleteForAnUnguardedOne(t *testing.T) {
	p := &Plan{Verb: VerbDestroy, Items: []Item{deleteOf("Fleet", needing(ApprovalUnguarded)), deleteOf("Queue")}}
	if held := p.Waiting(func(it *Item) bool { return it.ID != "Fleet" }); len(held) > 0 {
		t.Errorf("%v wait", idsOfItems(slices.Collect(maps.Keys(held))))
	}
}

// S60
func TestWhichItemsBringANewResource(t *testing.T) {
	for name, c := range map[string]struct {
		item Item
		want bool
	}{
		"a create":                        {createOf("Api"), true},
		"a replacement":                   {itemOf("Api", action.Replace), true},
		"an update":                       {updateOf("Api"), false},
		"no change":                       {itemOf("Api", action.Noop), false},
		"a delete":                        {deleteOf("Api"), false},
		"a blocked create":                {blockedOf("Api", withStatus("")), true},
		"a blocked replacement":           {blockedOf("Api", withOrder(CreateFirst)), true},
		"a blocked update":                {blockedOf("Api"), false},
		"a blocked update that has begun": {blockedOf("Api", withStatus(record.Updating)), false},
	} {
		if got := c.item.BringsNew(); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

// S22
func TestAnObjectIsDeletedEarlyOnlyForAChangeThatCanRun(t *testing.T) {
	subnet := func(o Order) Item { return itemOf("Subnet", action.Replace, withOrder(o)) }
	needsRange := createOf("New", deletingFirst("Subnet"))
	for name, c := range map[string]struct {
		items []Item
		want  map[string]string // what is deleted early, and for what
	}{
		"it creates first":               {[]Item{subnet(CreateFirst)}, nil},
		"it deletes first":               {[]Item{subnet(DeleteFirst)}, map[string]string{"Subnet": "Subnet"}},
		"another item needs its range":   {[]Item{subnet(CreateFirst), needsRange}, map[string]string{"Subnet": "New"}},
		"it deletes first for that item": {[]Item{needsRange, subnet(DeleteFirst)}, map[string]string{"Subnet": "New"}},
		"that item is blocked":           {[]Item{subnet(CreateFirst), blockedOf("New", deletingFirst("Subnet"))}, nil},
		"the plan lacks that object":     {[]Item{needsRange}, nil},
	} {
		got := map[string]string{}
		for it, neededBy := range (&Plan{Items: c.items}).EarlyDeletes() {
			got[it.ID] = neededBy.ID
		}
		if !maps.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestAWaitingItemSaysWhyItWaits(t *testing.T) {
	p := &Plan{Verb: VerbDeploy, Items: []Item{
		deleteOf("Table"),
		deleteOf("Route", func(it *Item) { it.Type = "AWS::ApiGatewayV2::Route" }),
		blockedOf("Guarded", asRemoval, func(it *Item) { it.Reason = verdict.Forbidden }),
		blockedOf("Unreadable", asRemoval),
	}}
	recreated := withMarks(Marks{Recreates: true})
	movesAway := func(it *Item) { it.MovesTo = record.Address{Stack: "billing", ID: "X"} }
	looksRenamed := func(it *Item) { it.LooksMoved = []Suggestion{{Move: record.Move{From: record.Address{ID: "Table"}}}} }
	for name, c := range map[string]struct {
		item Item
		by   string
		want words.Code
	}{
		"a part of the data":             {deleteOf("X", serving("Table")), "Table", words.PartStays},
		"a part of other data":           {deleteOf("X", serving("Bucket")), "Table", words.RunDeletesComeLast},
		"a delete after a route":         {deleteOf("X"), "Route", words.RunRouteStays},
		"an update after a route":        {updateOf("X"), "Route", words.RunWaitsFor},
		"another delete":                 {deleteOf("X"), "Table", words.RunDeletesComeLast},
		"a move to another stack":        {deleteOf("X", movesAway), "Table", words.RunWaitsFor},
		"a recreated successor":          {createOf("X", recreated, succeeding("Table")), "Table", words.RollbackAwaitsDelete},
		"a recreated dependent":          {createOf("X", recreated), "Table", words.RunWaitsFor},
		"a successor of guarded data":    {createOf("X", succeeding("Guarded")), "Guarded", words.RunAwaitsGuarded},
		"a dependent of guarded data":    {createOf("X"), "Guarded", words.RunWaitsFor},
		"a successor of unreadable data": {createOf("X", succeeding("Unreadable")), "Unreadable", words.RunAwaitsBlocked},
		"a successor of unapproved data": {createOf("X", succeeding("Table")), "Table", words.RunAwaitsData},
		"a suspected rename":             {createOf("X", looksRenamed), "Table", words.RunAwaitsRename},
		"a create for retained data":     {createOf("X", serving("Table")), "Table", words.RunFollowsData},
		"a supporting update":            {updateOf("X", serving("Table")), "Table", words.RunOnlyServes},
		"a member of its group":          {updateOf("X", inGroup), "Table", words.RunWaitsWith},
		"a dependent in its group":       {updateOf("X", inGroup, dependingOn("Table")), "Table", words.RunWaitsFor},
	} {
		if got := p.WhyWaiting(&c.item, c.by); got.Code != c.want {
			t.Errorf("%s: got %s, want %s", name, got.Code, c.want)
		}
	}
}
