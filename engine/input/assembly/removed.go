package assembly

import (
	"path/filepath"
	"slices"
	"strings"
)

// Cache has assemblies by their folders. An unreadable one is nil.
type Cache map[string]*Assembly

// Removed reports whether the assembly that once had a template now lacks its stack. The CDK leaves old files, so only manifests count.
func (c Cache) Removed(template, stack string) bool {
	dir := Root(template)
	if _, seen := c[dir]; !seen {
		c[dir], _ = Read(dir) // a missing or broken assembly proves nothing
	}
	return c[dir] != nil && !c[dir].Has(stack)
}

// Root returns the folder of the assembly that a template was written to, even if its stage is gone.
func Root(template string) string {
	dir := filepath.Dir(template)
	for strings.HasPrefix(filepath.Base(dir), "assembly-") {
		dir = filepath.Dir(dir)
	}
	return dir
}

// Has reports whether a stack has this name in the account.
func (a *Assembly) Has(name string) bool {
	return slices.ContainsFunc(a.Stacks, func(s *Stack) bool { return s.Name == name })
}
