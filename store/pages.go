package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"os"
	"sync"

	"golang.org/x/sys/unix"
)

// The parts of bbolt's file format (version 2) that a lock-free copy and a check before use need. Numbers are in the
// machine's byte order, as bbolt writes them. A page starts with id (8 bytes), flags (2), count (2), overflow (4);
// elements of 16 bytes follow.
const (
	pageSize   = 4096 // independent of the machine's page size
	headerSize = 16
	elemSize   = 16
	metaSize   = headerSize + 64 // bbolt uses no more of a meta page

	metaMagic   = 0xED0CDAED
	metaVersion = 2

	flagBranch   = 0x01
	flagLeaf     = 0x02
	flagFreelist = 0x10
	elemBucket   = 0x01 // the leaf element is a bucket

	noFreelist = ^uint64(0)
)

var byteOrder = binary.NativeEndian

// meta is a parsed meta page: the state of the file after one transaction.
type meta struct {
	txid     uint64
	root     uint64 // page of the bucket of buckets
	freelist uint64
	high     uint64 // first page number that was never used
	stored   [metaSize]byte
}

// parseMeta returns false for an invalid or half-written page.
func parseMeta(page []byte) (meta, bool) {
	b := page[headerSize:]
	sum := fnv.New64a()
	sum.Write(b[:56])
	knownFormat := byteOrder.Uint32(b) == metaMagic && byteOrder.Uint32(b[4:]) == metaVersion && byteOrder.Uint32(b[8:]) == pageSize
	intact := byteOrder.Uint64(b[56:]) == sum.Sum64()
	if !knownFormat || !intact {
		return meta{}, false
	}
	return meta{root: byteOrder.Uint64(b[16:]), freelist: byteOrder.Uint64(b[32:]), high: byteOrder.Uint64(b[40:]),
		txid: byteOrder.Uint64(b[48:]), stored: [metaSize]byte(page)}, true
}

// A metaBuffer has room for both meta pages. Every read of the store needs one, so they are used again.
type metaBuffer [pageSize + metaSize]byte

var metaBuffers = sync.Pool{New: func() any { return new(metaBuffer) }}

// newestMeta returns the newer meta page. A commit writes one atomically, so an invalid one means damage.
// Falling back on the other could silently lose the last commit.
func newestMeta(f io.ReaderAt) (meta, error) {
	b := metaBuffers.Get().(*metaBuffer)
	defer metaBuffers.Put(b)
	n, err := f.ReadAt(b[:], 0)
	if err != nil && !errors.Is(err, io.EOF) {
		return meta{}, err
	}
	clear(b[n:]) // or a truncated file would have the header of an earlier read
	first, firstValid := parseMeta(b[:pageSize])
	second, secondValid := parseMeta(b[pageSize:])
	switch {
	case !firstValid && !secondValid:
		return meta{}, errors.New("neither of its two header pages is valid")
	case !firstValid || !secondValid:
		return meta{}, errors.New("one of its two header pages is not valid, and the last commit may have been in it")
	case second.txid > first.txid:
		return second, nil
	default:
		return first, nil
	}
}

// checkPages verifies that each page reachable from m is inside data, well-formed, sorted and used only once.
// bbolt trusts its pages and would crash, loop or miss keys.
func checkPages(data []byte, m meta) error {
	if m.high < 2 || m.high > uint64(len(data))/pageSize {
		return fmt.Errorf("it is %d bytes long and should be at least %d", len(data), m.high*pageSize)
	}
	w := walker{data: data, seen: make([]bool, m.high)}
	// The two meta pages belong to no tree.
	w.seen[0] = true
	w.seen[1] = true
	if err := w.tree(m.root, true); err != nil {
		return err
	}
	return w.freelist(m.freelist)
}

// walker visits the pages of a file.
type walker struct {
	data []byte
	seen []bool
	keys order // of the tree that is walked
}

// order checks that keys ascend across a tree. A branch's key may equal the first key below it.
type order struct {
	last []byte
	leaf bool // last was a leaf's
}

func (o *order) next(key []byte, leaf bool) bool {
	c := bytes.Compare(key, o.last)
	repeatsLeaf := c == 0 && o.leaf
	if o.last != nil && (c < 0 || repeatsLeaf) {
		return false
	}
	o.last = key
	o.leaf = leaf
	return true
}

// extent returns the bytes of page id with its overflow and marks them as seen.
func (w *walker) extent(id uint64) ([]byte, error) {
	if id < 2 || id >= uint64(len(w.seen)) {
		return nil, fmt.Errorf("page %d is outside the file", id)
	}
	p := w.data[id*pageSize:]
	pages := uint64(byteOrder.Uint32(p[12:])) + 1
	if byteOrder.Uint64(p) != id || pages > uint64(len(w.seen))-id {
		return nil, fmt.Errorf("page %d has a wrong header", id)
	}
	for i := id; i < id+pages; i++ {
		if w.seen[i] {
			return nil, fmt.Errorf("page %d is used twice", i)
		}
		w.seen[i] = true
	}
	return p[:pages*pageSize], nil
}

// tree checks a page and all pages below it. top marks the bucket of buckets, the only one that may contain others.
func (w *walker) tree(id uint64, top bool) error {
	p, err := w.extent(id)
	if err != nil {
		return err
	}
	visit := func(flags uint32, value []byte, child uint64) error {
		switch {
		case child != 0:
			return w.tree(child, top)
		case flags&elemBucket == 0:
			return nil
		case !top:
			return errors.New("a bucket inside a bucket")
		default:
			outer := w.keys
			defer func() { w.keys = outer }()
			w.keys = order{}
			return w.bucket(value)
		}
	}
	if err := elements(p, &w.keys, visit); err != nil {
		return fmt.Errorf("page %d: %w", id, err)
	}
	return nil
}

// bucket follows a bucket's value: its root page, or, with root 0, the small page that follows in the value itself.
func (w *walker) bucket(value []byte) error {
	if len(value) < 16 {
		return errors.New("a bucket without a header")
	}
	if root := byteOrder.Uint64(value); root != 0 {
		return w.tree(root, false)
	}
	return elements(value[16:], &w.keys, func(flags uint32, _ []byte, child uint64) error {
		if child != 0 || flags&elemBucket != 0 {
			return errors.New("an inline bucket with pages")
		}
		return nil
	})
}

// elements calls visit for each element of a branch page (child) or leaf page (flags and value).
func elements(p []byte, keys *order, visit func(flags uint32, value []byte, child uint64) error) error {
	if len(p) < headerSize {
		return errors.New("it is cut off")
	}
	flags := byteOrder.Uint16(p[8:])
	count := uint64(byteOrder.Uint16(p[10:]))
	validKind := flags == flagLeaf || (flags == flagBranch && count > 0)
	if !validKind || headerSize+count*elemSize > uint64(len(p)) {
		return errors.New("wrong header")
	}
	end := headerSize + count*elemSize // bbolt packs keys and values right after the element headers
	if count == 0 && bytes.ContainsFunc(p[headerSize:], func(r rune) bool { return r != 0 }) {
		return errors.New("it is marked empty but has data")
	}
	for i := range count {
		at := headerSize + i*elemSize
		e := p[at:]
		var kind uint32
		var pos, ksize, vsize, child uint64
		if flags == flagBranch {
			pos = uint64(byteOrder.Uint32(e))
			ksize = uint64(byteOrder.Uint32(e[4:]))
			child = byteOrder.Uint64(e[8:])
			if child == 0 {
				return fmt.Errorf("element %d leads nowhere", i)
			}
		} else {
			kind = byteOrder.Uint32(e)
			pos = uint64(byteOrder.Uint32(e[4:]))
			ksize = uint64(byteOrder.Uint32(e[8:]))
			vsize = uint64(byteOrder.Uint32(e[12:]))
		}
		if at+pos+ksize+vsize > uint64(len(p)) {
			return fmt.Errorf("element %d is outside the page", i)
		}
		if at+pos != end {
			return fmt.Errorf("element %d does not follow the one before: a count or an offset is wrong", i)
		}
		end += ksize + vsize
		if !keys.next(e[pos:pos+ksize], flags == flagLeaf) {
			return fmt.Errorf("element %d is out of order", i)
		}
		if err := visit(kind, e[pos+ksize:pos+ksize+vsize], child); err != nil {
			return err
		}
	}
	return nil
}

// freelist checks that the pages that bbolt may write to next are not in use.
func (w *walker) freelist(id uint64) error {
	if id == noFreelist {
		return nil
	}
	p, err := w.extent(id)
	if err != nil {
		return err
	}
	ids, ok := parseFreelist(p)
	if !ok {
		return fmt.Errorf("page %d: wrong header of the list of free pages", id)
	}
	for _, free := range ids {
		if free >= uint64(len(w.seen)) || w.seen[free] {
			return fmt.Errorf("page %d is wrongly listed as free", free)
		}
		w.seen[free] = true
	}
	return nil
}

// parseFreelist returns the numbers of the free pages, or false if the list has a wrong header.
func parseFreelist(p []byte) ([]uint64, bool) {
	entries := p[headerSize:]
	count := uint64(byteOrder.Uint16(p[10:]))
	if count == 0xFFFF { // too many for the header: the first entry is the count
		count = byteOrder.Uint64(entries)
		entries = entries[8:]
	}
	if byteOrder.Uint16(p[8:]) != flagFreelist || count > uint64(len(entries))/8 {
		return nil, false
	}
	ids := make([]uint64, count)
	for i := range ids {
		ids[i] = byteOrder.Uint64(entries[i*8:])
	}
	return ids, true
}

// checkFile runs checkPages on a locked file.
func checkFile(f *os.File) (err error) {
	m, err := newestMeta(f)
	if err != nil {
		return err
	}
	info, err := f.Stat()
	if err != nil {
		return err
	}
	defer panicOnFault()()
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("it is truncated: %v", p)
		}
	}()
	data, err := unix.Mmap(int(f.Fd()), 0, int(info.Size()), unix.PROT_READ, unix.MAP_SHARED)
	if err != nil {
		return err
	}
	defer unix.Munmap(data)
	return checkPages(data, m)
}
