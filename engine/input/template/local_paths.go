package template

import (
	"os"
	"path/filepath"
	"slices"
)

// nestingProperties has the property by which a type names a nested template.
var nestingProperties = map[string]string{stackType: "TemplateURL", samPrefix + "Application": "Location"}

// LocalPaths returns a template file, its nested templates, and the local code that any of them names. It needs no parameters and runs
// no macro, so it goes by what is written. It passes over what cannot be read.
func LocalPaths(file string) []string { return appendLocalPaths(nil, file) }

func appendLocalPaths(paths []string, file string) []string {
	src, err := os.ReadFile(file)
	if err != nil || len(src) > MaxBytes || slices.Contains(paths, file) {
		return paths
	}
	paths = append(paths, file)
	root := (&parser{path: file}).read(src)
	for _, global := range root.get("Globals").members() {
		paths = append(paths, codePaths(file, samPrefix+global.key, global)...)
	}
	root.get("Resources").walk(func(n *node) { // Resources may stand inside loops.
		typ := n.get("Type")
		props := n.get("Properties")
		if typ == nil {
			return
		}
		paths = append(paths, codePaths(file, typ.text, props)...)
		if takesWholeFolder(root, n) {
			paths = append(paths, filepath.Dir(file))
		}
		if nested := props.get(nestingProperties[typ.text]); nested != nil && isLocalPath(nested) {
			paths = appendLocalPaths(paths, besideFile(file, nested.text))
		}
	})
	return paths
}

func codePaths(file, typ string, props *node) (paths []string) {
	for _, c := range codeProperties[typ] {
		for _, n := range props.find(c.path) {
			if isLocalPath(n) {
				paths = append(paths, besideFile(file, n.text))
			}
		}
	}
	return paths
}

func besideFile(file, path string) string {
	if filepath.IsAbs(path) {
		return path
	}
	return filepath.Join(filepath.Dir(file), path)
}
