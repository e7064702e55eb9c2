package template

import (
	"bytes"
	"cmp"
	"os"
	"path/filepath"
	"slices"

	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// sam build reads template.yaml, where the function Orders has "CodeUri: src". It writes .aws-sam/build/template.yaml,
// where Orders has "CodeUri: Orders", a copy of src with its dependencies. To tell whether that build is whole and
// current, Reclaim must read both templates before it knows any parameter. This file reads them as they are written.
// draft_compare.go compares the two, and draft_places.go finds the user's lines.

// A Draft is a template as it is written. Reading one needs no parameters, and runs no macro.
type Draft struct {
	Path   string // absolute
	root   *node
	nested map[string]*Draft // the local nested templates, by logical ID
}

// DraftCode is the local code of a function or a layer.
type DraftCode struct {
	ID          string // starts with the IDs of its nested stacks, as in Inner/Orders
	Path        string // absolute
	BuildMethod string // from the resource's metadata, or ""
	IsLayer     bool
	SkipsBuild  bool // the metadata tells sam build to leave the code alone
	IsFromSAM   bool // sam build or sam package has written the resource
}

// NeedsBuild reports whether sam build would build the code. It takes archives and plain layers as they are.
func (c DraftCode) NeedsBuild() bool {
	info, err := os.Stat(c.Path)
	isFolder := err == nil && info.IsDir()
	isPlainLayer := c.IsLayer && c.BuildMethod == ""
	return isFolder && !isPlainLayer && !c.SkipsBuild
}

var (
	// nestingProperties has the property by which a type names a nested template.
	nestingProperties = map[string]string{stackType: "TemplateURL", samPrefix + "Application": "Location"}

	functionTypes = []string{samPrefix + "Function", "AWS::Lambda::Function"}
	layerTypes    = []string{samPrefix + "LayerVersion", "AWS::Lambda::LayerVersion"}
)

// ReadDraft reads a template and its nested templates. It returns nil if the file is missing or its syntax is broken.
func ReadDraft(file string) *Draft { return readDraft(fileutil.Absolute(file), map[string]bool{}) }

// MayHaveCode reports whether a file mentions a function, a layer or a nested template. It is much faster than ReadDraft.
func MayHaveCode(file string) bool {
	src := AsUTF8(optional.Value(fileutil.ReadAtMost(file, MaxBytes)))
	types := slices.Concat(functionTypes, layerTypes, lists.SortedKeys(nestingProperties))
	return slices.ContainsFunc(types, func(typ string) bool { return bytes.Contains(src, []byte(typ)) })
}

func readDraft(file string, seen map[string]bool) *Draft {
	if seen[file] {
		return nil
	}
	seen[file] = true
	root := (&parser{path: file}).read(optional.Value(fileutil.ReadAtMost(file, MaxBytes)))
	if root == nil {
		return nil
	}
	d := &Draft{Path: file, root: root, nested: map[string]*Draft{}}
	for _, r := range d.resources() {
		path := d.localPath(nestedLocation(r))
		if path == "" {
			continue
		}
		if inner := readDraft(path, seen); inner != nil {
			d.nested[r.key] = inner
		}
	}
	return d
}

// resources includes those inside loops.
func (d *Draft) resources() (found []*node) {
	d.root.get("Resources").walk(func(n *node) {
		if n.get("Type") != nil {
			found = append(found, n)
		}
	})
	return found
}

func nestedLocation(resource *node) *node {
	property, nests := nestingProperties[resource.get("Type").text]
	if !nests {
		return nil
	}
	return resource.get("Properties").get(property)
}

// codeLocation returns the property that names the code of a function or a layer, or nil.
func codeLocation(resource *node) *node {
	typ := resource.get("Type").text
	if !slices.Contains(functionTypes, typ) && !slices.Contains(layerTypes, typ) {
		return nil
	}
	return resource.get("Properties").get(codeProperties[typ][0].path)
}

// localPath returns the absolute path that a property names, or "". n may be nil.
func (d *Draft) localPath(n *node) string {
	switch {
	case n == nil || !isLocalPath(n):
		return ""
	case filepath.IsAbs(n.text):
		return filepath.Clean(n.text)
	}
	return filepath.Join(filepath.Dir(d.Path), n.text)
}

// IDs returns the logical IDs of the template's own resources, sorted. d may be nil.
func (d *Draft) IDs() []string {
	if d == nil {
		return nil
	}
	return lists.SortedKeys(resourceLines(d.root))
}

// Files returns the paths of the template and of its nested templates. d may be nil.
func (d *Draft) Files() []string {
	if d == nil {
		return nil
	}
	files := []string{d.Path}
	for _, id := range lists.SortedKeys(d.nested) {
		files = append(files, d.nested[id].Files()...)
	}
	return files
}

// Code returns the local code in the template and in its nested templates. d may be nil.
func (d *Draft) Code() (all []DraftCode) {
	if d == nil {
		return nil
	}
	for _, r := range d.resources() {
		if code := d.codeOf(r); code.Path != "" {
			all = append(all, code)
		}
		for _, code := range d.nested[r.key].Code() {
			code.ID = r.key + "/" + code.ID
			all = append(all, code)
		}
	}
	return all
}

func (d *Draft) codeOf(resource *node) DraftCode {
	location := codeLocation(resource)
	isSAMFunction := resource.get("Type").is(samPrefix + "Function")
	if isSAMFunction && !hasCode(resource.get("Properties")) {
		location = d.root.get("Globals").get("Function").get("CodeUri")
	}
	metadata := func(key string) *node { return cmp.Or(resource.get("Metadata").get(key), &node{}) }
	code := DraftCode{
		ID:          resource.key,
		Path:        d.localPath(location),
		BuildMethod: metadata("BuildMethod").text,
		IsLayer:     slices.Contains(layerTypes, resource.get("Type").text),
		SkipsBuild:  booleans[metadata("SkipBuild").text] == "true",
		IsFromSAM:   metadata(samResourceID).text != "",
	}
	if takesWholeFolder(d.root, resource) {
		code.Path = filepath.Dir(d.Path)
	}
	return code
}

// samResourceID is the member that the SAM CLI adds to the metadata of a resource.
const samResourceID = "SamResourceId"
