package asset

import (
	"archive/zip"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// Sum describes a source as it was read.
type Sum struct {
	Hash    string // of its names, executable bits and bytes
	LeftOut string // Reclaim's own files in it, for a message
}

// SumOf reads a file or folder of local code.
func SumOf(source string) (Sum, error) { return sumOf(source, refuseDangling) }

func sumOf(source string, links linkPolicy) (Sum, error) {
	return read(source, links, true, discard)
}

func discard(entry) (io.Writer, error) { return io.Discard, nil }

// HashWithout returns one hash of the files in some sources, except for some paths. A source that cannot be read counts as
// empty, since a deploy may be about to write it. Whoever needs its content reports the error.
func HashWithout(sources, except []string) string {
	all := sha256.New()
	for _, source := range sources {
		entries := optional.Value(list(source, skipDangling))
		entries = slices.DeleteFunc(entries, func(e entry) bool { return slices.Contains(except, e.path) })
		fmt.Fprintln(all, optional.Value(readEntries(source, entries, true, discard)).Hash)
	}
	return hex.EncodeToString(all.Sum(nil))
}

// Files returns the names of the files that go into the archive of a folder of local code.
func Files(folder string) (names []string, _ error) {
	entries, err := list(folder, refuseDangling)
	for _, e := range entries {
		if !isOwnOutput(e.path) {
			names = append(names, e.name)
		}
	}
	return names, err
}

// read copies each file of a source to the writer that next gives for it. Local code goes without Reclaim's own output.
// A CDK asset goes without the copies of a store, which the CDK stages like any other file. In both, an archive
// goes without Reclaim's files.
func read(source string, links linkPolicy, local bool, next func(entry) (io.Writer, error)) (Sum, error) {
	entries, err := list(source, links)
	if err != nil {
		return Sum{}, err
	}
	return readEntries(source, entries, local, next)
}

func readEntries(source string, entries []entry, local bool, next func(entry) (io.Writer, error)) (Sum, error) {
	isLeftOut := isCopyOrKey
	if local {
		isLeftOut = isOwnOutput
	}
	var leftOut []string
	all := sha256.New()
	for _, e := range entries {
		if e.path != source && isLeftOut(e.path) {
			leftOut = append(leftOut, e.name)
			continue
		}
		w, err := next(e)
		if err != nil {
			return Sum{}, err
		}
		one := sha256.New()
		inArchive, err := copyForUpload(io.MultiWriter(w, one), e.path)
		if err != nil {
			return Sum{}, err
		}
		for _, pattern := range inArchive {
			leftOut = append(leftOut, pattern+" in "+e.name)
		}
		fmt.Fprintf(all, "%q %o %x\n", e.name, e.mode, one.Sum(nil))
	}
	return Sum{hex.EncodeToString(all.Sum(nil)), words.Some(leftOut, 10)}, nil
}

func copyFile(w io.Writer, from string) error {
	f, err := os.Open(from)
	if err != nil {
		return err
	}
	defer f.Close()
	_, err = io.Copy(w, f)
	return err
}

// pack returns the bytes to upload in a file without a name, so a kill leaves nothing behind.
func (a Asset) pack(ctx context.Context) (*os.File, error) {
	f, err := os.CreateTemp("", "reclaim-asset-")
	if err != nil {
		return nil, err
	}
	os.Remove(f.Name())
	sum, err := a.write(ctx, f)
	if err == nil && a.Hash != "" && sum.Hash != a.Hash {
		err = words.AssetChanged.With(a.Path)
	}
	if err == nil {
		_, err = f.Seek(0, io.SeekStart)
	}
	if err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

// zipTime is fixed so that equal sources give equal archives. No time zone takes it back before 1980, which zip cannot express.
var zipTime = time.Date(1980, 1, 2, 0, 0, 0, 0, time.UTC)

// write writes the asset as it is uploaded: one file as it is, or an archive.
func (a Asset) write(ctx context.Context, w io.Writer) (Sum, error) {
	local := a.Hash != ""
	if !a.Zip {
		return read(a.Path, a.links(), local, func(e entry) (io.Writer, error) {
			if e.path != a.Path {
				return nil, words.AssetNotAFile.With(a.Path)
			}
			return w, nil
		})
	}
	z := zip.NewWriter(w)
	sum, err := read(a.Path, a.links(), local, func(e entry) (io.Writer, error) {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		header := &zip.FileHeader{Name: e.name, Method: zip.Deflate, Modified: zipTime}
		header.SetMode(e.mode)
		return z.CreateHeader(header)
	})
	if err != nil {
		return Sum{}, err
	}
	return sum, z.Close()
}
