package signin

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"

	"reclaim/engine/support/optional"
)

// terminateTree asks a process and its descendants to exit. A descendant that stayed would read the user's next
// password or shell command. No signal to a process group can do this, because a process that prompts has to be in
// Reclaim's own group, which has the terminal.
func terminateTree(root *os.Process) error {
	children := optional.Value(childrenByParent()) // Without ps, only the root is known.
	err := root.Signal(syscall.SIGTERM)
	if err != nil {
		return err
	}
	terminateChildren(root.Pid, children)
	return nil
}

func terminateChildren(parent int, children map[int][]int) {
	for _, pid := range children[parent] {
		optional.Step(syscall.Kill(pid, syscall.SIGTERM)) // The child may have exited.
		terminateChildren(pid, children)
	}
}

// childrenByParent lists the running processes.
func childrenByParent() (map[int][]int, error) {
	listing, err := exec.Command("ps", "-A", "-o", "ppid=", "-o", "pid=").Output()
	if err != nil {
		return nil, fmt.Errorf("list processes: %w", err)
	}
	children := map[int][]int{}
	for line := range strings.Lines(string(listing)) {
		var parent, pid int
		_, err := fmt.Sscan(line, &parent, &pid)
		if err != nil {
			return nil, fmt.Errorf("list processes: %w", err)
		}
		children[parent] = append(children[parent], pid)
	}
	return children, nil
}
