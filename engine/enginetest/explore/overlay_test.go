//go:build long

package explore_test

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// bugVariable names the seeded bug that a build with the overlay switches on.
const bugVariable = "RECLAIM_SEEDED_BUG"

const markerPrefix = "//seed:"

// mutation returns a part of a statement and the source to put around it. on is an expression that is true while the bug is on.
type mutation func(s ast.Stmt, on string) (part ast.Node, prefix, suffix string)

func before(code string) mutation {
	return func(s ast.Stmt, on string) (ast.Node, string, string) { return s, "if " + on + " {" + code + "};", "" }
}

func after(code string) mutation {
	return func(s ast.Stmt, on string) (ast.Node, string, string) { return s, "", "; if " + on + " {" + code + "}" }
}

func skip(s ast.Stmt, on string) (ast.Node, string, string) { return s, "if !" + on + " {", "}" }

// when replaces the condition of an if or a case.
func when(condition string) mutation {
	return func(s ast.Stmt, on string) (part ast.Node, prefix, suffix string) {
		switch s := s.(type) {
		case *ast.IfStmt:
			part = s.Cond
		case *ast.CaseClause:
			part = s.List[0]
		}
		return part, on + " && (" + condition + ") || !" + on + " && (", ")"
	}
}

var always, never = when("true"), when("false")

// overlay is the marked source with all seeded bugs in it, each behind a switch.
type overlay struct {
	sources map[string]string // by path
	files   map[string]string // by marker
}

func newOverlay(t *testing.T) *overlay {
	o := &overlay{map[string]string{}, map[string]string{}}
	for _, dir := range []string{"engine", "store"} {
		must(t, fs.WalkDir(os.DirFS(root), dir, func(path string, _ fs.DirEntry, err error) error {
			if strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go") {
				o.seed(t, path)
			}
			return err
		}))
	}
	for _, m := range mutants {
		if o.files[m.marker] == "" {
			t.Errorf("%q: no file has %s%s", m.name, markerPrefix, m.marker)
		}
	}
	return o
}

func (o *overlay) seed(t *testing.T, path string) {
	raw, err := os.ReadFile(filepath.Join(root, path))
	must(t, err)
	source := string(raw)
	if !strings.Contains(source, markerPrefix) {
		return
	}
	file, err := parser.ParseFile(token.NewFileSet(), path, raw, parser.ParseComments|parser.SkipObjectResolution)
	must(t, err)
	inserts := map[token.Pos]string{}
	for marker, statement := range markedStatements(file) {
		own := slices.DeleteFunc(slices.Clone(mutants), func(m mutant) bool { return m.marker != marker })
		if len(own) == 0 || o.files[marker] != "" {
			t.Errorf("%s: the marker %s is unused or repeated", path, marker)
		}
		o.files[marker] = path
		for _, m := range own {
			part, prefix, suffix := m.mutation(statement, fmt.Sprintf("(seededBug == %q)", m.name))
			if part == nil {
				t.Fatalf("%s: %q does not fit the statement after its marker", path, m.name)
			}
			inserts[part.Pos()] += prefix
			inserts[part.End()] = suffix + inserts[part.End()]
		}
	}
	for _, pos := range slices.Backward(slices.Sorted(maps.Keys(inserts))) {
		source = source[:pos-file.FileStart] + inserts[pos] + source[pos-file.FileStart:]
	}
	o.sources[path] = source
	switchFile := filepath.Join(filepath.Dir(path), "seeded.go")
	o.sources[switchFile] = fmt.Sprintf(`package %s; import "os"; var seededBug = os.Getenv(%q)`, file.Name, bugVariable)
}

// markedStatements returns the first statement after each marker.
func markedStatements(file *ast.File) map[string]ast.Stmt {
	marked := map[string]ast.Stmt{}
	for _, group := range file.Comments {
		for _, comment := range group.List {
			if marker, ok := strings.CutPrefix(comment.Text, markerPrefix); ok {
				marked[marker] = statementAfter(file, comment.End())
			}
		}
	}
	return marked
}

func statementAfter(file *ast.File, pos token.Pos) ast.Stmt {
	for n := range ast.Preorder(file) {
		_, block := n.(*ast.BlockStmt)
		if s, ok := n.(ast.Stmt); ok && !block && s.Pos() > pos {
			return s
		}
	}
	return nil
}

// write returns the file for go build's -overlay.
func (o *overlay) write(t *testing.T) string {
	dir, replace := t.TempDir(), map[string]string{}
	for path, source := range o.sources {
		original, err := filepath.Abs(filepath.Join(root, path))
		must(t, err)
		replace[original] = filepath.Join(dir, strings.ReplaceAll(path, "/", "-"))
		must(t, os.WriteFile(replace[original], []byte(source), 0o600))
	}
	index, err := json.Marshal(map[string]any{"Replace": replace})
	must(t, err)
	file := filepath.Join(dir, "overlay.json")
	must(t, os.WriteFile(file, index, 0o600))
	return file
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
