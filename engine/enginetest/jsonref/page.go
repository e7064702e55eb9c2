// Package jsonref keeps docs/reference/json.md true. It is never part of the program.
//
// People write the page's names and meanings, and the program's types decide everything else. [Page.Follow] rewrites the tables
// from those types and keeps what people wrote, so a new member appears with an empty meaning, which [Page.Gaps] reports.
// [Page.CheckReply] and [Page.CheckEvent] compare real output with the page alone, without the types.
package jsonref

import (
	"fmt"
	"slices"
	"strings"
	"sync"
)

const (
	objectsHeading = "\n## Objects\n"
	codesHeading   = "\n## Codes\n"

	// embedded stands in the first column for all members of another object.
	embedded = "…"
)

// Page is the reference of the JSON output.
type Page struct {
	head    string // everything above the generated sections
	objects []*section
	codes   []*section
}

// A section describes one object with its members, or one set of codes with its values.
type section struct {
	name  string
	intro string
	rows  []row

	resolving sync.Once
	types     map[string]string // see Page.members
}

type row struct {
	name    string
	typ     string // such as "list of [Item](#item), optional"; a code has none
	meaning string
}

// Parse reads the page.
func Parse(text string) (*Page, error) {
	head, generated, hasObjects := strings.Cut(text, objectsHeading)
	objects, codes, hasCodes := strings.Cut(generated, codesHeading)
	if !hasObjects || !hasCodes {
		return nil, fmt.Errorf("the page needs the headings %q and %q", objectsHeading, codesHeading)
	}
	return &Page{head: head, objects: parseSections(objects), codes: parseSections(codes)}, nil
}

func parseSections(text string) []*section {
	var sections []*section
	for _, part := range strings.Split(text, "\n### ")[1:] {
		name, body, _ := strings.Cut(part, "\n")
		intro, _, _ := strings.Cut(body, "\n|")
		s := &section{name: name, intro: strings.TrimSpace(intro)}
		for _, cells := range tableRows(body) {
			r := row{name: strings.Trim(cells[0], "`"), meaning: cells[len(cells)-1]}
			if len(cells) == 3 {
				r.typ = cells[1]
			}
			s.rows = append(s.rows, r)
		}
		sections = append(sections, s)
	}
	return sections
}

// tableRows returns the cells of all tables in a text, without their headers.
func tableRows(text string) [][]string {
	var rows [][]string
	for line := range strings.SplitSeq(text, "\n") {
		switch {
		case strings.HasPrefix(line, "|---"):
			rows = rows[:len(rows)-1]
		case strings.HasPrefix(line, "|"):
			cells := strings.Split(strings.Trim(line, "|"), "|")
			for i, cell := range cells {
				cells[i] = strings.TrimSpace(cell)
			}
			rows = append(rows, cells)
		}
	}
	return rows
}

// String returns the page as Markdown.
func (p *Page) String() string {
	var b strings.Builder
	b.WriteString(p.head + objectsHeading)
	for _, s := range p.objects {
		fmt.Fprintf(&b, "\n### %s\n\n%s\n\n| Member | Type | Meaning |\n|---|---|---|\n", s.name, s.intro)
		for _, r := range s.rows {
			fmt.Fprintf(&b, "| %s | %s | %s |\n", r.label(), r.typ, r.meaning)
		}
	}
	b.WriteString(codesHeading)
	for _, s := range p.codes {
		fmt.Fprintf(&b, "\n### %s\n\n%s\n\n| Value | Meaning |\n|---|---|\n", s.name, s.intro)
		for _, r := range s.rows {
			fmt.Fprintf(&b, "| %s | %s |\n", r.label(), r.meaning)
		}
	}
	return b.String()
}

func (r row) label() string {
	if r.name == embedded {
		return embedded
	}
	return "`" + r.name + "`"
}

// Gaps lists what nobody has explained yet.
func (p *Page) Gaps() []string {
	var gaps []string
	for _, s := range slices.Concat(p.objects, p.codes) {
		if s.intro == "" {
			gaps = append(gaps, s.name+" needs a name for users and a sentence below its heading")
		}
		for _, r := range s.rows {
			if r.meaning == "" {
				gaps = append(gaps, fmt.Sprintf("%s of %s needs a meaning", r.label(), s.name))
			}
		}
	}
	return gaps
}

// find returns the section of that name, or nil.
func find(sections []*section, name string) *section {
	for _, s := range sections {
		if s.name == name {
			return s
		}
	}
	return nil
}

// linked returns the name of the section that a type refers to, or "".
func linked(typ string) string {
	before, _, isLink := strings.Cut(typ, "](#")
	if !isLink {
		return ""
	}
	return before[strings.LastIndex(before, "[")+1:]
}

func link(name string) string {
	return fmt.Sprintf("[%s](#%s)", name, strings.ReplaceAll(strings.ToLower(name), " ", "-"))
}
