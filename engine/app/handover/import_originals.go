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

// originalsOf returns other copies of the stack's templates, from which cfn.Remembering restores the non-ASCII
// characters that GetTemplate replaces with "?". In order of preference, they are the user's source template, the files
// that earlier imports saved (which the user may have corrected), and the templates in the store.
//
// A wrong copy cannot make the import change a resource, because the last step checks its change set first (S50).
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
	imports := lists.Where(runs, (*record.Run).BeginsTrial)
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

// savedFiles returns the paths of the templates that imports of the stack have saved. out is the value of --out.
func (im *Import) savedFiles(out string) []string {
	return slices.Concat(im.savedIn(im.folderOfScope(out)), im.savedIn(out))
}

// savedIn returns the files that imports of the stack have saved in a folder or in its fallback folders (see
// firstAside), newest first.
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
