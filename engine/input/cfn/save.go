package cfn

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// SaveTemplates writes one file for each stack, and points parents at the files of their nested stacks. written lists
// the files that did not have their template yet.
func SaveTemplates(folder string, stacks []*Stack) (files, written []string, err error) {
	name := func(s *Stack) string {
		stem := stacks[0].Name + "." + strings.ReplaceAll(s.Path, "/", ".")
		if s.IsJSON() {
			return filepath.Base(stem + "json")
		}
		return filepath.Base(stem + "yaml")
	}
	unsaved := map[string][]byte{}
	for _, s := range stacks {
		nested := map[string]string{}
		for _, child := range stacks[1:] {
			if parent, id := path.Split(path.Clean(child.Path)); parent == s.Path {
				nested[id] = name(child)
			}
		}
		text, err := s.WithTemplateURLs(nested)
		if err != nil {
			return nil, nil, err
		}
		file := filepath.Join(folder, name(s))
		files = append(files, file)
		saved, err := isSaved(file, text)
		if err != nil {
			return nil, nil, err
		}
		if !saved {
			unsaved[file] = text
		}
	}
	for file, text := range unsaved {
		err = saveTemplate(file, text)
		if err != nil {
			return nil, nil, err
		}
	}
	return files, lists.SortedKeys(unsaved), nil
}

// SavedTemplates returns the files in a folder that have the names which SaveTemplates gives to a stack and its nested stacks.
func SavedTemplates(folder, stack string) (files []string) {
	entries := optional.Value(os.ReadDir(filepath.Clean(folder))) // The folder need not exist yet.
	for _, entry := range entries {
		name := entry.Name()
		isTemplate := path.Ext(name) == ".json" || path.Ext(name) == ".yaml"
		if isTemplate && strings.HasPrefix(name, stack+".") {
			files = append(files, filepath.Join(folder, name))
		}
	}
	return files
}

// FileTakenError means that a file has the name of a stack's template, but other content. No file has been written.
type FileTakenError struct {
	words.Message
	File string
}

// Unwrap returns the sentence.
func (e FileTakenError) Unwrap() error { return e.Message }

// isSaved reports whether a file has a template already. Only what a killed import left may be overwritten: the beginning of the same text.
func isSaved(file string, text []byte) (bool, error) {
	old, err := os.ReadFile(file)
	switch {
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return false, err
	case SameTemplate(old, text):
		return true, nil
	case !bytes.HasPrefix(text, old):
		return false, FileTakenError{words.ImportFileExists.With(file), file}
	}
	return false, nil
}

func saveTemplate(file string, text []byte) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
		return err
	}
	return os.WriteFile(file, text, 0o666)
}
