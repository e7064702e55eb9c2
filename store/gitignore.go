package store

import (
	"path/filepath"
	"strings"
)

const ignoreName = ".gitignore"

// hideFromGit keeps "git add -A" from publishing the key and the records. It names each file, since the folder may be one that the user shares
// with others. A .gitignore that is there already stays as it is.
func hideFromGit(dir string) error {
	var text strings.Builder
	text.WriteString("# Reclaim's store. It has a secret key, and git cannot merge it.\n")
	for _, pattern := range []string{ignoreName, fileName + "*", keyName + "*", waitName, spoolDir + "/*" + spoolExt, emergencyPrefix + "*"} {
		text.WriteString("/" + pattern + "\n")
	}
	return writeIfMissing(filepath.Join(dir, ignoreName), []byte(text.String()))
}
