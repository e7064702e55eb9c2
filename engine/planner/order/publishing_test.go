package order

import (
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
)

// published has a function with an alias, and an API with a stage.
var published = []string{
	declare("Api", "Function", ""),
	declare("Version", "Version", "Of: !Ref Api"),
	declare("Live", "Plain", "Of: !Ref Api, Uses: !Ref Version"),
	declare("Rest", "Plain", ""),
	declare("Get", "Route", "Of: !Ref Rest, Uses: !Ref Api"),
	declare("Health", "Route", "Of: !Ref Rest"),
	declare("Deployment", "Deployment", "Of: !Ref Rest"),
	declare("Stage", "Service", "Uses: !Ref Deployment"),
	declare("Alarm", "Service", "Uses: !Ref Get"),
	declare("Invoke", "Permission", "Of: !Ref Api, Caller: !Sub 'arn:${Rest}/get'"),
	declare("ViaStage", "Permission", "Of: !Ref Api, Caller: !Sub 'arn:${Rest}/${Stage}'"),
	declare("Foreign", "Permission", "Of: !Ref Api, Caller: 'arn:other/get'"),
}

// S24
func TestARollbackMovesAnAliasBeforeItsFunction(t *testing.T) {
	code, alias := edit("Api"), edit("Live")
	mayBeReplaced := with("Api", func(it *plan.Item) { it.MaybeReplace = []value.Path{"Shape"} })
	lacksArchive := with("Api", func(it *plan.Item) { it.Marks.LacksAsset = true })
	lacksTemplate := func(d *pass.Draft) {
		d.Request.Stored.LostOverlayOf = func(string) *record.Run { return &record.Run{} }
	}
	for name, c := range map[string]struct {
		changes changes
		want    string
	}{
		"the version exists":         {changes{code, alias, edit("Alarm")}, "Api:Live"},
		"the archive has expired":    {changes{code, alias, block("Api"), lacksArchive}, "Api:Live"},
		"the version is published":   {changes{code, alias, create("Version")}, ""},
		"the version is blocked":     {changes{code, alias, block("Version")}, ""},
		"the version is removed":     {changes{code, alias, remove("Version")}, ""},
		"the alias stays":            {changes{code}, ""},
		"the alias is new":           {changes{code, create("Live")}, ""},
		"the alias needs approval":   {changes{code, alias, need("Live", plan.ApprovalOverwrite)}, ""},
		"the code needs approval":    {changes{code, alias, need("Api", plan.ApprovalOverwrite)}, ""},
		"the function is new":        {changes{create("Api"), alias}, ""},
		"it may be replaced":         {changes{code, alias, mayBeReplaced}, ""},
		"an old function returns":    {changes{code, alias, with("Api", func(it *plan.Item) { it.Restores = 1 })}, ""},
		"its template is gone":       {changes{code, alias, lacksTemplate}, ""},
		"a stage and its API's edit": {changes{edit("Rest"), edit("Stage")}, ""},
	} {
		d := draftOf(t, published, append(changes{inRollback}, c.changes...))
		PutAliasesFirst(d)
		if got := edges(d, after); got != c.want {
			t.Errorf("%s: got the order %q, want %q", name, got, c.want)
		}
		if goesFirst := len(d.Planned("Version").Marks.Precedes) > 0; goesFirst != (c.want != "") {
			t.Errorf("%s: the version precedes its function: %v", name, goesFirst)
		}
	}
}

// S61, S91
func TestRoutesGoLiveAfterTheirNewPermissions(t *testing.T) {
	permits, deploys := create("Invoke"), create("Deployment")
	lacksApproval := need("ViaStage", plan.ApprovalReplace)
	needsApproval := need("Invoke", plan.ApprovalReplace)
	for name, c := range map[string]struct {
		changes        changes
		order, grouped string
	}{
		"a deployment":                {changes{permits, deploys}, "Deployment:Invoke", ""},
		"only the function's route":   {changes{permits, edit("Get"), edit("Health")}, "Get:Invoke", ""},
		"a route that sends nothing":  {changes{permits, act("Get", action.Update)}, "", ""},
		"a blocked route":             {changes{permits, edit("Get"), block("Get")}, "", ""},
		"a removed deployment":        {changes{permits, remove("Deployment"), edit("Deployment")}, "", ""},
		"a permission that exists":    {changes{edit("Invoke"), deploys}, "", ""},
		"another API's permission":    {changes{create("Foreign"), deploys}, "", ""},
		"a deployment needs no group": {changes{permits, needsApproval, deploys}, "Deployment:Invoke", ""},
		"an edited route needs one":   {changes{permits, needsApproval, edit("Get")}, "Get:Invoke", "Get Invoke"},
		"it names the stage":          {changes{create("ViaStage"), lacksApproval, deploys}, "ViaStage:Stage", "Deployment ViaStage"},

		"back to a new deployment": {changes{inRollback, permits, deploys, edit("Stage")}, "Deployment:Invoke", ""},
		"back to a kept one":       {changes{inRollback, permits, edit("Stage"), edit("Alarm")}, "Stage:Invoke", ""},
		"back with the same stage": {changes{inRollback, permits}, "", ""},
		"back without that one":    {changes{inRollback, permits, remove("Deployment"), edit("Stage")}, "", ""},
	} {
		d := draftOf(t, published, c.changes)
		AwaitPermissions(d)
		if got := edges(d, after); got != c.order {
			t.Errorf("%s: got the order %q, want %q", name, got, c.order)
		}
		if got := drafts.IDsWhere(d, isGrouped); got != c.grouped {
			t.Errorf("%s: grouped %q, want %q", name, got, c.grouped)
		}
	}
}

// S61
func TestAVersionIsShownOnItsOwnIfItPublishesDrift(t *testing.T) {
	keepsDrift := with("Api", func(it *plan.Item) {
		it.Managed = []resource.Managed{{Path: resource.AnyDrift, By: "--keep-drift"}}
		it.Fields = append(it.Fields, diff.Field{Path: "Size", Outside: true})
	})
	release := changes{edit("Api"), create("Version"), editFrom("Live", "Uses", "old")}
	for name, c := range map[string]struct {
		changes changes
		under   string
	}{
		"it has only the edit": {release, "Api"},
		"it has kept drift":    {append(changes{keepsDrift}, release...), ""},
	} {
		d := draftOf(t, published, c.changes)
		GroupWithUsers(d)
		if got := drafts.IDsWhere(d, isGrouped); got != "Api Version Live" {
			t.Errorf("%s: grouped %q", name, got)
		}
		if got := d.Planned("Version").Marks.ShownUnder; got != c.under {
			t.Errorf("%s: the version is shown under %q, want %q", name, got, c.under)
		}
	}
}
