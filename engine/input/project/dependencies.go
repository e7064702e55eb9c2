package project

import (
	"encoding/json"
	"path/filepath"
	"slices"

	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/optional"
)

// Installer is the tool that installs an app's dependencies.
type Installer int

// The installers.
const (
	OtherInstaller Installer = iota
	NPM
	PNPM
	Yarn
	UV
	Pip
)

// IsForNode reports whether the installer is a package manager of Node.js.
func (i Installer) IsForNode() bool { return i == NPM || i == PNPM || i == Yarn }

type lockFile struct {
	name      string
	installer Installer
}

// Of several lock files in one folder, the first in these lists wins.
var (
	nodeLockFiles = []lockFile{
		{"package-lock.json", NPM}, {"npm-shrinkwrap.json", NPM}, {"pnpm-lock.yaml", PNPM}, {"yarn.lock", Yarn},
		{"bun.lock", OtherInstaller}, {"bun.lockb", OtherInstaller},
	}
	pythonLockFiles = []lockFile{
		{"uv.lock", UV}, {"poetry.lock", OtherInstaller}, {"Pipfile.lock", OtherInstaller}, {"pdm.lock", OtherInstaller},
		{"requirements.txt", Pip},
	}
)

// These patterns recognize an app's language by the command in cdk.json.
var (
	runsPython   = lazy.Regexp(`(^|[ /])(python[\d.]*|uv) |\.py\b`)
	runsNode     = lazy.Regexp(`(^|[ /])(node|npx|npm|pnpm|yarn) |\.[cm]?[jt]s\b`)
	runsCompiled = lazy.Regexp(`(^|[ /])(go|dotnet|java|mvnw?|gradlew?) `)
)

// FindInstaller returns the installer of the app in dir, and the folder of the nearest lock file up to root. It
// skips the lock files of other languages: a Python app often has a package-lock.json only for the CDK's command line.
// An app without the CDK has an installer only if it has a lock file.
func FindInstaller(root, dir string) (installer Installer, folder string) {
	command := appCommand(dir)
	isPython := runsPython().MatchString(command)
	candidates := slices.Concat(nodeLockFiles, pythonLockFiles)
	switch {
	case isPython:
		candidates = pythonLockFiles
	case runsNode().MatchString(command):
		candidates = nodeLockFiles
	case runsCompiled().MatchString(command):
		root = dir // A lock file further up belongs to another part of the repository.
	}
	for folder = dir; ; folder = filepath.Dir(folder) {
		for _, lock := range candidates {
			if isFile(filepath.Join(folder, lock.name)) {
				return lock.installer, folder
			}
		}
		if folder == root || folder == filepath.Dir(folder) {
			break
		}
	}
	isCDK := command != ""
	if isCDK && !isPython && isFile(filepath.Join(dir, NodePackageFile)) {
		return NPM, dir
	}
	return OtherInstaller, dir
}

// appCommand returns the command in a folder's cdk.json, or "".
func appCommand(dir string) string {
	var settings struct{ App string }
	text := optional.Value(fileutil.ReadAtMost(filepath.Join(dir, CDKFile), maxScanned))
	optional.Step(json.Unmarshal(text, &settings))
	return settings.App
}
