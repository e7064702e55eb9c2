package command_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"reclaim/engine/enginetest/seeded"
	"reclaim/engine/support/command"
	"reclaim/ui/text/clean"
)

// A printed command must survive pasting into a shell.
func TestQuotedWordsSurviveAShell(t *testing.T) {
	bash, err := exec.LookPath("bash")
	if err != nil {
		t.Skip("skipped: needs bash")
	}
	for _, word := range []string{"orders-prod", "a b", "it's", "$(reboot)", "`id`", "", "a\x1b[31m", "role\u202egpj", "größe",
		"Secret=…", "a\nb", `\x41`} {
		line := command.Shell("printf", "%s", word)
		if d := cmp.Diff(line, clean.Clean(line)); d != "" {
			t.Errorf("%q: the line has control characters: %s", word, d)
		}
		out, err := exec.Command(bash, "-c", line).Output()
		if err != nil || string(out) != word {
			t.Errorf("%s: got %q, %v; want %q", line, out, err, word)
		}
	}
}

func TestPathsInAnyScriptNeedOnlyPlainQuotes(t *testing.T) {
	for _, word := range []string{"größe/it's.yaml", "gro\u0308ße", "注文/テンプレート.yaml", "заказы", "हिन्दी", "🚀"} {
		line := command.Shell("printf", "%s", word)
		out, err := exec.Command("sh", "-c", line).Output()
		if err != nil || string(out) != word || strings.Contains(line, "$'") || clean.Clean(line) != line {
			t.Errorf("%s: got %q, %v; want %q", line, out, err, word)
		}
	}
}

func TestShellLinesHaveNoControlCharacters(t *testing.T) {
	seeded.Check(t, func(t *rapid.T) {
		word := string(rapid.SliceOf(rapid.Byte()).Draw(t, "word"))
		if line := command.Shell("reclaim", word); clean.Clean(line) != line {
			t.Fatalf("%q", line)
		}
	})
}

func TestALineRepeatsTheGlobalFlags(t *testing.T) {
	f := command.Flags{"--store", "/a b", "--region", "eu-west-1"}
	if got, want := f.Line("recover", "orders"), "reclaim recover orders --store '/a b' --region eu-west-1"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if got, want := command.Flags(nil).Line("plan", command.Secret("Key")), "reclaim plan 'Key=…'"; got != want || !command.IsSecret("Key=…") {
		t.Errorf("got %s, want %s, recognized as a placeholder", got, want)
	}
}

// handwritten matches a full command inside a string.
var handwritten = regexp.MustCompile(`\breclaim (validate|plan|show|deploy|recover|rollback|drift|output|history|destroy|` +
	`status|orphans|hold|state|types|sim|demo|completion|man|version)\b`)

// A hard-coded command would lack flags and quoting. Help texts in backquotes are exempt.
func TestNoStringHardCodesACommand(t *testing.T) {
	root := "../../.."
	read := 0
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		b, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		set := token.NewFileSet()
		f, err := parser.ParseFile(set, path, b, 0)
		if err != nil {
			return err
		}
		read++
		ast.Inspect(f, func(n ast.Node) bool {
			if l, ok := n.(*ast.BasicLit); ok && l.Kind == token.STRING && l.Value[0] == '"' && handwritten.MatchString(l.Value) {
				t.Errorf("%s: %s: make the command with command.Flags.Line", set.Position(l.Pos()), l.Value)
			}
			return true
		})
		return nil
	})
	if err != nil || read < 100 {
		t.Fatalf("read %d files: %v", read, err)
	}
}
