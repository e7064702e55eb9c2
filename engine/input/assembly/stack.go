package assembly

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/asset"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// Stack is one stack of an assembly.
type Stack struct {
	Path            string // in the app: Prod/Base
	Name            string // in the account: Prod-Base
	Template        string
	Account, Region string // empty for the caller's
	LookupRole      string // the ARN of the bootstrap's role for reads, with placeholders; may be ""
	Parameters      map[string]string
	Tags            map[string]string
	Protected       bool
	Needs           []*Stack
	Assets          []asset.Asset // without the stack's own template
	Notes           []words.Message
	Annotations     []words.Message // the app's own warnings and remarks
	Assembly        *Assembly

	errors     []error
	marks      []string          // the error annotations that are marks of missing lookups
	constructs map[string]string // by logical ID
	traces     map[string][]any  // by construct: the calls that have made it, the innermost first
}

func (a *Assembly) newStack(dir, id string, art artifact) (*Stack, error) {
	p := art.Properties
	s := &Stack{Assembly: a, Name: cmp.Or(p.StackName, id), Template: filepath.Join(dir, p.TemplateFile),
		Parameters: p.Parameters, Tags: p.Tags, Protected: p.TerminationProtection, LookupRole: p.LookupRole.Arn,
		constructs: map[string]string{}, traces: map[string][]any{}}
	s.Path = strings.TrimSuffix(cmp.Or(art.DisplayName, id), " ("+s.Name+")")
	account, region, _ := strings.Cut(strings.TrimPrefix(art.Environment, "aws://"), "/")
	s.Account = strings.TrimPrefix(account, "unknown-account")
	s.Region = strings.TrimPrefix(region, "unknown-region")
	if len(p.NotificationArns) > 0 {
		s.Notes = append(s.Notes, words.AssemblyTopics.With(s.Path))
	}
	s.readMetadata(art.Metadata)
	if art.AdditionalMetadataFile == "" {
		return s, nil
	}
	var more metadata
	err := readJSON(filepath.Join(dir, art.AdditionalMetadataFile), &more)
	s.readMetadata(more)
	return s, err
}

func (s *Stack) readMetadata(m metadata) {
	legacy := false
	for _, construct := range slices.Sorted(maps.Keys(m)) {
		for _, entry := range m[construct] {
			path := strings.TrimPrefix(construct, "/")
			switch entry.Type {
			case "aws:cdk:error":
				s.annotate(path, entry.Data, true)
			case "aws:cdk:warning":
				s.annotate(path, entry.Data, false)
			case "aws:cdk:info":
				s.Annotations = append(s.Annotations, words.AssemblyNote.With(path, oneLine(entry.Data)))
			case "aws:cdk:logicalId":
				s.constructs[fmt.Sprint(entry.Data)] = construct
			case "aws:cdk:creationStack":
				s.traces[construct], _ = entry.Data.([]any)
			case "aws:cdk:asset":
				legacy = true
			}
		}
	}
	if legacy {
		s.errors = append(s.errors, words.AssemblyLegacy.With(s.Path))
	}
}

func (s *Stack) annotate(construct string, message any, isError bool) {
	text := fmt.Sprint(message)
	switch {
	case !isError:
		s.Annotations = append(s.Annotations, words.AssemblyWarning.With(construct, oneLine(text)))
	case s.Assembly.isMark(text):
		s.marks = append(s.marks, text)
	default:
		s.errors = append(s.errors, words.AssemblyError.With(construct, text))
	}
}

// oneLine lets a message fit a row of a list. The CDK breaks and indents its longer ones.
func oneLine(message any) string { return strings.Join(strings.Fields(fmt.Sprint(message)), " ") }

func (s *Stack) readAssets(file string) error {
	var m assetManifest
	err := readJSON(file, &m)
	for _, entries := range []map[string]assetEntry{m.Files, m.DockerImages} {
		for _, id := range slices.Sorted(maps.Keys(entries)) {
			s.addAsset(filepath.Dir(file), id, entries[id])
		}
	}
	return err
}

func (s *Stack) addAsset(dir, id string, e assetEntry) {
	a := asset.Asset{Name: cmp.Or(e.DisplayName, id[:min(len(id), 8)]), Path: cmp.Or(e.Source.Directory, e.Source.Path),
		Zip: e.Source.Packaging == "zip"}
	a.External = a.Path == ""
	a.KeepsLinksInside = cmp.Or(e.Source.Symlinks, followAllLinks) != followAllLinks
	if !a.External && !filepath.IsAbs(a.Path) {
		a.Path = filepath.Join(dir, a.Path)
	}
	if a.Path == s.Template {
		return
	}
	for _, name := range slices.Sorted(maps.Keys(e.Destinations)) {
		d := e.Destinations[name]
		if d.RepositoryName != "" {
			a.Image = &e.Source.Image
		}
		a.Store = cmp.Or(d.RepositoryName, d.BucketName)
		a.Key = cmp.Or(d.ImageTag, d.ObjectKey)
		a.Region = d.Region
		a.Role = d.AssumeRoleArn
		a.ExternalID = d.AssumeRoleExternalID
		s.Assets = append(s.Assets, a)
	}
}

// Constructs returns the construct path of each logical ID.
func (s *Stack) Constructs() iter.Seq2[string, string] {
	return func(yield func(id, construct string) bool) {
		for _, id := range slices.Sorted(maps.Keys(s.constructs)) {
			if !yield(id, strings.TrimPrefix(s.constructs[id], "/")) {
				return
			}
		}
	}
}

// TemplateFiles returns the stack's template and those of its nested stacks, which are assets.
func (s *Stack) TemplateFiles() []string {
	files := []string{s.Template}
	for _, a := range s.Assets {
		if strings.HasSuffix(a.Path, ".nested.template.json") {
			files = append(files, a.Path)
		}
	}
	return files
}

// CheckScope refuses an account or region other than the one that the app names.
func (s *Stack) CheckScope(sc resource.Scope) error {
	want := cmp.Or(s.Account, sc.Account) + "/" + cmp.Or(s.Region, sc.Region)
	if got := sc.Account + "/" + sc.Region; got != want {
		return words.StackInOtherScope.With(s.Path, want, got)
	}
	return nil
}

// LookupRoleFrom returns the ARN of the lookup role, for a caller in another account.
func (s *Stack) LookupRoleFrom(caller resource.Scope) string {
	return strings.NewReplacer("${AWS::Partition}", caller.Partition, "${AWS::AccountId}", s.Account,
		"${AWS::Region}", cmp.Or(s.Region, caller.Region)).Replace(s.LookupRole)
}

// assetsOutside names the assets that do not lie in the assembly. "cdk synth --no-staging" writes such paths, but so could somebody who hands over
// an assembly in order to get at the user's other files.
func (s *Stack) assetsOutside() (notes []words.Message) {
	var named []string
	root := followLinks(s.Assembly.Dir)
	for _, a := range s.Assets {
		if a.External {
			continue
		}
		path := followLinks(a.Path)
		if inner, err := filepath.Rel(root, path); err == nil && filepath.IsLocal(inner) {
			continue
		}
		if !slices.Contains(named, path) { // an asset is listed for each destination
			named = append(named, path)
			notes = append(notes, words.AssetOutside.With(s.Path, path))
		}
	}
	return notes
}

// followLinks returns the real path, as far as it exists.
func followLinks(path string) string {
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	if parent := filepath.Dir(path); parent != path {
		return filepath.Join(followLinks(parent), filepath.Base(path))
	}
	return path
}
