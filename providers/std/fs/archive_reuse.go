package fs

import (
	"archive/zip"
	"context"
	"os"
	"slices"
)

// This file keeps an archive that already has the files of its source. Compressors change: Go 1.26 and Go 1.27 pack the
// same folder into different bytes. A function's CodeSha256 is the hash of those bytes, so an upgrade of Reclaim would
// otherwise deploy new code to every function that uses a Std::FS::Zip.

// openIfCurrent opens the archive at a path if it has exactly some entries. It returns nil otherwise, and after any error,
// because the caller can always pack the entries again.
func openIfCurrent(ctx context.Context, path string, entries []entry) *os.File {
	info, err := os.Lstat(path)
	if err != nil || !info.Mode().IsRegular() {
		return nil
	}
	f, err := openPlain(path)
	if err != nil {
		return nil
	}
	z, err := zip.NewReader(f, info.Size())
	if err == nil && slices.EqualFunc(z.File, entries, func(packed *zip.File, e entry) bool { return isSameFile(ctx, packed, e) }) {
		return f
	}
	f.Close()
	return nil
}

// isSameFile reports whether a file of an archive has the name, the mode and the bytes of an entry.
func isSameFile(ctx context.Context, packed *zip.File, e entry) bool {
	if packed.Name != e.name || packed.Mode() != e.mode {
		return false
	}
	source, err := openPlain(e.path)
	if err != nil {
		return false
	}
	defer source.Close()
	info, err := source.Stat()
	if err != nil || uint64(info.Size()) != packed.UncompressedSize64 {
		return false
	}
	unpacked, err := packed.Open()
	if err != nil {
		return false
	}
	defer unpacked.Close()
	want, sourceErr := hashOf(ctx, source)
	got, packedErr := hashOf(ctx, unpacked)
	return sourceErr == nil && packedErr == nil && got == want
}
