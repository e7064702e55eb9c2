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

func isSameFile(a, b entry) bool { return a.mode == b.mode && HasSameContent(a.path, b.path) }

// HasSameContent reports whether two files can be read, and have the same bytes.
func HasSameContent(a, b string) bool {
	infoA, errA := os.Stat(a)
	infoB, errB := os.Stat(b)
	if errA != nil || errB != nil || infoA.Size() != infoB.Size() {
		return false
	}
	sumA, sumB := sha256.New(), sha256.New()
	wereRead := copyFile(sumA, a) == nil && copyFile(sumB, b) == nil
	return wereRead && slices.Equal(sumA.Sum(nil), sumB.Sum(nil))
}
