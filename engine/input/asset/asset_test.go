package asset

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

type bucket struct{ objects sync.Map }

func (b *bucket) Published(_ context.Context, a Asset) (bool, error) {
	_, ok := b.objects.Load(a.Key)
	return ok, nil
}

func (b *bucket) Upload(_ context.Context, a Asset, content *os.File) error {
	body, err := io.ReadAll(content)
	if _, twice := b.objects.Swap(a.Key, body); twice {
		return errors.New("uploaded twice")
	}
	return err
}

func (b *bucket) Registry(_ context.Context, a Asset) (Registry, error) {
	return Registry{Host: a.Region + ".invalid", User: "AWS", Password: "swordfish"}, nil
}

func (b *bucket) publish(t *testing.T, assets ...Asset) error {
	return Publish(t.Context(), b, assets, func(words.Message) {})
}

func (b *bucket) get(key string) []byte {
	body, _ := b.objects.Load(key)
	out, _ := body.([]byte)
	return out
}

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func write(t *testing.T, dir, name, text string, mode os.FileMode) {
	path := filepath.Join(dir, name)
	must(t, os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(text), mode))
}

func wantCode(t *testing.T, err error, code words.Code) {
	t.Helper()
	if f, _ := errors.AsType[words.Message](err); f.Code != code {
		t.Errorf("want %s, got %v", code, err)
	}
}

func TestAFolderIsZippedTheSameWayEachTimeAndUploadedOnce(t *testing.T) {
	dir, b := t.TempDir(), &bucket{}
	for _, name := range []string{".env", "lib/a.js", ".reclaim/x", ".git/config", "state/hash.key", "state/store.db"} {
		write(t, dir, name, name, 0o600)
	}
	write(t, dir, "run", "", 0o700)
	one, two := Asset{Path: dir, Zip: true, Key: "one"}, Asset{Path: dir, Zip: true, Key: "two"}
	must(t, os.Symlink("lib", filepath.Join(dir, "link")), b.publish(t, one, one), b.publish(t, one, two))
	z, err := zip.NewReader(bytes.NewReader(b.get("one")), int64(len(b.get("one"))))
	must(t, err)
	var got []string
	for _, f := range z.File {
		got = append(got, fmt.Sprintf("%s %o", f.Name, f.Mode()))
	}
	if !slices.Equal(got, []string{".env 644", "lib/a.js 644", "link/a.js 644", "run 755"}) || !bytes.Equal(b.get("one"), b.get("two")) {
		t.Errorf("got %q", got)
	}
}

func TestReclaimsOwnFilesAreLeftOutOfLocalCodeOnly(t *testing.T) {
	dir, b := t.TempDir(), &bucket{}
	write(t, dir, "ci.plan", `{"schema":2,"fingerprint":"ab12","stack":{}}`, 0o644)
	write(t, dir, "run.ndjson", "", 0o600)
	write(t, dir, "cert.json", `{"schema": 1, "fingerprint": "ab12"}`, 0o644)
	write(t, dir, "seed.ndjson", "", 0o644)
	must(t, os.Chmod(filepath.Join(dir, "seed.ndjson"), 0o644)) // whatever the umask is
	sum, err := SumOf(dir)
	must(t, err, b.publish(t, Asset{Path: dir, Zip: true, Key: "local", Sum: sum}, Asset{Path: dir, Zip: true, Key: "cdk"}))
	if sum.LeftOut != "ci.plan, run.ndjson" {
		t.Errorf("left out %q", sum.LeftOut)
	}
	for key, want := range map[string]int{"local": 2, "cdk": 4} {
		z, err := zip.NewReader(bytes.NewReader(b.get(key)), int64(len(b.get(key))))
		if must(t, err); len(z.File) != want {
			t.Errorf("%s has %d files, want %d", key, len(z.File), want)
		}
	}
}

// S51
func TestNothingIsUploadedIfAnAssetCannotBeMade(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	t.Setenv("CDK_DOCKER", "")
	loop, broken, b := t.TempDir(), t.TempDir(), &bucket{}
	must(t, os.Symlink(".", filepath.Join(loop, "self")), os.Symlink("gone", filepath.Join(broken, "link")))
	good := Asset{Path: t.TempDir(), Zip: true, Key: "good"}
	wantCode(t, b.publish(t, good, Asset{Path: loop, Zip: true}), words.CodeUnreadable)
	wantCode(t, b.publish(t, good, Asset{Path: broken, Zip: true, Sum: Sum{Hash: "local"}}), words.CodeUnreadable)
	wantCode(t, b.publishImages(t, Asset{Path: loop, Image: &Image{}}), words.AssetNoDocker)
	good.Sum, _ = SumOf(good.Path)
	write(t, good.Path, "new.js", "", 0o644)
	wantCode(t, b.publish(t, good), words.AssetChanged)
	if b.get("good") != nil {
		t.Error("an asset was uploaded")
	}
}

func TestADanglingLinkIsLeftOutOfACDKAsset(t *testing.T) {
	dir, b := t.TempDir(), &bucket{}
	write(t, dir, "index.js", "", 0o644)
	before := Asset{Path: dir, Zip: true, Key: "before"}
	after := Asset{Path: dir, Zip: true, Key: "after", Planned: before.currentHash()}
	must(t, b.publish(t, before), os.Symlink("gone", filepath.Join(dir, "link")), b.publish(t, after))
	if !bytes.Equal(b.get("before"), b.get("after")) {
		t.Error("the link has changed the archive")
	}
}

func TestOnlyTheBootstrapsOwnStoresSuggestABootstrap(t *testing.T) {
	const role = "arn:aws:iam::123456789012:role/"
	for a, want := range map[Asset]words.Code{
		{Store: "cdk-shop-staging-123456789012-eu-west-1"}:                words.AssetNoStagingStack,
		{Store: "shop/web", Role: role + "cdk-shop-image-role-eu-west-1"}: words.AssetNoStagingStack,
		{Store: "cdk-staging-assets-123456789012-eu-west-1"}:              words.AssetBootstrap,
		{Store: "images", Role: role + "cdk-a-image-publishing-role-1-r"}: words.AssetBootstrap,
	} {
		wantCode(t, a.NoStoreError(resource.Scope{}), want)
	}
}

// publishImages publishes each image as that of a separate stack.
func (b *bucket) publishImages(t *testing.T, images ...Asset) error {
	var stacks []StackImages
	for _, image := range images {
		stacks = append(stacks, StackImages{Publisher: b, Images: []Asset{image}})
	}
	watch := func(_ words.Message, run func(io.Writer) error) error { return run(io.Discard) }
	return PublishImages(t.Context(), stacks, ImageProgress{Watch: watch, Report: func(words.Message) {}})
}

func TestAnImageIsBuiltOnceAndPushedToEachRegion(t *testing.T) {
	dir, b := t.TempDir(), &bucket{}
	write(t, dir, "docker", "#!/bin/sh\nread in\necho \"$*<$in\" >>calls\necho no space\n[ \"$1\" != \"$FAIL\" ]\n", 0o755)
	t.Setenv("PATH", dir)
	t.Setenv("CDK_DOCKER", "")
	arm := &Image{Platform: "linux/arm64", DockerBuildArgs: map[string]string{"A": "$(id)"}}
	west := Asset{Path: dir, Region: "west", Store: "repo", Key: "arm", Image: arm}
	east := Asset{Path: dir, Region: "east", Store: "repo", Key: "arm", Image: arm}
	otherOptions := Asset{Path: dir, Region: "west", Store: "repo", Key: "x86", Image: &Image{}}
	must(t, b.publishImages(t, west, west, otherOptions, east))
	const want = `login --username AWS --password-stdin west.invalid<swordfish
build --tag=west.invalid/repo:arm --platform=linux/arm64 --build-arg=A=$(id) .<
build --tag=west.invalid/repo:x86 .<
tag west.invalid/repo:arm east.invalid/repo:arm<
push west.invalid/repo:arm<
push west.invalid/repo:x86<
login --username AWS --password-stdin east.invalid<swordfish
push east.invalid/repo:arm<
`
	if got, _ := os.ReadFile(filepath.Join(dir, "calls")); string(got) != want {
		t.Errorf("got %s", got)
	}
	for _, step := range []string{"login", "build", "tag", "push"} {
		t.Setenv("FAIL", step)
		if err := b.publishImages(t, west, east); err == nil || !strings.Contains(err.Error(), "no space") {
			t.Errorf("%s failed: %v", step, err)
		}
	}
}

func TestCopiesOfAStoreAreLeftOutOfEveryArchive(t *testing.T) {
	dir := t.TempDir()
	database := strings.Repeat("\x00", boltMagicOffset) + boltMagic
	for name, text := range map[string]string{
		"a.backup": database + "decisions epochs evidence executions tombstones", "a.backup.key": "",
		"a.json": `{"reclaimExport": 11, "store": "1"}`, "a.json.key": "",
		"own.db": database + "orders", "own.db.key": "", "tls.key": "",
	} {
		write(t, dir, name, text, 0o600)
	}
	var packed bytes.Buffer
	_, err := Asset{Path: dir, Zip: true}.write(t.Context(), &packed)
	must(t, err)
	archive, err := zip.NewReader(bytes.NewReader(packed.Bytes()), int64(packed.Len()))
	must(t, err)
	var names []string
	for _, f := range archive.File {
		names = append(names, f.Name)
	}
	if want := []string{"own.db", "own.db.key", "tls.key"}; !slices.Equal(names, want) {
		t.Errorf("a CDK asset has %q", names)
	}

	packed.Reset()
	others := zip.NewWriter(&packed)
	must(t, others.AddFS(os.DirFS(dir)), others.Close())
	archive, err = zip.NewReader(bytes.NewReader(packed.Bytes()), int64(packed.Len()))
	must(t, err)
	if own := OwnFilesIn(archive); !slices.Equal(own, []string{"a.backup", "a.backup.key", "a.json", "a.json.key"}) {
		t.Errorf("another tool's archive has %q", own)
	}
}
