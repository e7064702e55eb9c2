package project

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
)

// TransformLine is the setting that lets plans expand macros.
const TransformLine = "transform: cloudformation"

// AllowTransform saves the approval to expand macros.
func (f File) AllowTransform() error { return f.Append(TransformLine) }

// HasKeyOf reports whether the file has the top-level key of a line of the form KEY: VALUE.
func (f File) HasKeyOf(line string) bool {
	key, _, _ := strings.Cut(line, ":")
	return slices.Contains(f.keys, key)
}

// CheckAppend returns an error unless the lines would take effect at the end of the file. They would not, for example,
// if the whole file is in braces.
func (f File) CheckAppend(lines ...string) error {
	path := cmp.Or(f.Path, FileName)
	extended, err := parse(path, slices.Concat(f.source, f.appendix(lines)))
	for _, line := range lines {
		if err != nil || !extended.HasKeyOf(line) {
			return fmt.Errorf("cannot extend %s. Add this yourself: %s", path, strings.Join(lines, ", "))
		}
	}
	return nil
}

// Append adds lines of the form KEY: VALUE, and keeps the rest of the file as it is. It creates a missing file.
func (f File) Append(lines ...string) error {
	err := f.CheckAppend(lines...)
	if err != nil || len(lines) == 0 {
		return err
	}
	file, err := os.OpenFile(cmp.Or(f.Path, FileName), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	_, err = file.Write(f.appendix(lines))
	return errors.Join(err, file.Close())
}

func (f File) appendix(lines []string) []byte {
	text := strings.Join(lines, "\n") + "\n"
	if len(f.source) > 0 && !bytes.HasSuffix(f.source, []byte("\n")) {
		text = "\n" + text
	}
	return []byte(text)
}
