package asset

import (
	"bufio"
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"

	"reclaim/engine/support/lazy"
)

// isState reports whether a path is a store or git's folder. "CodeUri: ." must not upload them: they have keys and change all the time.
func isState(at string) bool { return filepath.Base(at) == ".git" || isStore(at) }

// isStore reports whether a path is a store's folder.
func isStore(at string) bool {
	if filepath.Base(at) == ".reclaim" {
		return true
	}
	// --store can give a store's folder any name, so its files tell.
	has := func(name string) bool {
		_, err := os.Stat(filepath.Join(at, name))
		return err == nil
	}
	return has("hash.key") && has("store.db")
}

var (
	planHeader   = lazy.Regexp(`^\x{feff}?\s*\{\s*"schema":\s*\d+,\s*"fingerprint":\s*"\w*",\s*("stack":\s*\{|"stacks":\s*\[)`)
	bundleHeader = lazy.Regexp(`^\x{feff}?\s*\{\s*"schema":\s*\d+,\s*"fingerprint":\s*"\w*",\s*"stacks":`)
	eventHeader  = lazy.Regexp(`^\{"n":1,"at":"[^"]*","execution":"e-`)
	traceHeader  = lazy.Regexp(`^\{"trace":\d+,"time":"`)
)

// IsPlanFile reports whether a file starts like a saved plan.
func IsPlanFile(path string) bool { return startsLike(path, planHeader()) }

// IsBundleFile reports whether a file starts like the saved plans of several stacks.
func IsBundleFile(path string) bool { return startsLike(path, bundleHeader()) }

// IsEventFile reports whether a file starts like the events of a run.
func IsEventFile(path string) bool { return startsLike(path, eventHeader()) }

// IsTraceFile reports whether a file starts like a trace.
func IsTraceFile(path string) bool { return startsLike(path, traceHeader()) }

// IsNoCode reports whether a file or folder is left out of the local code that it lies in.
func IsNoCode(path string) bool { return isState(path) || isOwnOutput(path) }

// isOwnOutput reports whether Reclaim wrote a file. It would change the hash of the code that it lies in.
func isOwnOutput(path string) bool {
	return hasContent(path, isOwnContent) || isEventLog(path) || isKeyOfCopy(path)
}

// isOwnContent reports whether a file is a saved plan, an event file, a trace, a copy of a store, or its key.
func isOwnContent(content *bufio.Reader) bool {
	header := headerOf(content)
	isOutput := planHeader().Match(header) || eventHeader().Match(header) || traceHeader().Match(header)
	return isOutput || isSavedKey(content) || isStoreCopy(content)
}

// headerOf returns more of a file than any header of Reclaim's files needs, without consuming it.
func headerOf(content *bufio.Reader) []byte {
	const headerBytes = 512
	header, err := content.Peek(headerBytes)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil
	}
	return header
}

// isEventLog also accepts an empty, private file, because --events creates one before the upload.
func isEventLog(path string) bool {
	if filepath.Ext(path) != ".ndjson" {
		return false
	}
	info, err := os.Stat(path)
	justCreated := err == nil && info.Size() == 0 && info.Mode() == 0o600
	return justCreated || IsEventFile(path)
}

func startsLike(path string, header *regexp.Regexp) bool {
	return hasContent(path, func(content *bufio.Reader) bool { return header.MatchReader(content) })
}

func hasContent(path string, matches func(*bufio.Reader) bool) bool {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() { // reading a pipe would consume it
		return false
	}
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	return matches(bufio.NewReader(f))
}
