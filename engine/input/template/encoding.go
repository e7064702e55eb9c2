package template

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strconv"
	"unicode/utf16"

	"reclaim/engine/support/lazy"
)

// AsUTF8 returns a file's text without a byte order mark, and converts UTF-16, which Windows PowerShell writes for ">".
// It leaves damaged UTF-16 as it is, for the parser to refuse.
func AsUTF8(src []byte) []byte {
	var order binary.ByteOrder
	switch {
	case len(src)%2 != 0:
	case bytes.HasPrefix(src, []byte{0xff, 0xfe}):
		order = binary.LittleEndian
	case bytes.HasPrefix(src, []byte{0xfe, 0xff}):
		order = binary.BigEndian
	}
	if order == nil {
		return bytes.TrimPrefix(src, []byte("\ufeff"))
	}
	units := make([]uint16, 0, len(src)/2)
	for unit := range slices.Chunk(src[2:], 2) {
		units = append(units, order.Uint16(unit))
	}
	text := utf16.Decode(units)
	if !slices.Equal(utf16.Encode(text), units) { // half of a surrogate pair
		return src
	}
	return []byte(string(text))
}

// oddSpaces are the characters that look like a space, but are none to YAML and JSON.
const oddSpaces = `[\x{a0}\x{2000}-\x{200b}\x{202f}\x{3000}]`

var startsOddly = lazy.Regexp(`^` + oddSpaces)

// OddSpace returns the first character of a text in quotes, if it only looks like a space.
func OddSpace(text []byte) (quoted string, ok bool) {
	space := startsOddly().Find(text)
	return strconv.QuoteToASCII(string(space)), space != nil
}
