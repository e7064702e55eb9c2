package e2e

import (
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/store/s3test"
)

const teamTemplate = `Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]
`

// teammate is another machine with the same cloud and a checkout that names the store.
func (w *world) teammate(server, prefix string) *world {
	m := &world{t: w.t, dir: w.t.TempDir(), cloud: w.cloud}
	m.env = append(slices.Clone(w.env), "HOME="+m.dir, "RECLAIM_JOB_URL=https://ci.example.com/jobs/7",
		"AWS_ACCESS_KEY_ID="+s3test.AccessKey, "AWS_SECRET_ACCESS_KEY="+s3test.SecretKey)
	m.file("reclaim.yaml", "store: {url: 's3://team/"+prefix+"', endpoint: '"+server+"'}\n")
	m.file("app.yaml", teamTemplate)
	return m
}

func TestTeamStoreOnMinIO(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	server := s3test.MinIO(t)
	deploy := []string{"deploy", "app.yaml", "--yes", "--scope", scope}
	// begin returns when AWS has created the role and has not answered yet.
	begin := func(w, runner *world) (*process, func()) {
		runner.exits(0, "store", "init", "--yes")
		answer := w.stall("CreateRole")
		p := runner.start(deploy...)
		w.until("the create", func() bool { return w.sent("CreateRole") == 1 })
		return p, answer
	}

	t.Run("another machine follows a run", func(t *testing.T) {
		w := newSlowWorld(t)
		laptop := w.teammate(server, "follow")
		p, answer := begin(w, w.teammate(server, "follow"))
		wants(t, "status", laptop.exits(0, "status").stdout, "s3://team/follow", "https://ci.example.com/jobs/7", "last wrote")
		follower := laptop.start("status", "app", "--follow")
		w.until("the follower", func() bool { return follower.stdout.String() != "" })
		answer()
		if p.wait() != 0 || follower.wait() != 0 {
			t.Fatal(p.stderr.String(), follower.stderr.String())
		}
		wants(t, "the follower", follower.stdout.String(), "Role", "exit 0")
		laptop.file("app.yaml", teamTemplate+"      Description: changed in another checkout\n")
		wants(t, "the next step", laptop.exits(0, "status", "--json").stdout, `"template":"`+laptop.path("app.yaml"))
		laptop.exits(0, deploy...)

		otherProject := w.teammate(server, "follow")
		otherProject.file("app.yaml", strings.Replace(teamTemplate, "  Role:", "  Unrelated:", 1))
		if otherProject.exits(4, deploy...); w.sent("CreateRole") != 1 {
			t.Error("another project's app.yaml was deployed into the stack")
		}
	})

	t.Run("the job's log outlives the runner", func(t *testing.T) { // S36
		w, proxy := newSlowWorld(t), s3test.NewProxy(t, server)
		runner, laptop := w.teammate(proxy.URL, "log"), w.teammate(server, "log")
		p, answer := begin(w, runner)
		proxy.Break(func(r *s3test.Request) { r.Refuse(http.StatusBadRequest, "ExpiredToken") })
		answer()
		if code := p.wait(); code != 6 || !strings.Contains(p.stdout.String()+p.stderr.String(), "credentials") {
			t.Fatalf("exit %d\n%s%s", code, p.stdout.String(), p.stderr.String())
		}
		wants(t, "a reader", runner.exits(0, "status", "--json").stdout, `"asOf"`, `"problem"`)
		must(t, os.RemoveAll(runner.dir))
		wants(t, "next", laptop.exits(0, "state", "evidence", "--from", laptop.file("job.log", p.stderr.String())).stdout, "--take-lock")
		wants(t, "recover", laptop.exits(3, "recover", "app", "--json").stdout, "job log", `"ours"`)
	})
}
