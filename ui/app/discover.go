package app

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"go.yaml.in/yaml/v3"
)

// TemplateFile is a template that can be planned.
type TemplateFile struct {
	Path      string // relative to the current folder
	Stack     string // its stack in reclaim.yaml or in the CDK app, or ""
	Resources int
	Local     bool // it needs no AWS account
}

// maxScanned is the size of the largest file that Templates reads.
const maxScanned = 8 << 20

// Templates lists the stacks in reclaim.yaml, then the other templates in the current folder. It needs no store.
func (a *App) Templates(ctx context.Context) ([]TemplateFile, error) {
	wd, err := a.Getwd()
	if err != nil {
		return nil, err
	}
	configured, err := a.ConfiguredStacks()
	if err != nil {
		return nil, err
	}
	var found []TemplateFile
	add := func(path, stack string) {
		if types := resourceTypes(path); len(types) > 0 {
			rel, _ := filepath.Rel(wd, path) // both are absolute
			found = append(found, TemplateFile{rel, stack, len(types), a.Types.allLocal(types)})
		}
	}
	listed := map[string]bool{}
	for _, name := range slices.Sorted(maps.Keys(configured)) {
		listed[configured[name]] = true
		add(configured[name], name)
	}
	found = append(found, cdkTemplates(wd)...)
	entries, err := os.ReadDir(wd)
	for _, e := range entries {
		path := filepath.Join(wd, e.Name())
		if ctx.Err() == nil && !listed[path] && slices.Contains([]string{".yaml", ".yml", ".json", ".template"}, filepath.Ext(path)) {
			add(path, "")
		}
	}
	return found, cmp.Or(err, ctx.Err())
}

// resourceTypes returns the type of each resource in a file, or nil if it is no template.
func resourceTypes(path string) (types []string) {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() || info.Size() > maxScanned {
		return nil
	}
	src, err := os.ReadFile(path)
	var file struct {
		Resources yaml.Node `yaml:"Resources"`
	}
	if err != nil || !bytes.Contains(src, []byte("Resources")) || yaml.Unmarshal(src, &file) != nil {
		return nil
	}
	for _, node := range file.Resources.Content {
		var r struct {
			Type string `yaml:"Type"`
		}
		if node.Kind == yaml.MappingNode && node.Decode(&r) == nil && r.Type != "" {
			types = append(types, r.Type)
		}
	}
	return types
}
