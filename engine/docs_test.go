package engine

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/words"
)

var (
	fencedBlock = regexp.MustCompile("(?ms)^ *```.*?^ *```")
	codeSpan    = regexp.MustCompile("`[^`\n]*`|<!--.*?-->")
	linkTarget  = regexp.MustCompile(`(?:\]\(|(?:src|href)=")([^)"\s]+)`)
	heading     = regexp.MustCompile(`(?m)^#+ (.+)$`)
	notInAnchor = regexp.MustCompile(`[^\pL\pN _-]`)
)

func TestLinksInTheDocsResolve(t *testing.T) {
	for _, page := range pages(t) {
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
			} else if anchor != "" && !slices.Contains(anchors(prose(t, target)), anchor) {
				t.Errorf("%s: no heading for %s", page, link[1])
			}
		}
	}
}

func TestTheDocsUseInternalTermsOnlyInTheGlossary(t *testing.T) {
	for _, page := range pages(t) {
		inGlossary := false
		for n, line := range strings.Split(prose(t, page), "\n") {
			if title := heading.FindStringSubmatch(line); title != nil {
				inGlossary = title[1] == "Glossary"
			}
			text := linkTarget.ReplaceAllString(codeSpan.ReplaceAllString(line, " "), " ")
			if found := words.Banned(text); len(found) > 0 && !inGlossary {
				t.Errorf("%s:%d: %q", page, n+1, found)
			}
		}
	}
}

func pages(t *testing.T) []string {
	t.Helper()
	docs, err := filepath.Glob("../docs/*.md")
	if err != nil || len(docs) == 0 {
		t.Fatalf("no pages in docs: %v", err)
	}
	return append(docs, "../README.md")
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
