package project

import (
	"encoding/json"
	"errors"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/model/value"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// NodePackageFile is the file that describes a Node.js package.
const NodePackageFile = "package.json"

// A NodePackage holds the parts of a package.json that matter to a pipeline.
type NodePackage struct {
	PackageManager string
	Scripts        value.Map // The values need not be strings: a list under "//" is a common way to write a comment.
}

// ReadNodePackage reads the package.json in a folder. The result is empty if the folder has none.
func ReadNodePackage(dir string) (pkg NodePackage, _ error) {
	path := filepath.Join(dir, NodePackageFile)
	text, err := fileutil.ReadAtMost(path, maxScanned)
	if errors.Is(err, fs.ErrNotExist) {
		return pkg, nil
	}
	if err == nil {
		err = json.Unmarshal(template.AsUTF8(text), &pkg)
	}
	if err != nil {
		return pkg, words.NotJSONFile.With(path, err)
	}
	return pkg, nil
}

// HasBuild reports whether the package has a script named build.
func (p NodePackage) HasBuild() bool { return strings.TrimSpace(p.Scripts.Text("build")) != "" }

var (
	shellWord = lazy.Regexp(`[^\s;&|()'"]+`)
	cdkTool   = lazy.Regexp(`(^|bin/)(cdk|aws-cdk|projen)(@.*)?$`)
	// folderArgument matches the usual places in which cdk is the name of a folder.
	folderArgument = lazy.Regexp(`\b(cd|tsc (-p|-b|--project|--build)) +[^\s;&|]+`)
)

// BuildCallsCDK reports whether the build script calls cdk or projen, directly or through the package's other scripts.
func (p NodePackage) BuildCallsCDK() bool {
	reached := []string{"build"}
	for i := 0; i < len(reached); i++ {
		calls := p.wordsOf(reached[i])
		if slices.ContainsFunc(calls, cdkTool().MatchString) {
			return true
		}
		for name := range p.Scripts {
			isCalled := slices.ContainsFunc(calls, func(word string) bool { return namesScript(word, name) })
			if isCalled && !slices.Contains(reached, name) {
				reached = append(reached, name)
			}
		}
	}
	return false
}

// wordsOf returns the words that may be commands in a script, and in the hooks that run before and after the script.
func (p NodePackage) wordsOf(script string) []string {
	text := p.Scripts.Text("pre"+script) + ";" + p.Scripts.Text(script) + ";" + p.Scripts.Text("post"+script)
	return shellWord().FindAllString(folderArgument().ReplaceAllString(text, ""), -1)
}

// namesScript reports whether a word is a script's name, or a pattern such as build:* that matches the name.
func namesScript(word, script string) bool {
	group, _, isPattern := strings.Cut(word, ":*")
	return word == script || (isPattern && strings.HasPrefix(script, group+":"))
}
