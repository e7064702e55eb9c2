package engine

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"testing"
)

// storedCodes are the values in users' stores, plans, event files and scripts. Add to them, but never change one.
var storedCodes = map[string]string{
	"model/action/action.go Kind": `Create=create; Update=update; Replace=replace; Delete=delete; Reclaim=reclaim; Adopt=adopt; Wait=wait;
		Retain=retain; Noop=noop; Blocked=blocked; Retry=retry; Continue=continue; Abandon=abandon; Forget=forget; Recheck=look;
		EnterID=enter-id; Later=later`,
	"model/verdict/verdict.go Kind": `Unknown=unknown; Adopting=adopting; Changed=changed; Ours=ours; Ambiguous=ambiguous;
		OtherAttempt=ours, other attempt; HalfMade=half made; Presumed=presumed ours; Unproven=unproven; NotCreated=not created;
		Unreadable=exists but unreadable; NotVisible=not visible yet; Gone=gone since; Replayable=replayable; Uncertain=uncertain;
		Foreign=foreign; Deleting=deletion pending; Sent=going; Rejected=rejected; Exists=exists; Acknowledged=acknowledged;
		Denied=access denied; InvalidRead=invalid read; ReadFailed=read failed;
		DependencyBlocked=dependency blocked; DependencyAbsent=dependency absent; ClaimedTwice=claimed twice;
		NotRolledBack=not rolled back; StillUsed=still used; Unsupported=unsupported; DriftNone=as recorded; DriftDiffers=differs;
		DriftOutside=set outside; DriftGone=gone; DriftAnother=another object; DriftUnfinished=unfinished; OrphanFound=found;
		OrphanSeveral=several; OrphanClaimed=claimed; OrphanAnother=another; OrphanAbsent=absent`,
	"model/record/record.go Status": `Creating=creating; Adopting=adopting; Acknowledged=acknowledged; Created=created; Updating=updating;
		Deleting=deleting; Retired=retired`,
	"model/event/event.go Result": `Done=done; Unchanged=unchanged; Failed=failed; Uncertain=uncertain; Blocked=blocked; Stale=stale;
		Skipped=skipped; Kept=kept`,
	"plan/approval.go Grant": `GrantChange=change; GrantReplace=replace; GrantDeleteFirst=delete-first; GrantDelete=delete;
		GrantDataLoss=data-loss; GrantAdopt=adopt; GrantReclaim=reclaim; GrantPresumed=presumed; GrantOverwrite=overwrite`,
	"diff/field.go Verdict": `Match=match; Differs=differs; Unknown=unknown; Unverified=unverified; Changed=changed; Removed=removed;
		Blocked=blocked; Invalid=invalid`,
}

func TestStoredCodesKeepTheirValues(t *testing.T) {
	for place, codes := range storedCodes {
		file, typ, _ := strings.Cut(place, " ")
		want := strings.Split(strings.Join(strings.Fields(codes), " "), "; ")
		if got := constantsOf(t, file, typ); !slices.Equal(got, want) {
			t.Errorf("%s:\n got %q\nwant %q", place, got, want)
		}
	}
}

// constantsOf reads the source, so that a new constant cannot go unlisted.
func constantsOf(t *testing.T, file, typ string) (found []string) {
	tree, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	for n := range ast.Preorder(tree) {
		if c, ok := n.(*ast.ValueSpec); ok && len(c.Values) == 1 {
			if id, ok := c.Type.(*ast.Ident); ok && id.Name == typ {
				found = append(found, c.Names[0].Name+"="+strings.Trim(c.Values[0].(*ast.BasicLit).Value, `"`))
			}
		}
	}
	return found
}
