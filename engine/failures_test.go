package engine

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

func TestEveryFailureNamesTestsThatExist(t *testing.T) {
	b, err := os.ReadFile("../testdata/failures.md")
	if err != nil {
		t.Fatal(err)
	}
	rows, sources := 0, map[string]*source{}
	for n, line := range strings.Split(string(b), "\n") {
		if !strings.HasPrefix(line, "|") || strings.HasPrefix(line, "| what went wrong") || strings.HasPrefix(line, "|---") {
			continue
		}
		rows++
		cells := strings.Split(strings.Trim(line, "| "), " | ")
		named := testName.FindAllStringSubmatch(cells[len(cells)-1], -1)
		if len(cells) != 4 || len(named) == 0 || strings.Count(cells[len(cells)-1], "`") != 2*len(named) {
			t.Errorf("line %d: want four cells, the last with test names: %s", n+1, line)
		}
		for _, m := range named {
			dir, test, of := m[1], m[2], strings.TrimPrefix(m[3], "/")
			if sources[dir] == nil {
				sources[dir] = parseTests(t, "../"+dir)
			}
			if why := sources[dir].lacks(test, of); why != "" {
				t.Errorf("line %d: %s: %s", n+1, m[0], why)
			}
		}
	}
	if rows < 80 {
		t.Errorf("%d failures are listed, want at least 80", rows)
	}
}

var testName = regexp.MustCompile("`([a-z0-9/]+): (Test\\w+)(/[^`]+)?`")

// source has the test names and string literals of a package.
type source struct {
	tests, texts map[string]bool
}

// lacks returns why a test or case is missing, or "".
func (s *source) lacks(test, of string) string {
	switch {
	case !s.tests[test]:
		return "there is no such test"
	case test == "TestScripts":
		if _, err := os.Stat("../testdata/scripts/" + of + ".txtar"); err != nil {
			return err.Error()
		}
	case of != "" && !s.texts[of]:
		return "the package has no case of this name"
	}
	return ""
}

// parseTests reads the tests in dir and its conformance suite.
func parseTests(t *testing.T, dir string) *source {
	t.Helper()
	s := &source{map[string]bool{}, map[string]bool{}}
	files, err := filepath.Glob(filepath.Join(dir, "*_test.go"))
	if err != nil || len(files) == 0 {
		t.Errorf("%s has no tests: %v", dir, err)
	}
	suite, err := filepath.Glob(filepath.Join(dir, filepath.Base(dir)+"test", "*.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range append(files, suite...) {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncDecl:
				if n.Recv == nil {
					s.tests[n.Name.Name] = true
				}
			case *ast.BasicLit:
				if text, err := strconv.Unquote(n.Value); err == nil && n.Kind == token.STRING {
					s.texts[text] = true
				}
			}
			return true
		})
	}
	return s
}
