package project

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/input/template"
	"reclaim/engine/words"
)

// misspelledName is a name that users give to reclaim.yaml by mistake.
const misspelledName = "reclaim.yml"

// Unread holds settings that Reclaim has found, but does not apply.
type Unread struct {
	File
	Remedy words.Message // why the settings are not applied, and how to change that
}

// FindUnread returns the settings that Find has passed over for dir: those in later YAML documents of the file in use,
// and those in a reclaim.yml. Text that does not parse as settings is ignored, because it may be meant for another tool.
func FindUnread(dir string, inUse File) []Unread {
	return slices.Concat(inUse.laterDocuments(), misspelledFiles(dir, inUse))
}

func (f File) laterDocuments() (found []Unread) {
	decoder := yaml.NewDecoder(bytes.NewReader(template.AsUTF8(f.source)))
	for number := 1; len(found) < maxProblems; number++ {
		var doc yaml.Node
		err := decoder.Decode(&doc)
		if err != nil { // The file has ended, or the rest is not YAML.
			break
		}
		if number == 1 {
			continue
		}
		r := &reader{path: f.Path}
		later := emptyFile(f.Path)
		r.document(&doc, &later)
		if len(r.problems) == 0 {
			found = append(found, Unread{later, words.SettingsInLaterDocument.With(doc.Line)})
		}
	}
	return found
}

// misspelledFiles searches the same folders as Find: dir and its parents, up to the folder of the file in use.
func misspelledFiles(dir string, inUse File) (found []Unread) {
	for {
		file, isSettings := loadIfSettings(filepath.Join(dir, misspelledName))
		isCopy := bytes.Equal(file.source, inUse.source) // One name may be a link to the other.
		if isSettings && !isCopy {
			found = append(found, Unread{file, words.SettingsMisnamed.With()})
		}
		if filepath.Join(dir, FileName) == inUse.Path || dir == filepath.Dir(dir) {
			return found
		}
		dir = filepath.Dir(dir)
	}
}

func loadIfSettings(path string) (_ File, isSettings bool) {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() { // Opening a pipe would block.
		return File{}, false
	}
	file, err := Load(path)
	return file, err == nil
}
