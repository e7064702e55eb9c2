package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strings"

	"reclaim/engine/enginetest/testtool"
)

// A condition is an operand of && or || that does not itself consist of such operands.
type condition struct {
	id       int
	position token.Position
	text     string
}

func (c condition) String() string { return fmt.Sprintf("%s  %s", c.position, c.text) }

// switchSource is the file that each mutated package gains. Its environment variable has the form IDS:TRACE. IDS are
// the dropped conditions. If TRACE names a file, the program appends the ID of each condition that is ever decisive:
// false as an operand of &&, or true as an operand of ||.
const switchSource = `package %[1]s

import (
	"os"
	"strconv"
	"strings"
	"sync"
)

var droppedIDs, conditionTrace, _ = strings.Cut(os.Getenv(%[3]q), ":")

var droppedConditions = func() (dropped [%[2]d]bool) {
	for _, field := range strings.Fields(droppedIDs) {
		id, err := strconv.Atoi(field)
		if err != nil {
			panic(err)
		}
		dropped[id] = true
	}
	return dropped
}()

var tracedConditions [%[2]d]sync.Once

func traceCondition(id int) bool {
	if conditionTrace == "" {
		return true
	}
	tracedConditions[id].Do(func() {
		file, err := os.OpenFile(conditionTrace, os.O_WRONLY|os.O_APPEND, 0)
		if err != nil {
			panic(err)
		}
		defer file.Close()
		if _, err := file.WriteString(strconv.Itoa(id) + " "); err != nil {
			panic(err)
		}
	})
	return true
}
`

// instrument puts each condition of a file behind a switch, and numbers the conditions from firstID. A dropped
// condition is not evaluated. Line numbers do not change, so a stack trace still matches the source.
func instrument(name string, source []byte, firstID int) ([]byte, []condition, error) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, name, source, parser.SkipObjectResolution)
	if err != nil {
		return nil, nil, err
	}
	var found []condition
	insertions := map[int]string{} // by byte offset
	for node := range ast.Preorder(file) {
		parent, ok := node.(*ast.BinaryExpr)
		if !ok || !isLogical(parent) {
			continue
		}
		prefix := "(droppedConditions[%d] || "
		suffix := " || !traceCondition(%d))"
		if parent.Op == token.LOR {
			prefix = "(!droppedConditions[%d] && "
			suffix = " && traceCondition(%d))"
		}
		for _, operand := range []ast.Expr{parent.X, parent.Y} {
			if isLogical(operand) {
				continue
			}
			id := firstID + len(found)
			start := files.Position(operand.Pos())
			end := files.Position(operand.End())
			insertions[start.Offset] += fmt.Sprintf(prefix, id)
			insertions[end.Offset] += fmt.Sprintf(suffix, id)
			text := strings.Join(strings.Fields(string(source[start.Offset:end.Offset])), " ")
			found = append(found, condition{id: id, position: start, text: text})
		}
	}
	var out []byte
	for offset, char := range source {
		out = append(out, char)
		out = append(out, insertions[offset+1]...)
	}
	return out, found, nil
}

func isLogical(e ast.Expr) bool {
	binary, ok := ast.Unparen(e).(*ast.BinaryExpr)
	return ok && (binary.Op == token.LAND || binary.Op == token.LOR)
}

// writeOverlay writes instrumented copies of the folders' files for `go build -overlay`, and returns their conditions.
// Every condition gets a switch, so that Go's build cache serves any seed.
func (b build) writeOverlay() ([]condition, error) {
	var all []condition
	sources := map[string][]byte{}
	for _, folder := range b.folders {
		names, err := filepath.Glob(filepath.Join(folder, "*.go"))
		if err != nil {
			return nil, err
		}
		for _, name := range names {
			if strings.HasSuffix(name, "_test.go") {
				continue
			}
			source, err := os.ReadFile(name)
			if err != nil {
				return nil, err
			}
			instrumented, found, err := instrument(name, source, len(all))
			if err != nil {
				return nil, err
			}
			sources[name] = instrumented
			all = append(all, found...)
		}
	}
	for _, folder := range b.folders {
		source := fmt.Appendf(nil, switchSource, filepath.Base(folder), len(all), testtool.MutantsVariable)
		sources[filepath.Join(folder, "dropped_conditions.go")] = source
	}
	return all, b.saveOverlay(sources)
}

func (b build) saveOverlay(sources map[string][]byte) error {
	copies := map[string]string{}
	for name, source := range sources {
		copies[name] = filepath.Join(b.dir, strings.ReplaceAll(name, "/", "-"))
		if err := os.WriteFile(copies[name], source, 0o600); err != nil {
			return err
		}
	}
	overlay, err := json.Marshal(struct{ Replace map[string]string }{copies})
	if err != nil {
		return err
	}
	return os.WriteFile(b.overlay(), overlay, 0o600)
}
