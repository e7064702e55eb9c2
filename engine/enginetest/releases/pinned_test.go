//go:build long

package releases

import (
	"archive/tar"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/workspace"
	"reclaim/engine/enginetest/rig"
	"reclaim/providers/awssim"
	"reclaim/store"
	"reclaim/store/bucket"
)

func TestMain(m *testing.M) { rig.Main(m) }

// pinned is a copy of what a release left, opened by this version.
type pinned struct {
	*testing.T
	release string
	app     *app.App
	cloud   *awssim.Server
	dir     string
	place   store.Place
}

const releases = "../../../testdata/releases/"

// eachPinned runs a test on every release's stores of the stacks shop and jobs.
func eachPinned(t *testing.T, test func(p *pinned)) { eachAsItWasLeft(t, upgraded(test)) }

func eachAsItWasLeft(t *testing.T, test func(p *pinned)) { eachArchive(t, ".", "jobs.plan", test) }

// upgraded upgrades a team store before a test, as its users would do. A local one upgrades itself.
func upgraded(test func(p *pinned)) func(p *pinned) {
	return func(p *pinned) {
		if p.place.Team != nil {
			_, err := store.Upgrade(p.Context(), p.place, true, nil)
			must(p.T, err)
		}
		test(p)
	}
}

// eachArchive runs a test on the stores in one folder of every release, on a clock that starts an hour after the release's last plan.
func eachArchive(t *testing.T, folder, lastPlan string, test func(p *pinned)) {
	t.Parallel()
	archives, err := filepath.Glob(filepath.Join(releases, "*", folder, "*.tar.gz"))
	must(t, err)
	if len(archives) == 0 {
		t.Fatal("found no release")
	}
	for _, archive := range archives {
		release, _, _ := strings.Cut(strings.TrimPrefix(archive, releases), "/")
		kind := strings.TrimSuffix(filepath.Base(archive), ".tar.gz")
		t.Run(release+"/"+kind, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				p := open(t, archive, lastPlan, kind == "team", awssim.Config{})
				p.release = release
				test(p)
			})
		})
	}
}

// open unpacks an archive, and sets the clock to an hour after lastPlan, which is a file in it.
func open(t *testing.T, archive, lastPlan string, team bool, cloud awssim.Config) *pinned {
	p := &pinned{T: t, dir: t.TempDir()}
	must(t, os.CopyFS(p.dir, os.DirFS(filepath.Dir(archive))))
	must(t, unpack(archive, p.dir))
	time.Sleep(time.Until(p.planHead(lastPlan).MadeAt) + time.Hour)

	var err error
	cloud.StateFile = p.path("cloud.json")
	p.cloud, err = awssim.New(cloud)
	must(t, err)
	p.app = rig.NewApp(p.dir, p.cloud)
	p.place = store.Place{Dir: p.app.StorePath}
	if team {
		p.app.StorePath = "file://" + p.path("bucket")
		p.place = store.Place{Dir: p.path("copy"), Team: &store.Team{URL: p.app.StorePath, Bucket: bucket.Folder(p.path("bucket"))}}
		p.app.OpenStore = func(_ string, o workspace.StoreOptions) (workspace.Store, error) {
			return store.Open(p.place.Dir, store.Options{Team: p.place.Team, ReadOnly: o.ReadOnly})
		}
	}
	t.Cleanup(func() { must(t, errors.Join(p.app.Close(), p.cloud.Close())) })
	return p
}

func (p *pinned) path(name string) string { return filepath.Join(p.dir, name) }

// planHead has members of a plan file as the release wrote them.
type planHead struct {
	Fingerprint string
	MadeAt      time.Time
}

func (p *pinned) planHead(file string) planHead {
	text, err := os.ReadFile(p.path(file))
	must(p.T, err)
	var head planHead
	must(p.T, json.Unmarshal(text, &head))
	return head
}

func unpack(archive, dir string) error {
	file, err := os.Open(archive)
	if err != nil {
		return err
	}
	defer file.Close()
	unzipped, err := gzip.NewReader(file)
	if err != nil {
		return err
	}
	entries := tar.NewReader(unzipped)
	for {
		entry, err := entries.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if err := extract(filepath.Join(dir, entry.Name), entry, entries); err != nil {
			return err
		}
	}
}

func extract(path string, entry *tar.Header, content io.Reader) error {
	if entry.Typeflag == tar.TypeDir {
		return os.Mkdir(path, 0o700)
	}
	data, err := io.ReadAll(content)
	if err != nil {
		return err
	}
	return os.WriteFile(path, data, 0o600)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
