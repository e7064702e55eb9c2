package prepare

import (
	"os"
	"path/filepath"
)

// AppName is what people call the app of a selection: the name of its folder. It is "" for a template that is no part of an app.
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

// appFolder returns the folder of the app that a target names. A cloud assembly lies within that.
func appFolder(target string) string {
	info, err := os.Stat(target)
	if err != nil { // It names a stack of the app in the working folder.
		return "."
	}
	if _, err := os.Stat(filepath.Join(target, "manifest.json")); err == nil || !info.IsDir() {
		return filepath.Join(target, "..")
	}
	return target
}
