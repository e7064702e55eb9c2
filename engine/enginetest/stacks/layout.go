package main

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
)

// sourceDir is the folder of a life that has its template or assembly. The log and the store are outside, so "CodeUri: ." is stable.
const sourceDir = "source"

// recording, after a template's name, is the file with its SAM expansion. Without one the simulated cloud runs SAM's translator.
const recording = ".expanded"

var (
	// kept matches the policies that would leave something behind on purpose.
	kept = regexp.MustCompile(`(DeletionPolicy["']?\s*:\s*["']?)(Retain(ExceptOnCreate)?|Snapshot)`)
	// codeURI matches the local code of a SAM template.
	codeURI = regexp.MustCompile(`(?m)(?:CodeUri|ContentUri)["']?: *["']?([\w./-]+)(?:["'\s]|$)`)
)

// layOut copies an assembly, or a template with the folders beside it. In the copy, destroy deletes everything.
func layOut(dir, file string) error {
	if isAssembly(file) {
		return os.CopyFS(dir, os.DirFS(file))
	}
	text, err := os.ReadFile(file)
	if err = errors.Join(err, os.MkdirAll(dir, 0o755)); err != nil {
		return err
	}
	entries, err := os.ReadDir(filepath.Dir(file))
	for _, e := range entries {
		if err == nil && e.IsDir() {
			err = os.CopyFS(filepath.Join(dir, e.Name()), os.DirFS(filepath.Join(filepath.Dir(file), e.Name())))
		}
	}
	for _, m := range codeURI.FindAllStringSubmatch(string(text), -1) { // collections of templates seldom have the code
		if code := filepath.Join(dir, m[1]); filepath.IsLocal(m[1]) {
			if _, missing := os.Stat(code); missing != nil {
				err = errors.Join(err, os.MkdirAll(code, 0o755), os.WriteFile(filepath.Join(code, "stand-in"), nil, 0o644))
			}
		}
	}
	return errors.Join(err, os.WriteFile(filepath.Join(dir, filepath.Base(file)), kept.ReplaceAll(text, []byte("${1}Delete")), 0o644))
}
