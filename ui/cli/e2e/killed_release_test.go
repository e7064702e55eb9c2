package e2e

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/store"
	"reclaim/store/bucket"
)

// commitRelease commits an app whose stacks data, api and web deploy in turn. Each release edits all three.
func (w *world) commitRelease(n int) (commit string) {
	w.t.Helper()
	parameter := func(id, description string) string {
		return fmt.Sprintf("  %s: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: %[1]s-%d, Description: %s}}\n", id, n, description)
	}
	export := func(name string) string { return "Outputs: {Link: {Value: link, Export: {Name: " + name + "}}}\n" }
	w.file("data.yaml", "Resources:\n"+parameter("Schema", "first")+export("data"))
	w.file("api.yaml", "Resources:\n"+numbered(1, roleWith(fmt.Sprint("release-", n)))+
		strings.Replace(parameter("Route", "!ImportValue data"), "{", "{DependsOn: Role0, ", 1)+export("api"))
	w.file("web.yaml", "Resources:\n"+parameter("Banner", "!ImportValue api"))
	w.shell("git init -q && git add *.yaml && git -c user.name=dev -c user.email=dev@example.com commit --allow-empty -qm edit")
	return w.shell("git rev-parse HEAD")[:8]
}

func (w *world) shell(line string) string {
	w.t.Helper()
	p := w.startAs("sh", "-c", line)
	if p.wait() != 0 {
		w.t.Fatalf("%s: %s", line, p.stderr.String())
	}
	return p.stdout.String()
}

// moveLocksToRunner rewrites a team store's locks as if their process had run on the machine runner-7.
func (w *world) moveLocksToRunner(shared string) {
	w.t.Helper()
	team := &store.Team{URL: "file://" + shared, Bucket: bucket.Folder(shared)}
	s, err := store.Open(w.t.TempDir(), store.Options{Team: team})
	must(w.t, err)
	defer s.Close()
	var stacks []struct {
		Lock *record.Lock `json:"hold"`
	}
	w.exits(0, "status", "--json").decode(w.t, &stacks)
	for _, stack := range stacks {
		if lock := stack.Lock; lock != nil {
			lock.Owner.Host = "runner-7"
			_, err = s.Take(w.t.Context(), lock.RunID, *lock)
			must(w.t, err)
		}
	}
}

func TestStoryAKilledReleaseIsContinuedOrRolledBack(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		elsewhere   bool // a team store, read from another machine's clone
		otherCommit bool
		key         string
		wantRelease int
	}{
		"continued":                        {key: "P", wantRelease: 2},
		"rolled back":                      {key: "Z", wantRelease: 1},
		"planned from another commit":      {otherCommit: true, key: "F", wantRelease: 3},
		"finished from another commit":     {otherCommit: true, key: "P", wantRelease: 2},
		"continued elsewhere":              {elsewhere: true, key: "P", wantRelease: 2},
		"rolled back elsewhere, and later": {elsewhere: true, otherCommit: true, key: "Z", wantRelease: 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newSlowWorld(t)
			shared := t.TempDir()
			const stacks = "stacks: {data: {template: data.yaml}, api: {template: api.yaml}, web: {template: web.yaml}}\n"
			w.file("reclaim.yaml", stacks)
			if c.elsewhere {
				w.file("reclaim.yaml", stacks+"store: {url: 'file://"+shared+"'}\n")
				w.exits(0, "store", "init", "--yes")
			}
			deploy := []string{"deploy", "reclaim.yaml", "--yes", "--scope", scope}
			first := w.commitRelease(1)
			w.exits(0, deploy...)
			second := w.commitRelease(2)
			if c.elsewhere { // A pipeline deploys a saved plan.
				w.exits(0, "plan", "reclaim.yaml", "--out", "release.plan")
				deploy = []string{"deploy", "--plan", "release.plan", "--yes", "--scope", scope}
			}
			respond := w.stall("UpdateRole")
			killed := w.start(deploy...)
			w.until("the role's update has arrived", func() bool { return w.sent("UpdateRole") == 1 })
			killed.kill()
			respond()

			state, offer := "deploy died", "P continue…"
			if c.elsewhere {
				w.moveLocksToRunner(shared)
				clone := t.TempDir()
				w.shell("git clone -q . '" + clone + "' && rm *.yaml")
				w = &world{t: t, dir: clone, cloud: w.cloud, env: append(w.env, "HOME="+clone)}
				state = "it may still be running"
			}
			var commits []string
			if c.otherCommit {
				commits = []string{w.commitRelease(3), second}
				offer = "plans the rest of " + second + " from the store"
			}

			s := w.terminal(80, 24)
			s.command("reclaim")
			s.shows(">! reclaim.yaml", second+" not started")
			if !c.elsewhere {
				s.shows(second + " is not done")
			}
			s.key("Enter", state, offer, first+" → "+second, "1 edit done, 1 may be done, 1 edit and 1 stack not done",
				"? ~  api   Role0", "· ~  api   Route", "web   the whole stack", "✓ ~  data  Schema")
			s.confirmsAfter(c.key)
			if c.elsewhere {
				s.shows("type runner-7")
				s.command("runner-7")
			}
			s.shows("ticked", "planned just now")
			if c.key == "F" {
				s.shows(commits...)
			}
			s.confirms()
			s.shows("took ")
			s.key("Escape", "─ Stacks", ">  reclaim.yaml")

			w.commitRelease(c.wantRelease)
			w.exits(0, "plan", "reclaim.yaml", "--detailed-exitcode")
		})
	}
}

func TestStoryAKilledCDKReleaseIsContinuedFromAFreshClone(t *testing.T) {
	t.Parallel()
	w := newSlowWorld(t)
	w.file("reclaim.yaml", "store: {url: 'file://"+t.TempDir()+"'}\n")
	w.file("cdk.json", `{"app": "cp manifest.json data.yaml api.yaml $CDK_OUTDIR"}`)
	w.file("manifest.json", `{"artifacts": {
		"data": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "data.yaml"}},
		"api": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "api.yaml"}, "dependencies": ["data"]}}}`)
	w.file(".gitignore", "cdk.out\n")
	w.shell("git init -q && git remote add origin https://example.com/acme/shop.git && git add *.json .gitignore")
	w.exits(0, "store", "init", "--yes")
	w.commitRelease(1)
	w.exits(0, "deploy", "--yes", "--scope", scope)
	commit := w.commitRelease(2)
	w.exits(0, "plan", "--context", "stage=prod", "--out", "release.plan")
	respond := w.stall("UpdateRole")
	killed := w.start("deploy", "--plan", "release.plan", "--yes", "--scope", scope)
	w.until("the role's update has arrived", func() bool { return w.sent("UpdateRole") == 1 })
	killed.kill()
	respond()

	clone := func() *world {
		dir := t.TempDir()
		w.shell("git clone -q . '" + dir + "'")
		return &world{t: t, dir: dir, cloud: w.cloud, env: w.env}
	}
	otherProject := clone()
	otherProject.shell("git remote set-url origin https://example.com/acme/blog.git")
	s := otherProject.terminal(80, 24)
	s.command("reclaim")
	s.shows("   cdk.json", ">! api", "1 needs you")
	s.key("Enter", "plans the rest of "+commit+" from the store")
	s.key("F", "run this in a checkout of "+commit)

	s = clone().terminal(80, 24)
	w.commitRelease(3) // The first checkout still exists, and must not be planned.
	s.command("reclaim")
	s.shows(">! cdk.json", "deploy of "+commit)
	s.key("Enter", "P continue…")
	s.confirmsAfter("P")
	s.shows("Route-1 → Route-2")
}
