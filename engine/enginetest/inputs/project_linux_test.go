//go:build long

package inputs

import (
	"encoding/binary"
	"errors"
	"fmt"
	"testing"

	"golang.org/x/sys/unix"
)

func TestADeployOpensTheProjectFileOnce(t *testing.T) {
	for _, stacks := range []int{1, 3, 8} {
		t.Run(fmt.Sprint(stacks, " stacks"), func(t *testing.T) {
			w := newWorld(t)
			w.write("logs.yaml", "Resources: {Logs: {Type: AWS::Logs::LogGroup}}")
			project := "stacks:\n"
			for i := range stacks {
				project += fmt.Sprintf("  app%d: {template: logs.yaml}\n", i)
			}
			w.write("reclaim.yaml", project)

			opens := w.countOpens("reclaim.yaml", func() { w.succeed("deploy reclaim.yaml --yes --scope " + scope) })
			if opens != 1 {
				t.Errorf("reclaim.yaml was opened %d times", opens)
			}
		})
	}
}

// countOpens asks the kernel how often a file is opened while do runs.
func (w *world) countOpens(file string, do func()) (opens int) {
	w.Helper()
	watcher, err := unix.InotifyInit1(unix.IN_NONBLOCK | unix.IN_CLOEXEC)
	w.must(err)
	defer unix.Close(watcher)
	// The kernel merges equal events that follow each other, so the closes keep the opens apart.
	_, err = unix.InotifyAddWatch(watcher, file, unix.IN_OPEN|unix.IN_CLOSE)
	w.must(err)

	do()

	var event [unix.SizeofInotifyEvent]byte // The events of a file have no name.
	for {
		_, err := unix.Read(watcher, event[:])
		if errors.Is(err, unix.EAGAIN) {
			return opens
		}
		w.must(err)
		if mask := binary.NativeEndian.Uint32(event[4:]); mask&unix.IN_OPEN != 0 {
			opens++
		}
	}
}
