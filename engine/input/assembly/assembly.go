// Package assembly runs CDK apps and reads the cloud assemblies that they write.
//
// An app exits with 0 even if its templates have dummy values or errors, so this package checks for both (S52).
// It must never pass off an old or half-written assembly as the app's output. Start with App.Synthesize and Read.
package assembly

import (
	"errors"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"

	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// newestVersion is the newest schema that was tested. The CDK raises it with every new field, so newer ones are only noted.
const newestVersion = 56

// Assembly is the output of a CDK app, with all its stages.
type Assembly struct {
	Dir     string
	Stacks  []*Stack // each after those that it depends on
	Missing []Lookup
	Notes   []words.Message
	// VersionNotes says that the assembly is newer than Reclaim knows, if it is.
	VersionNotes words.Messages
	// FailedLookups says why some of Missing could not be looked up.
	FailedLookups words.Messages
	// AppDir and Context say how the app was run. They are empty for an assembly that was only read.
	AppDir  string
	Context []string

	defined []*Stack // see read
	errors  []error  // validation errors that belong to no stack, and so refuse every stack

	findPipelines sync.Once
	pipelines     map[string]*Stack // see deployedByPipelines
}

// Repeatable reports whether running the app above the assembly, with no flags, gives it again.
func (a *Assembly) Repeatable() bool {
	dir, ok := AppAbove(a.Dir)
	return ok && dir == a.AppDir && len(a.Context) == 0
}

// Read reads the assembly in a folder.
func Read(dir string) (*Assembly, error) {
	if !exists(filepath.Join(dir, manifestName)) {
		return nil, words.NoAssembly.With(dir)
	}
	a := &Assembly{Dir: dir}
	defined, err := a.read(dir)
	if err != nil {
		return nil, err
	}
	a.defined = defined
	if len(a.Stacks) == 0 {
		return nil, words.AssemblyEmpty.With(dir)
	}
	err = a.readReport()
	a.locateMarks()
	return a, err
}

// read adds the stacks of the app or stage in a folder. If a lookup is missing, it also returns those stacks in the
// order in which the app defines them. Stacks come before stages, because a manifest does not record how they mix.
func (a *Assembly) read(dir string) (defined []*Stack, _ error) {
	var m manifest
	file := filepath.Join(dir, manifestName)
	if err := readJSON(file, &m); err != nil {
		return nil, err
	}
	major, _, _ := strings.Cut(m.Version, ".")
	if n, err := strconv.Atoi(major); err == nil && n > newestVersion && dir == a.Dir {
		a.VersionNotes = words.Messages{words.AssemblyNewer.With(m.Version, newestVersion)}
	}
	for _, l := range m.Missing {
		if !slices.ContainsFunc(a.Missing, func(known Lookup) bool { return known.Key == l.Key }) {
			a.Missing = append(a.Missing, l)
		}
	}
	added := map[string]*Stack{}
	stages := map[string][]*Stack{}
	for _, id := range slices.Sorted(maps.Keys(m.Artifacts)) {
		var err error
		switch art := m.Artifacts[id]; art.Type {
		case stackArtifact:
			_, err = a.add(dir, &m, id, added)
		case assemblyArtifact:
			if name := art.Properties.DirectoryName; !filepath.IsLocal(name) || filepath.Clean(name) == "." {
				return nil, words.AssemblyStage.With(file, id)
			}
			stages[id], err = a.read(filepath.Join(dir, art.Properties.DirectoryName))
		case assetsArtifact, "cdk:tree", "cdk:feature-flag-report":
		default:
			err = words.AssemblyArtifact.With(file, id, art.Type)
		}
		if err != nil {
			return nil, err
		}
	}
	if len(a.Missing) == 0 { // Only marks need the order, which costs a second pass over the manifest.
		return nil, nil
	}
	ids, err := artifactOrder(file)
	var staged []*Stack
	for _, id := range ids {
		if s := added[id]; s != nil {
			defined = append(defined, s)
		}
		staged = append(staged, stages[id]...)
	}
	return append(defined, staged...), err
}

// add appends a stack after its dependencies. In added, nil marks the stacks that are still waiting for theirs.
func (a *Assembly) add(dir string, m *manifest, id string, added map[string]*Stack) (*Stack, error) {
	if s, seen := added[id]; s != nil {
		return s, nil
	} else if seen {
		return nil, words.AssemblyCycle.With(id)
	}
	added[id] = nil
	s, err := a.newStack(dir, id, m.Artifacts[id])
	for _, name := range m.Artifacts[id].Dependencies {
		switch dep, known := m.Artifacts[name]; {
		case err != nil:
		case !known:
			err = words.AssemblyDependency.With(id, name)
		case dep.Type == assetsArtifact:
			err = s.readAssets(filepath.Join(dir, dep.Properties.File))
		case dep.Type == stackArtifact:
			var before *Stack
			before, err = a.add(dir, m, name, added)
			s.Needs = append(s.Needs, before)
		}
	}
	s.Notes = append(s.Notes, s.assetsOutside()...)
	added[id] = s
	a.Stacks = append(a.Stacks, s)
	return s, err
}

// Owning returns the assembly and the stack that a template file belongs to, or nil.
func Owning(template string) (*Assembly, *Stack, error) {
	dir := filepath.Dir(template)
	if !manifestLists(dir, filepath.Base(template)) {
		return nil, nil, nil
	}
	a, err := Read(outermost(dir))
	if err != nil {
		return nil, nil, err
	}
	for _, s := range a.Stacks {
		if s.Template == template {
			return a, s, nil
		}
	}
	return nil, nil, nil
}

// outermost returns the folder of the assembly that a folder is a stage of, however deep, or else that folder.
func outermost(dir string) string {
	for dir != filepath.Dir(dir) && manifestLists(filepath.Dir(dir), filepath.Base(dir)) {
		dir = filepath.Dir(dir)
	}
	return dir
}

// manifestLists reports whether dir has a manifest with this template or stage. Other tools also write files named
// manifest.json.
func manifestLists(dir, name string) bool {
	var m manifest
	optional.Step(readJSON(filepath.Join(dir, manifestName), &m)) // What could be decoded is enough to tell.
	for _, art := range m.Artifacts {
		if art.Properties.TemplateFile == name || art.Properties.DirectoryName == name {
			return true
		}
	}
	return false
}

// Check returns every reason why these stacks must not be deployed.
func (a *Assembly) Check(stacks ...*Stack) error {
	errs := append(a.missingFor(stacks), a.errors...)
	for _, s := range stacks {
		errs = append(errs, s.errors...)
	}
	if errs == nil {
		return nil
	}
	return &RefusedError{errs}
}

// RefusedError lists why an assembly must not be deployed.
type RefusedError struct{ Reasons []error }

func (e *RefusedError) Error() string { return errors.Join(e.Reasons...).Error() }

// Unwrap returns the reasons.
func (e *RefusedError) Unwrap() []error { return e.Reasons }

// Select returns the stacks that some words mean, in order; see Meant. No words select every stack.
func (a *Assembly) Select(typed []string) ([]*Stack, error) {
	for _, word := range typed {
		if len(Meant(a.Stacks, (*Stack).Place, word)) == 0 {
			return nil, words.NoStackMatches.With(word, strings.Join(Paths(a.Stacks), ", "))
		}
	}
	return Meant(a.Stacks, (*Stack).Place, typed...), nil
}

// WithDependencies adds the stacks that the given ones depend on.
func (a *Assembly) WithDependencies(stacks []*Stack) []*Stack {
	for _, s := range slices.Backward(a.Stacks) {
		if slices.Contains(stacks, s) {
			stacks = slices.Concat(stacks, s.Needs)
		}
	}
	return slices.DeleteFunc(slices.Clone(a.Stacks), func(s *Stack) bool { return !slices.Contains(stacks, s) })
}

// Paths returns the path of each stack.
func Paths(stacks []*Stack) []string {
	var paths []string
	for _, s := range stacks {
		paths = append(paths, s.Path)
	}
	return paths
}

// Cache has assemblies by their folders. An unreadable one is nil.
type Cache map[string]*Assembly

// Removed reports whether the assembly that once had a template now lacks its stack. The CDK leaves old files, so only manifests count.
func (c Cache) Removed(template, stack string) bool {
	dir := Root(template)
	if _, seen := c[dir]; !seen {
		c[dir] = optional.Value(Read(dir)) // a missing or broken assembly proves nothing
	}
	return c[dir] != nil && !c[dir].Has(stack)
}

// Has reports whether a stack has this name in the account.
func (a *Assembly) Has(name string) bool {
	return slices.ContainsFunc(a.Stacks, func(s *Stack) bool { return s.Name == name })
}
