package prepare

import (
	"os"
	"path/filepath"
)

// AppName returns the display name of the selected app, which is the name of its folder. It returns "" for a standalone
// template.
func (s *Selection) AppName() string {
	if !s.OfApp {
		return ""
	}
	folder := "."
	if targets := s.Targets(); len(targets) > 0 {
		folder = appFolder(targets[0])
	}
	absolute, err := filepath.Abs(folder)
	if err != nil {
		return ""
	}
	return filepath.Base(absolute)
}

// appFolder returns the app folder for a command-line argument. For a file or a cloud assembly, that is the parent
// folder.
func appFolder(target string) string {
	info, err := os.Stat(target)
	if err != nil { // The argument is a stack name, so the app is in the current folder.
		return "."
	}
	if _, err := os.Stat(filepath.Join(target, "manifest.json")); err == nil || !info.IsDir() {
		return filepath.Join(target, "..")
	}
	return target
}
