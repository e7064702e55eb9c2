//go:build crash

package crashtest

import (
	"os"
	"slices"
	"strings"
	"testing"

	"reclaim/providers/awssim"
)

// shopRelease is a release of testdata/shop, with what it needs beside --yes.
type shopRelease struct {
	flags []string
	// These are what the cloud has afterwards.
	topics int
	queue  string
}

var shopReleases = map[string]shopRelease{
	"dropped-reference": {[]string{"--allow-delete", "Events"}, 0, "shop-jobs"},
	"renamed-table":     {[]string{"--move", "Orders=Purchases"}, 1, "shop-jobs"},
	"replaced-queue":    {[]string{"--allow-replace", "Jobs", "--allow-data-loss", "Jobs"}, 1, "shop-work"},
}

// S60, S62
func TestAnAppIsKilledAtEveryPoint(t *testing.T) {
	t.Parallel()
	for name, release := range shopReleases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newSimWorld(t)
			must(t, os.CopyFS(w.path("stack/releases"), os.DirFS("../../../testdata/shop/out")))
			deploy := []string{"deploy", "cdk.out", "--yes", "--scope", w.cloud.scope(), "--parallel", "1"}
			w.checkOut("first")
			w.exits(0, deploy...)
			table := w.sim.State().Tables[0].Birth
			w.checkOut(name)
			deploy = append(deploy, release.flags...)
			w.killAtPoints("", deploy, func(point string) {
				t.Log("killed at", point)
				w.wantUsedObjectsInPlace()
				w.wantEveryImportAnswered()
				w.exits(0, append(deploy, "--resume")...)
				w.exits(0, "plan", "cdk.out", "--detailed-exitcode")
				w.wantUsedObjectsInPlace()
				w.wantShop(release, table)
			})
		})
	}
}

// checkOut puts the assembly of a release where the app writes it.
func (w *simWorld) checkOut(release string) {
	w.t.Helper()
	w.copy(w.path("stack/releases/"+release), w.path("stack/cdk.out"))
}

func (w *simWorld) living(typ string) []*awssim.Resource {
	return slices.DeleteFunc(w.sim.State().Resources, func(r *awssim.Resource) bool { return r.Type != typ || !r.GoneAt.IsZero() })
}

// wantUsedObjectsInPlace checks that each parameter of the shop, which are its users, ends with the name of an object that exists.
func (w *simWorld) wantUsedObjectsInPlace() {
	w.t.Helper()
	names := []string{"none"}
	for _, table := range w.sim.State().Tables {
		names = append(names, table.Name)
	}
	for _, r := range slices.Concat(w.living("AWS::SQS::Queue"), w.living("AWS::SNS::Topic")) {
		names = append(names, r.ID[strings.LastIndexAny(r.ID, ":/")+1:])
	}
	users := slices.DeleteFunc(w.living("AWS::SSM::Parameter"), func(r *awssim.Resource) bool { return !strings.HasPrefix(r.ID, "reclaim-") })
	if len(users) != 5 {
		w.t.Fatalf("the shop has %d parameters, want 5", len(users))
	}
	for _, user := range users {
		used, _ := user.Model["Value"].(string)
		if !slices.ContainsFunc(names, func(name string) bool { return strings.HasSuffix(used, name) }) {
			w.t.Fatalf("%s uses %s, and the cloud has only %v", user.ID, used, names)
		}
	}
}

// wantEveryImportAnswered checks that each importer can be planned by itself, as it was before the release or as it is in it.
func (w *simWorld) wantEveryImportAnswered() {
	w.t.Helper()
	for _, importer := range []string{"Api", "Worker"} {
		before := w.reclaim(nil, "plan", "releases/first", importer, "--exclusively")
		if before.Exit == 0 {
			continue
		}
		if after := w.reclaim(nil, "plan", "cdk.out", importer, "--exclusively"); after.Exit != 0 {
			w.t.Fatalf("%s has no plan:\n%s\n%s", importer, before.text, after.text)
		}
	}
}

// wantShop checks that the table is still the first one, and that nothing is left over.
func (w *simWorld) wantShop(release shopRelease, table awssim.Birth) {
	w.t.Helper()
	if tables := w.sim.State().Tables; len(tables) != 1 || !tables[0].CreatedAt.Equal(table.CreatedAt) {
		w.t.Fatalf("the cloud has the tables %+v", tables)
	}
	if queues := w.living("AWS::SQS::Queue"); len(queues) != 1 || !strings.HasSuffix(queues[0].ID, release.queue) {
		w.t.Fatalf("the cloud has the queues %+v, want only %s", queues, release.queue)
	}
	if topics := w.living("AWS::SNS::Topic"); len(topics) != release.topics {
		w.t.Fatalf("the cloud has %d topics, want %d", len(topics), release.topics)
	}
	w.wantStrangersUntouched()
}
