package template

import (
	"cmp"
	"strings"

	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// SAM names an invalid resource, but no line. For a typo in the function Orders, the transform says:
//
//	Resource with id [Orders] is invalid. property MemorySze not defined for resource of type AWS::Serverless::Function
//
// and sam build, which runs a part of the same library, prints the exception:
//
//	Error: [InvalidResourceException('Orders', 'property MemorySze not defined for resource of type …')] …
//
// This file turns both into problems at the misspelt key, or else at the resource.

var (
	refusalOfTransform = lazy.Regexp(`Resource with id \[(\w+)\] is invalid\. |'(Globals)' section is invalid\. `)
	refusalOfBuild     = lazy.Regexp(`Invalid(?:Resource|GlobalsSection)Exception\('(\w+)', (?:'((?:[^'\\]|\\.)*)'|"((?:[^"\\]|\\.)*)")\)`)
	// keyInRefusal matches the name of a property or of an event.
	keyInRefusal = lazy.Regexp(`[Pp]roperty '?(\w+)|^'(\w+)' is not a supported|Event with id \[(\w+)\]`)
)

// placeRefusals records a problem for each resource that an error of the transform calls invalid. It reports whether
// there is any.
func (p *parser) placeRefusals(root *node, err error) bool {
	text := err.Error()
	reasons := refusalOfTransform().Split(text, -1)[1:]
	for i, match := range refusalOfTransform().FindAllStringSubmatch(text, -1) {
		p.failInSAM(root, match[1]+match[2], reasons[i])
	}
	return len(reasons) > 0
}

// failInSAM records SAM's reason for refusing a resource, or the section Globals.
func (p *parser) failInSAM(root *node, id, reason string) {
	at := cmp.Or(refusedIn(root, id), root)
	for _, match := range keyInRefusal().FindAllStringSubmatch(reason, -1) {
		at = cmp.Or(at.firstKey(match[1]+match[2]+match[3]), at)
	}
	reason, _, _ = strings.Cut(reason, " Must be one of the following values") // SAM lists all properties.
	p.failKey(at, "", words.SAMRefuses.With(printable(id), printable(strings.TrimRight(reason, ". \n"))))
}

// refusedIn returns what SAM means by an ID, or nil. The ID of an event starts with that of its function.
func refusedIn(root *node, id string) *node {
	if id == "Globals" {
		return root.get(id)
	}
	resources := root.get("Resources")
	for end := len(id); end > 0; end-- {
		if r := resources.get(id[:end]); r != nil {
			return cmp.Or(r.get("Properties").get("Events").get(id[end:]), r)
		}
	}
	return nil
}

// firstKey returns the first member with a key below n, or nil. It prefers n's own properties to those inside them.
func (n *node) firstKey(key string) *node {
	found := n.get("Properties").get(key)
	n.walk(func(m *node) {
		if found == nil && m != n && m.key == key {
			found = m
		}
	})
	return found
}

// ProblemsOfBuild returns the problems of a source template that a line in the output of a failed sam build is about.
func ProblemsOfBuild(source, line string) Problems {
	if strings.HasPrefix(line, "Error: Failed to parse template") {
		return syntaxProblems(source)
	}
	refusals := refusalOfBuild().FindAllStringSubmatch(line, -1)
	if refusals == nil {
		return nil
	}
	var problems Problems
	for _, match := range refusals {
		if d := ReadDraft(source).declaring(match[1]); d != nil {
			p := &parser{path: d.Path}
			p.failInSAM(d.root, match[1], match[2]+match[3])
			problems = append(problems, p.problems...)
		}
	}
	return problems
}

func syntaxProblems(file string) Problems {
	src, err := readBounded(file)
	p := &parser{path: file}
	if err != nil || p.read(src) != nil {
		return nil
	}
	return p.problems
}

// declaring returns the first of the template and its nested templates that has what SAM means by an ID, or nil.
func (d *Draft) declaring(id string) *Draft {
	if d == nil || refusedIn(d.root, id) != nil {
		return d
	}
	for _, r := range d.resources() {
		if inner := d.nested[r.key].declaring(id); inner != nil {
			return inner
		}
	}
	return nil
}
