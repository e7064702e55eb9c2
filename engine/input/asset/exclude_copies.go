package asset

import (
	"bufio"
	"bytes"
	"io"
	"path"
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lazy"
)

// This file recognizes the copies of a store. For example, "reclaim state backup shop.backup" writes shop.backup and
// shop.backup.key into the project, and a function's code is ".". The user chooses the names, so only the content tells.

var exportHeader = lazy.Regexp(`^\x{feff}?\s*\{\s*"reclaimExport":\s*\d+,\s*"store":`)

// A bbolt file has this number after the header of its first page.
const (
	boltMagic       = "\xed\xda\x0c\xed"
	boltMagicOffset = 16
)

// isStoreCopy reports whether a file is an export, a backup or a store's own database.
func isStoreCopy(content *bufio.Reader) bool {
	header := headerOf(content)
	isBolt := bytes.HasPrefix(header[min(len(header), boltMagicOffset):], []byte(boltMagic))
	return exportHeader().Match(header) || (isBolt && hasStoreBuckets(content))
}

// hasStoreBuckets tells a store from the user's own bbolt file by the names of its buckets. No name spans two pages, and
// a chunk consists of whole pages.
func hasStoreBuckets(content io.Reader) bool {
	missing := []string{"tombstones", "executions", "decisions", "evidence", "epochs"}
	chunk := make([]byte, 1<<20)
	for len(missing) > 0 {
		n, err := io.ReadFull(content, chunk)
		missing = slices.DeleteFunc(missing, func(name string) bool { return bytes.Contains(chunk[:n], []byte(name)) })
		if err != nil {
			break
		}
	}
	return len(missing) == 0
}

// isSavedKey reports whether a file is the key of an export or a backup, wherever it lies.
func isSavedKey(content *bufio.Reader) bool {
	return bytes.HasPrefix(headerOf(content), []byte(strings.TrimSpace(record.KeyFileHeader)))
}

// copyBehindKey returns the path of the file that a key at this path would belong to, or "". Many projects have keys of
// their own, so a key without a header counts as Reclaim's only beside a copy of a store.
func copyBehindKey(key string) string {
	if path.Base(key) == "hash.key" {
		return path.Join(path.Dir(key), "store.db")
	}
	if stem, isKey := strings.CutSuffix(key, ".key"); isKey {
		return stem
	}
	return ""
}

func isKeyOfCopy(file string) bool {
	stem := copyBehindKey(file)
	return stem != "" && hasContent(stem, isStoreCopy)
}

// isCopyOrKey reports whether a file is a copy of a store, or the key of a copy.
func isCopyOrKey(file string) bool {
	matches := func(content *bufio.Reader) bool { return isSavedKey(content) || isStoreCopy(content) }
	return hasContent(file, matches) || isKeyOfCopy(file)
}
