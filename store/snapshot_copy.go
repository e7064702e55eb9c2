package store

import (
	"fmt"
	"io"
	"os"
	"slices"
	"sync"

	"golang.org/x/sys/unix"
)

// copyPages copies the state m of f into a nameless file and returns it with its memory. The other meta page is left
// empty: it may belong to a transaction whose pages are not in the copy.
func copyPages(f *os.File, m meta) (copied *os.File, data []byte, err error) {
	info, err := f.Stat()
	if err != nil {
		return nil, nil, err
	}
	size := int64(m.high) * pageSize
	if m.high < 2 || m.high > uint64(info.Size())/pageSize {
		return nil, nil, fmt.Errorf("it is %d bytes long and should be %d: it is truncated", info.Size(), size)
	}
	copied, err = memFile()
	if err != nil {
		return nil, nil, fmt.Errorf("allocate a copy: %w", err)
	}
	fail := func(err error) (*os.File, []byte, error) {
		copied.Close()
		return nil, nil, err
	}
	if err := copied.Truncate(size); err != nil {
		return fail(err)
	}
	if err := copyUsedPages(copied, f, m); err != nil {
		return fail(err)
	}
	if _, err := copied.WriteAt(m.stored[:], int64(m.txid%2)*pageSize); err != nil {
		return fail(err)
	}
	data, err = unix.Mmap(int(copied.Fd()), 0, int(size), unix.PROT_READ, unix.MAP_SHARED)
	if err != nil {
		return fail(err)
	}
	return copied, data, nil
}

// copyChunk is how many pages are copied at a time.
const copyChunk = 32

type chunkBuffer [copyChunk * pageSize]byte

var chunkBuffers = sync.Pool{New: func() any { return new(chunkBuffer) }}

// copyUsedPages skips the chunks that are wholly free. Saving large plans leaves much of a file that way.
func copyUsedPages(to io.WriterAt, from io.ReaderAt, m meta) error {
	isFree := readFreePages(from, m)
	buffer := chunkBuffers.Get().(*chunkBuffer)
	defer chunkBuffers.Put(buffer)
	for first := uint64(2); first < m.high; first += copyChunk {
		end := min(first+copyChunk, m.high)
		if !slices.Contains(isFree[first:end], false) {
			continue
		}
		chunk := buffer[:(end-first)*pageSize]
		if _, err := from.ReadAt(chunk, int64(first)*pageSize); err != nil {
			return err
		}
		if _, err := to.WriteAt(chunk, int64(first)*pageSize); err != nil {
			return err
		}
	}
	return nil
}

// readFreePages says of each page whether it is listed as free. It passes over damage, because checkPages finds that in the copy,
// also a used page on the list.
func readFreePages(f io.ReaderAt, m meta) []bool {
	isFree := make([]bool, m.high)
	if m.freelist >= m.high {
		return isFree
	}
	list := make([]byte, headerSize+8*m.high)         // enough if all pages are free
	_, _ = f.ReadAt(list, int64(m.freelist)*pageSize) // the file may end earlier
	ids, _ := parseFreelist(list)
	for _, id := range ids {
		if id < m.high {
			isFree[id] = true
		}
	}
	return isFree
}
