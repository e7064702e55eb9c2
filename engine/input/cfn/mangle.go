package cfn

import (
	"context"
	"maps"
	"path"
	"slices"
	"strings"
	"unicode"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// Mangle returns a text as GetTemplate shows it, with ? in place of each character outside ASCII. The CDK's mangleLikeCloudFormation
// does the same.
func Mangle(text string) string {
	return strings.Map(func(r rune) rune {
		if r > unicode.MaxASCII {
			return '?'
		}
		return r
	}, text)
}

// MayShowAs reports whether only lost characters tell two texts apart. shown may keep some, since a parameter's value loses none.
func MayShowAs(text, shown string) bool {
	return slices.EqualFunc([]rune(text), []rune(shown), func(r, as rune) bool { return r == as || (r > unicode.MaxASCII && as == '?') })
}

// QuestionMarksAt counts the ? in a resource's properties. place is ID or ID.PROPERTY, with the path of a nested stack.
func QuestionMarksAt(stacks []*Stack, place string) int {
	dir, place := path.Split(place)
	id, property, isProperty := strings.Cut(place, ".")
	i := slices.IndexFunc(stacks, func(s *Stack) bool { return s.Path == dir })
	switch {
	case i < 0:
		return 0
	case isProperty:
		return stacks[i].questionMarks(id, "Properties", property)
	}
	return stacks[i].questionMarks(id, "Properties")
}

// questionMarks counts the ? in a part of a resource. keys lead to that part, such as "Properties", "Code".
func (s *Stack) questionMarks(id string, keys ...string) int {
	root := optional.Value(parse(s.Template))
	n := child(child(root, "Resources"), id)
	for _, key := range keys {
		n = child(n, key)
	}
	return questionMarksBelow(n)
}

func questionMarksBelow(n *yaml.Node) int {
	if n == nil {
		return 0
	}
	count := strings.Count(n.Value, "?")
	for _, item := range n.Content {
		count += questionMarksBelow(item)
	}
	return count
}

// Unmangle puts back the characters that GetTemplate has lost, where texts that were read show them. texts are by logical ID.
// It leaves a template alone that it cannot parse, or in which it finds nothing.
func (s *Stack) Unmangle(texts map[string][]string) (err error) {
	root, parseErr := parse(s.Template)
	if parseErr != nil {
		return nil
	}
	all := slices.Concat(slices.Collect(maps.Values(texts))...)
	changed := unmangle(child(root, "Mappings"), all)
	changed = unmangle(child(root, "Outputs"), slices.Collect(maps.Values(s.Outputs))) || changed
	for id, own := range texts {
		changed = unmangle(child(child(child(root, "Resources"), id), "Properties"), own) || changed
	}
	if changed {
		s.Template, err = s.encode(root)
	}
	return err
}

// logicSections decide which resources and values a template has, by comparing texts with the parameters.
var logicSections = []string{"Parameters", "Rules", "Conditions", "Mappings"}

// UnmangleLogic restores the texts in those sections that are a parameter's value. That keeps its characters, so it would equal none of them.
func (s *Stack) UnmangleLogic() (err error) {
	originals := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(s.Parameters)) {
		whole := s.Parameters[name]
		for _, text := range append(strings.Split(whole, ","), whole) {
			shown := Mangle(text)
			isRecognizable := len(shown) > 1 && !strings.Contains(shown, "??") // In Japanese, all words of one length show alike.
			if shown != text && isRecognizable {
				originals[shown] = text
			}
		}
	}
	if len(originals) == 0 {
		return nil
	}
	root := optional.Value(parse(s.Template))
	changed := false
	for _, section := range logicSections {
		changed = replaceTexts(child(root, section), originals) || changed
	}
	if changed {
		s.Template, err = s.encode(root)
	}
	return err
}

// replaceTexts reports whether it has replaced any.
func replaceTexts(n *yaml.Node, originals map[string]string) (changed bool) {
	if n == nil {
		return false
	}
	for _, item := range n.Content {
		if text, found := originals[item.Value]; found {
			item.Value = text
			changed = true
		}
		changed = replaceTexts(item, originals) || changed
	}
	return changed
}

// WithQuestionMarks returns those of some sections of the template that have a ?.
func (s *Stack) WithQuestionMarks(sections ...string) []string {
	root := optional.Value(parse(s.Template))
	return lists.Filter(sections, func(section string) bool { return questionMarksBelow(child(root, section)) > 0 })
}

// literalPart matches what stands between the variables of a Fn::Sub, and the names of those, which have no ?.
var literalPart = lazy.Regexp(`[^${}]+`)

// unmangle restores the scalars below a node, and reports whether it changed any.
func unmangle(n *yaml.Node, texts []string) (changed bool) {
	if n == nil {
		return false
	}
	for _, item := range n.Content {
		changed = unmangle(item, texts) || changed
	}
	if n.Kind != yaml.ScalarNode || !strings.Contains(n.Value, "?") {
		return changed
	}
	mangled := n.Value
	n.Value = literalPart().ReplaceAllStringFunc(mangled, func(part string) string { return original(part, texts) })
	return n.Value != mangled
}

// original returns what the texts have wherever they show as part. If they have several such things, or none, it returns part.
func original(part string, texts []string) string {
	if !strings.Contains(part, "?") {
		return part
	}
	found := map[string]bool{}
	for _, text := range texts {
		runes := []rune(text)
		shown := Mangle(text) // one byte for each rune
		for i := range shown {
			if strings.HasPrefix(shown[i:], part) {
				found[string(runes[i:i+len(part)])] = true
			}
		}
	}
	if len(found) != 1 {
		return part
	}
	return slices.Collect(maps.Keys(found))[0]
}

// Remembering is a Service that takes what GetTemplate loses from other copies of the template, since no read of a resource shows
// inline code.
type Remembering struct {
	Service
	Originals [][]byte // the first that fits a text counts
}

// Inspect implements Service.
func (r Remembering) Inspect(ctx context.Context, s *Stack) (err error) {
	if err := r.Service.Inspect(ctx, s); err != nil {
		return err
	}
	shown, shownErr := parse(s.Template)
	if shownErr != nil {
		return nil // Whoever edits the template reports that.
	}
	changed := false
	for _, text := range r.Originals {
		sent := optional.Value(parse(text)) // A copy that cannot be parsed restores nothing.
		changed = restore(shown, sent) || changed
	}
	if changed {
		s.Template, err = s.encode(shown)
	}
	return err
}

// restore gives each text the one that was sent in its place, if only mangling tells them apart. It reports whether it changed any.
func restore(shown, sent *yaml.Node) (changed bool) {
	shown, sent = argumentOf(shown), argumentOf(sent)
	if shown == nil || sent == nil || shown.Kind != sent.Kind {
		return false
	}
	if shown.Value != sent.Value && MayShowAs(sent.Value, shown.Value) {
		shown.Value = sent.Value
		return true
	}
	for i, item := range shown.Content {
		isMemberValue := shown.Kind == yaml.MappingNode && i%2 == 1
		switch {
		case isMemberValue:
			changed = restore(item, child(sent, shown.Content[i-1].Value)) || changed
		case i < len(sent.Content):
			changed = restore(item, sent.Content[i]) || changed
		}
	}
	return changed
}

// argumentOf skips the long form of functions, so that it lines up with YAML's short one.
func argumentOf(n *yaml.Node) *yaml.Node {
	for n != nil && n.Kind == yaml.MappingNode && len(n.Content) == 2 && strings.HasPrefix(n.Content[0].Value, "Fn::") {
		n = n.Content[1]
	}
	return n
}
