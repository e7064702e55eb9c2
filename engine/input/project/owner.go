package project

import (
	"os"
	"path/filepath"
	"slices"
	"syscall"
)

// isOfOtherUser reports whether a reclaim.yaml lies above the repository of a working folder, and belongs to neither the
// user, root nor that folder's owner. For example, anybody can write /tmp/reclaim.yaml, with a build command that would
// run for every clone under /tmp.
func isOfOtherUser(file, workingFolder string) bool {
	top := workTree(workingFolder)
	isAbove := len(filepath.Dir(file)) < len(top) // Both folders contain the working folder.
	if !isAbove {
		return false
	}
	const root = 0
	trusted := []int{os.Geteuid(), root}
	if info, err := os.Stat(workingFolder); err == nil {
		trusted = append(trusted, ownerOf(info))
	}
	info, err := os.Lstat(file)
	return err != nil || !slices.Contains(trusted, ownerOf(info))
}

func ownerOf(info os.FileInfo) int { return int(info.Sys().(*syscall.Stat_t).Uid) }
