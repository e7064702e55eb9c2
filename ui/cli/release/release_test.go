//go:build release

// Package release_test tries what `make dist` built. It needs root on a Debian system, with rpm and ruby.
package release_test

import (
	"debug/elf"
	"debug/macho"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

const repository = "../../.."

var (
	version = os.Getenv("VERSION")
	dist, _ = filepath.Abs(repository + "/bin/dist")
)

func artifact(system, arch, format string) string {
	return fmt.Sprintf("%s/reclaim_%s_%s_%s.%s", dist, strings.TrimPrefix(version, "v"), system, arch, format)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func run(t *testing.T, dir string, command ...string) string {
	t.Helper()
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %v\n%s", command, err, out)
	}
	return string(out)
}

func wantAll(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%q is missing from:\n%s", part, text)
		}
	}
}

// try runs the demo and a deploy in dir. The last word of start is the program.
func try(t *testing.T, dir string, start ...string) {
	t.Helper()
	reclaim := func(args ...string) string { return run(t, dir, append(start, args...)...) }
	wantAll(t, reclaim("version"), version)
	wantAll(t, reclaim("demo"), "recover", "uncertain")
	template := "Resources:\n  Jobs: {Type: AWS::SQS::Queue}\nOutputs:\n  Arn: {Value: !GetAtt Jobs.Arn}\n"
	must(t, os.WriteFile(filepath.Join(dir, "jobs.yaml"), []byte(template), 0o644))
	reclaim("sim", "--", start[len(start)-1], "deploy", "jobs.yaml", "--yes", "--scope", "123456789012/eu-west-1")
	wantAll(t, reclaim("output", "jobs", "Arn"), "arn:aws:sqs:")
}

func TestTheDebInstalls(t *testing.T) {
	if _, err := os.Stat("/usr/bin/reclaim"); err == nil {
		t.Fatal("reclaim is installed here, and this test would remove it")
	}
	run(t, dist, "dpkg", "--install", artifact("linux", runtime.GOARCH, "deb"))
	t.Cleanup(func() { run(t, dist, "dpkg", "--purge", "reclaim") })
	try(t, t.TempDir(), "/usr/bin/reclaim")
}

func TestTheArchiveRunsInAnEmptyRoot(t *testing.T) {
	root := t.TempDir()
	run(t, root, "tar", "xf", artifact("linux", runtime.GOARCH, "tar.gz"), "reclaim")
	try(t, root, "chroot", root, "/reclaim")
}

func TestPackagesAreComplete(t *testing.T) {
	for _, arch := range []string{"amd64", "arm64"} {
		for _, list := range [][]string{{"dpkg", "--contents", artifact("linux", arch, "deb")}, {"rpm", "-qlp", artifact("linux", arch, "rpm")}} {
			wantAll(t, run(t, dist, list...), "/usr/bin/reclaim", "man1/reclaim-deploy.1.gz",
				"completions/reclaim", "_reclaim", "reclaim.fish", "copyright")
		}
	}
}

// unpack checks an archive's files and returns its program.
func unpack(t *testing.T, system, arch string) string {
	dir := t.TempDir()
	wantAll(t, run(t, dir, "tar", "xvf", artifact(system, arch, "tar.gz")), "LICENSE", "man/reclaim.1.gz", "completions/reclaim.zsh")
	return filepath.Join(dir, "reclaim")
}

func TestBinariesAreStaticAndStripped(t *testing.T) {
	for arch, machine := range map[string]elf.Machine{"amd64": elf.EM_X86_64, "arm64": elf.EM_AARCH64} {
		f, err := elf.Open(unpack(t, "linux", arch))
		must(t, err)
		defer f.Close()
		if _, err := f.Symbols(); f.Machine != machine || f.Section(".interp") != nil || !errors.Is(err, elf.ErrNoSymbols) {
			t.Errorf("linux/%s: machine %s, loader %v, symbols: %v", arch, f.Machine, f.Section(".interp"), err)
		}
	}
	for arch, cpu := range map[string]macho.Cpu{"amd64": macho.CpuAmd64, "arm64": macho.CpuArm64} {
		f, err := macho.Open(unpack(t, "darwin", arch))
		must(t, err)
		defer f.Close()
		if f.Cpu != cpu || f.Segment("__DWARF") != nil { // macOS has no static programs
			t.Errorf("darwin/%s: CPU %s, debug data %v", arch, f.Cpu, f.Segment("__DWARF"))
		}
	}
}

func TestChecksumsAndFormulaMatchTheArchives(t *testing.T) {
	if n := strings.Count(run(t, dist, "sha256sum", "--check", "checksums.txt"), "OK"); n != 8 {
		t.Errorf("%d files have a checksum, want 8", n)
	}
	run(t, dist, "ruby", "-c", "homebrew/reclaim.rb")
	formula := run(t, dist, "cat", "homebrew/reclaim.rb")
	wantAll(t, formula, strings.Fields(run(t, dist, "grep", "tar.gz", "checksums.txt"))...)
}

func TestGoInstallWorksAfterPublishAs(t *testing.T) {
	const address = "example.test/team/reclaim.git" // .git spares Go from asking the host
	clone, bin := t.TempDir(), t.TempDir()
	run(t, repository, "git", "clone", "--quiet", "--no-tags", ".", clone)
	run(t, clone, "make", "publish-as", address)
	testtool.Git(t, clone, "commit", "-am", "Publish")
	testtool.Git(t, clone, "tag", version)
	run(t, clone, "go", "mod", "download")
	downloaded := strings.TrimSpace(run(t, clone, "go", "env", "GOMODCACHE")) + "/cache/download"
	run(t, bin, "env", "GOBIN="+bin, "GOMODCACHE="+t.TempDir(), "GOPROXY=file://"+downloaded, "GONOPROXY="+address, "GOSUMDB=off",
		"GIT_ALLOW_PROTOCOL=file:https", "GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=url.file://"+clone+".insteadOf",
		"GIT_CONFIG_VALUE_0=https://"+strings.TrimSuffix(address, ".git"), "go", "install", "-trimpath", "-modcacherw", address+"@latest")
	try(t, t.TempDir(), filepath.Join(bin, "reclaim.git"))
}
