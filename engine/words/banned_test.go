package words

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

func TestBannedFindsWordsButNotNames(t *testing.T) {
	for text, want := range map[string]int{
		"Adopted by e-1; the verdict is open (row 5w)":              3,
		"--take-hold e-1 --decide A=abandon reclaim:nonce":          0,
		"yours: a threshold of 2 hours, a lookup, 2 different ones": 0,
	} {
		if got := Banned(text); len(got) != want {
			t.Errorf("%q: found %q", text, got)
		}
	}
}

// notForUsers are folders of test support, and the simulator, which repeats AWS's own messages.
var notForUsers = []string{"testdata", "bench", "crash", "explore", "providertest", "storetest", "awssim"}

// codeValues are in stores and JSON, so they cannot change. Screens translate them.
var codeValues = []string{"not ours any more"}

func TestNoTextInTheSourceHasABannedWord(t *testing.T) {
	files, checked := token.NewFileSet(), 0
	visit := func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && slices.Contains(notForUsers, d.Name()):
			return fs.SkipDir
		case !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") || d.Name() == "banned.go":
			return nil
		}
		file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		eachPhrase(file, func(at token.Pos, text string) {
			checked++
			if found := Banned(jsonPath.ReplaceAllString(text, "")); len(found) > 0 && !slices.Contains(codeValues, text) {
				t.Errorf("%s: %q in %.100q", files.Position(at), found, text)
			}
		})
		return nil
	}
	for _, root := range []string{"engine", "providers", "store", "ui"} {
		if err := filepath.WalkDir(filepath.Join("..", "..", root), visit); err != nil {
			t.Fatal(err)
		}
	}
	if checked < len(sentences) {
		t.Errorf("only %d texts were checked", checked)
	}
}

// jsonPath matches a member's name in an error's position, such as .tombstones[3].
var jsonPath = regexp.MustCompile(`\.\w+\[`)

// eachPhrase visits the string literals of several words, except code values: typed constants and map keys.
func eachPhrase(root ast.Node, visit func(token.Pos, string)) {
	ast.Inspect(root, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.Field:
			return false
		case *ast.ValueSpec:
			return n.Type == nil
		case *ast.KeyValueExpr:
			eachPhrase(n.Value, visit)
			return false
		case *ast.BasicLit:
			if text, err := strconv.Unquote(n.Value); err == nil && strings.Contains(text, " ") {
				visit(n.Pos(), text)
			}
		}
		return true
	})
}
