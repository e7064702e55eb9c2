package testtool

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"
	"testing"
)

// `make mutants` passes these environment variables to the tests.
const (
	// ProgramVariable is the path of a program that [Build] returns instead of building one.
	ProgramVariable = "RECLAIM_TEST_PROGRAM"
	// MutantsVariable lists the conditions that an instrumented build drops.
	MutantsVariable = "RECLAIM_TEST_MUTANTS"
)

// mainPackage is the import path of the program.
const mainPackage = "reclaim"

// programs is the folder of [Build]. It is not in memory, where the system would map a program in smaller pieces at each start.
var programs string

// Run calls the setup functions and runs the tests in a temporary folder of their own, which it removes afterwards.
// The folder is in memory if possible: a kill loses no unsynced writes, so a disk would only be slower.
// A package whose code starts git needs Run, which hides the contributor's repository and git settings.
func Run(m *testing.M, setup ...func() error) {
	programs = newFolder(os.TempDir())
	defer os.RemoveAll(programs)
	dir := newFolder(MemoryFolder())
	defer os.RemoveAll(dir)
	os.Setenv("TMPDIR", dir)
	os.Unsetenv("AWS_CA_BUNDLE") // the SDK would parse it for every session, and no test uses TLS
	debug.SetGCPercent(400)      // these tests leave much garbage and keep little
	os.Unsetenv("GOGC")          // the program under test uses its own setting
	os.Unsetenv("GOMEMLIMIT")
	if err := isolateGit(); err != nil {
		panic(err)
	}
	for _, f := range setup {
		if err := f(); err != nil {
			panic(err)
		}
	}
	m.Run()
}

func newFolder(parent string) string {
	dir, err := os.MkdirTemp(parent, "reclaim-")
	if err != nil {
		panic(err)
	}
	// Tests compare paths, and on macOS the path of the temporary folder contains a symbolic link.
	dir, err = filepath.EvalSymlinks(dir)
	if err != nil {
		panic(err)
	}
	return dir
}

// MemoryFolder returns a folder in memory that has a GiB to spare and can run programs, or "".
func MemoryFolder() string {
	const (
		dir    = "/dev/shm"
		noExec = 8 // the mount flag ST_NOEXEC
		wanted = 1 << 30
	)
	if strings.HasPrefix(os.TempDir(), dir) {
		return os.TempDir() // a parent test removes it, even if this one panics
	}
	var st syscall.Statfs_t
	if err := syscall.Statfs(dir, &st); err != nil {
		return ""
	}
	free := uint64(st.Bsize) * st.Bavail
	if st.Flags&noExec != 0 || free < wanted {
		return ""
	}
	return dir
}

// Build builds the program and returns its path. [Run] removes it.
// Call Build from a test and not from TestMain, where Go's test cache does not record which files are read.
func Build(flags ...string) (string, error) {
	if prebuilt := os.Getenv(ProgramVariable); prebuilt != "" {
		return prebuilt, nil
	}
	program := filepath.Join(programs, "reclaim")
	const linkerFlags = "-ldflags=-s -X reclaim/store.guardsLists=yes" // The store then checks its shared lists, as in a test.
	args := slices.Concat([]string{"build", linkerFlags, "-buildvcs=false"}, flags, []string{"-o", program, mainPackage})
	if out, err := Go(args...); err != nil {
		return "", fmt.Errorf("build the program: %w\n%s", err, out)
	}
	return program, openSources()
}

// openSources opens the folders and embedded files of the program's packages. Go's test cache records what a test opens,
// including the size and time of each file in a folder, but it cannot see what a child process reads.
func openSources() error {
	const ownSources = `{{if and .Module .Module.Main}}{{println .Dir}}{{range .EmbedFiles}}{{$.Dir}}/{{println .}}{{end}}{{end}}`
	paths, err := exec.Command("go", "list", "-buildvcs=false", "-deps", "-f", ownSources, mainPackage).Output()
	if err != nil {
		return fmt.Errorf("list the program's sources: %w", err)
	}
	for path := range strings.Lines(string(paths)) {
		source, err := os.Open(strings.TrimSuffix(path, "\n"))
		if err != nil {
			return err
		}
		source.Close()
	}
	return nil
}

// Go runs the go command and returns its output. The compiler gets back the GOGC that [Run] hides from the program.
func Go(args ...string) ([]byte, error) {
	cmd := exec.Command("go", args...)
	cmd.Env = append(os.Environ(), "GOGC=400")
	return cmd.CombinedOutput()
}
