package handover

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// originalsOf returns the templates that may have the characters which GetTemplate loses: the user's own, the saved
// files, which the user may have corrected, and then the stored ones. A wrong one changes no resource, since the last step checks its
// change set (S50).
func (ho *Handover) originalsOf(ctx context.Context, im *Import, out string) (templates [][]byte) {
	listed := im.opened.Project.Entry(im.Stack.Name)
	files := []string{listed.Template}
	if s := im.member.Request.CDK; s != nil {
		files = []string{s.Template}
	}
	for _, file := range append(files, im.savedFiles(out)...) {
		text, err := os.ReadFile(file)
		if err == nil { // An import needs none of these files.
			templates = append(templates, text)
		}
	}
	return append(templates, ho.importedTemplates(ctx, im)...)
}

// importedTemplates returns the templates that the last import stored. The files on disk may have been edited since.
func (ho *Handover) importedTemplates(ctx context.Context, im *Import) (templates [][]byte) {
	runs := optional.Value(ho.Runs(ctx, im.Stack))
	imports := lists.Where(runs, (*record.Execution).BeginsTrial)
	if len(imports) == 0 {
		return nil
	}
	s, err := ho.planner.LoadStored(ctx, im.opened, runs, imports[len(imports)-1])
	if err != nil { // Most templates lose no characters, and the files on disk may cover the rest.
		return nil
	}
	for _, prefix := range lists.SortedKeys(s.Source.Templates) {
		templates = append(templates, []byte(s.Source.Templates[prefix].Text))
	}
	return templates
}

// savedFiles returns the templates that imports of the stack have saved with that --out.
func (im *Import) savedFiles(out string) []string {
	return slices.Concat(im.savedIn(im.folderOfScope(out)), im.savedIn(out))
}

// savedIn returns the files that imports of the stack have saved in a folder or set aside there, newest first.
func (im *Import) savedIn(folder string) []string {
	files := cfn.SavedTemplates(folder, im.Stack.Name)
	for n := firstAside; ; n++ {
		aside := cfn.SavedTemplates(im.folderAside(folder, n), im.Stack.Name)
		if len(aside) == 0 {
			return files
		}
		files = slices.Concat(aside, files)
	}
}

func (im *Import) folderOfScope(folder string) string {
	return filepath.Join(folder, im.Stack.Scope.Account+"-"+im.Stack.Scope.Region)
}

// firstAside is the number of the first fallback folder, STACK-2, which is used if a template's usual file name is taken.
const firstAside = 2

func (im *Import) folderAside(folder string, n int) string {
	return filepath.Join(folder, fmt.Sprintf("%s-%d", im.Stack.Name, n))
}
