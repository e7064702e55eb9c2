package e2e

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A page runs from top to bottom in one shell, in a new folder, with the simulated cloud as its AWS. It may have these blocks:
//
//	```sh                    one command a line
//	```console               commands after "$ ", each followed by its output; … stands for any text
//	<!-- file: NAME -->      before a block that is saved as that file
//	<!-- setup: NAME -->     before a block that needs testdata/docs/NAME.sh to run first
//	<!-- screen: NAME -->    before a screen, which the tests of ui/tui compare
//	<!-- terminal -->        before commands that run on a terminal of 80 columns, instead of printing to a file
//	<!-- diagram -->         before a drawing
//	<!-- generated -->       before a text that `make golden` writes
//	<!-- pipeline: NAME -->  before a file of a CI system, which pipelines_test.go runs
//
// The line <!-- keys: NAME --> follows prose that has the reader use the terminal UI; see keyStories.
// A command must exit 0, or end in "# exit N". One that ends in "# answer WORD" runs on a terminal, where that word is typed.
// make and go need a checkout, so .ci/tasks/commands runs them, also those in the prose.
type docPage struct {
	steps    []docStep
	mentions []docStep
}

// docStep is a file to save or a command.
type docStep struct {
	line       int
	file, text string
	command    string
	keys       string // the name of one of keyStories
	answer     string
	onTerminal bool
	output     []string
	exit       int
}

var (
	blockComment  = regexp.MustCompile(`^<!-- (file|setup|screen|terminal|diagram|generated|pipeline)(?:: (\S+))? -->$`)
	keysComment   = regexp.MustCompile(`^<!-- keys: (\S+) -->$`)
	exitComment   = regexp.MustCompile(`# exit (\d+)$`)
	answerComment = regexp.MustCompile(`# answer (\w+)$`)
	inlineCode    = regexp.MustCompile("`([^`]+)`")
	otherBlock    = regexp.MustCompile("^[ >]*(```|~~~|<pre)")
	indented      = regexp.MustCompile(`^(    |\t)`)
	reclaimLine   = regexp.MustCompile(`(?m)^[ $]*reclaim `)
)

// parsePage refuses any other block, because it could hide an untested command.
func parsePage(text string) (docPage, error) {
	var p docPage
	lines := strings.Split("\n"+text, "\n") // so that an index is a line number
	comparesTools := false
	for i := 1; i < len(lines); i++ {
		line := lines[i]
		if language, fenced := strings.CutPrefix(line, "```"); fenced {
			length := slices.Index(lines[i+1:], "```")
			if length < 0 {
				return p, fmt.Errorf("line %d: the block does not end", i)
			}
			if err := p.addBlock(i, lines[i-1], language, lines[i+1:][:length]); err != nil {
				return p, fmt.Errorf("line %d: %w", i, err)
			}
			i += length + 1
			continue
		}
		if otherBlock.MatchString(line) || lines[i-1] == "" && indented.MatchString(line) {
			return p, fmt.Errorf("line %d: a block must start with ``` in the first column", i)
		}
		if m := keysComment.FindStringSubmatch(line); m != nil {
			p.steps = append(p.steps, docStep{line: i, keys: m[1]})
		}
		// In a table whose last column is `reclaim`, the others have the commands of other tools.
		if comparesTools = strings.HasSuffix(line, "| `reclaim` |") || comparesTools && line != ""; comparesTools {
			line = line[strings.LastIndex(line, "| ")+1:]
		}
		for _, m := range inlineCode.FindAllStringSubmatch(line, -1) {
			p.mentions = append(p.mentions, docStep{line: i, command: m[1]})
		}
	}
	return p, nil
}

func (p *docPage) addBlock(line int, comment, language string, block []string) error {
	onTerminal := false
	if m := blockComment.FindStringSubmatch(comment); m != nil {
		text := strings.Join(block, "\n") + "\n"
		switch kind, name := m[1], m[2]; {
		case kind == "setup":
			p.steps = append(p.steps, docStep{line: line - 1, command: `set -e; . "$SETUP/` + name + `.sh"; set +e`, output: []string{"…"}})
		case kind == "terminal":
			onTerminal = true
		case kind == "screen", kind == "generated", kind == "pipeline": // other tests check these
			return nil
		case reclaimLine.MatchString(text):
			return errors.New("a command in a block that does not run")
		case kind == "file":
			p.steps = append(p.steps, docStep{line: line, file: name, text: text})
			return nil
		default:
			return nil
		}
	}
	if language != "sh" && language != "console" {
		return errors.New("unknown kind of block; see docPage")
	}
	return p.addCommands(line+1, block, language == "console", onTerminal)
}

func (p *docPage) addCommands(line int, block []string, withOutput, onTerminal bool) error {
	first := len(p.steps)
	for i, text := range block {
		command, prompted := strings.CutPrefix(text, "$ ")
		s := docStep{line: line + i, command: command, onTerminal: onTerminal}
		if m := exitComment.FindStringSubmatch(command); m != nil {
			s.exit, _ = strconv.Atoi(m[1])
		}
		if m := answerComment.FindStringSubmatch(command); m != nil {
			s.answer = m[1]
		}
		switch {
		case withOutput && !prompted:
			if len(p.steps) == first {
				return errors.New("output before the first command")
			}
			last := &p.steps[len(p.steps)-1]
			last.output = append(last.output, strings.TrimRight(text, " "))
		case strings.HasPrefix(command, "make "), strings.HasPrefix(command, "go "):
			p.mentions = append(p.mentions, s)
		default:
			if !withOutput {
				s.output = []string{"…"}
			}
			p.steps = append(p.steps, s)
		}
	}
	return nil
}
