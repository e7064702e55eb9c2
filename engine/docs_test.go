// Package engine has no code. Its tests check the stored codes, the links of the docs, and the rules and pages that
// the code cites.
package engine

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
)

var (
	fencedBlock = regexp.MustCompile("(?ms)^ *```.*?^ *```")
	codeSpan    = regexp.MustCompile("`[^`\n]*`|<!--.*?-->")
	linkTarget  = regexp.MustCompile(`(?:\]\(|(?:src|href)=")([^)"\s]+)`)
	heading     = regexp.MustCompile(`(?m)^#+ (.+)$`)
	notInAnchor = regexp.MustCompile(`[^\pL\pN _-]`)
	statedRule  = regexp.MustCompile(`(?m)^### (S\d+) `)
	ruleTitle   = regexp.MustCompile(`(?m)^### (S\d+ .+)$`)
	indexedRule = regexp.MustCompile(`(?m)^- \[(S\d+ .+)\]\(#.+\)$`)
	citedRule   = regexp.MustCompile(`\bS\d{1,2}\b`)
	citedPage   = regexp.MustCompile(`\bdocs/[\w/-]+\.md\b`)
)

func TestLinksInTheDocsResolve(t *testing.T) {
	anchorsOf := map[string][]string{} // by page, because many links lead to the long references
	for _, page := range testtool.Pages(t, "..") {
		page = filepath.Join("..", page)
		for _, link := range linkTarget.FindAllStringSubmatch(codeSpan.ReplaceAllString(prose(t, page), ""), -1) {
			if strings.Contains(link[1], "://") {
				continue
			}
			file, anchor, _ := strings.Cut(link[1], "#")
			target := page
			if file != "" {
				target = filepath.Join(filepath.Dir(page), file)
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s: %v", page, err)
				continue
			}
			if anchor != "" && anchorsOf[target] == nil {
				anchorsOf[target] = anchors(prose(t, target))
			}
			if anchor != "" && !slices.Contains(anchorsOf[target], anchor) {
				t.Errorf("%s: no heading for %s", page, link[1])
			}
		}
	}
}

// The rules stand in the order of their numbers, without a gap, so that a reader finds the one that a comment cites.
func TestEveryCitedRuleIsStatedOnce(t *testing.T) {
	stated := map[string]bool{}
	for i, match := range statedRule.FindAllStringSubmatch(prose(t, "../docs/dev/rules.md"), -1) {
		rule, want := match[1], fmt.Sprintf("S%d", i+1)
		if rule != want {
			t.Fatalf("docs/dev/rules.md has %s where %s belongs", rule, want)
		}
		stated[rule] = true
	}
	check := func(file, text string) {
		for _, rule := range citedRule.FindAllString(text, -1) {
			if !stated[rule] {
				t.Errorf("%s cites %s, which docs/dev/rules.md does not have", file, rule)
			}
		}
	}
	for _, page := range testtool.Pages(t, "..") {
		check(page, prose(t, filepath.Join("..", page)))
	}
	for file, text := range comments(t) {
		check(file, text)
	}
}

func TestTheIndexHasEveryRuleInOrder(t *testing.T) {
	page := prose(t, "../docs/dev/rules.md")
	titles := func(pattern *regexp.Regexp) []string {
		return lists.Map(pattern.FindAllStringSubmatch(page, -1), func(match []string) string { return match[1] })
	}
	if difference := cmp.Diff(titles(ruleTitle), titles(indexedRule)); difference != "" {
		t.Errorf("the index of docs/dev/rules.md differs from its rules (-rules +index):\n%s", difference)
	}
}

func TestEveryPageThatACommentCitesExists(t *testing.T) {
	pages := testtool.Pages(t, "..")
	for file, text := range comments(t) {
		for _, page := range citedPage.FindAllString(text, -1) {
			if !slices.Contains(pages, page) {
				t.Errorf("%s cites %s, which does not exist", file, page)
			}
		}
	}
}

// comments returns the comments of each Go file and test script in the checkout.
func comments(t *testing.T) map[string]string {
	t.Helper()
	checkout := os.DirFS("..")
	byFile := map[string]string{}
	err := fs.WalkDir(checkout, ".", func(file string, _ fs.DirEntry, err error) error {
		if err != nil || !slices.Contains([]string{".go", ".txtar"}, filepath.Ext(file)) {
			return err
		}
		text, err := fs.ReadFile(checkout, file)
		byFile[file] = commentsIn(string(text))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return byFile
}

func commentsIn(text string) string {
	var found strings.Builder
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(line, "#") {
			_, line, _ = strings.Cut(line, "// ")
		}
		found.WriteString(line)
	}
	return found.String()
}

// prose returns a page with its code blocks blanked, so that line numbers stay right.
func prose(t *testing.T, page string) string {
	t.Helper()
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	return fencedBlock.ReplaceAllStringFunc(string(text), func(block string) string {
		return strings.Repeat("\n", strings.Count(block, "\n"))
	})
}

// anchors names the headings as GitHub does.
func anchors(text string) (names []string) {
	for _, title := range heading.FindAllStringSubmatch(text, -1) {
		names = append(names, strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(title[1]), ""), " ", "-"))
	}
	return names
}
