package asset

import (
	"crypto/sha256"
	"os"
	"slices"
	"strings"
)

// A FileChange names a file that differs between two versions of some code. It never has contents, which may hold secrets.
type FileChange struct {
	Name        string
	Comes, Goes bool // neither for one that is edited
}

// IsDependency reports whether a package manager has put the file there.
func (c FileChange) IsDependency() bool {
	return slices.Contains(strings.Split(c.Name, "/"), "node_modules")
}

// Compare lists the files in which two folders differ, by name.
func Compare(oldFolder, newFolder string) (changes []FileChange, _ error) {
	before, err := list(oldFolder, skipDangling)
	if err != nil {
		return nil, err
	}
	after, err := list(newFolder, skipDangling)
	if err != nil {
		return nil, err
	}
	unmatched := map[string]entry{}
	for _, e := range before {
		unmatched[e.name] = e
	}
	for _, e := range after {
		old, existed := unmatched[e.name]
		delete(unmatched, e.name)
		if !existed || !isSameFile(old, e) {
			changes = append(changes, FileChange{Name: e.name, Comes: !existed})
		}
	}
	for name := range unmatched {
		changes = append(changes, FileChange{Name: name, Goes: true})
	}
	slices.SortFunc(changes, func(a, b FileChange) int { return strings.Compare(a.Name, b.Name) })
	return changes, nil
}

// isSameFile is false for a file that cannot be read.
func isSameFile(a, b entry) bool {
	infoA, errA := os.Stat(a.path)
	infoB, errB := os.Stat(b.path)
	if errA != nil || errB != nil || a.mode != b.mode || infoA.Size() != infoB.Size() {
		return false
	}
	sumA, sumB := sha256.New(), sha256.New()
	wereRead := copyFile(sumA, a.path) == nil && copyFile(sumB, b.path) == nil
	return wereRead && slices.Equal(sumA.Sum(nil), sumB.Sum(nil))
}
