package params

import (
	"bytes"
	"cmp"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/model/value"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A File describes a parameter file. Only the files of CodePipeline and Git sync have tags or a template.
type File struct {
	Path     string
	Names    []string // of its parameters
	Tags     []string // as values of --tags
	previous []string // the parameters with UsePreviousValue
	template string   // the one that it is for, or ""
}

// MaxFileSize limits a file with parameters. CloudFormation allows 200 values of 4 KiB each.
const MaxFileSize = 16 << 20

const templateKey = "template-file-path"

// sections says what becomes of each key in a file of CodePipeline, which has capitals, or of Git sync.
var sections = map[string]func(parsed, *File, value.Value) error{
	"Parameters":  takeParameters,
	"parameters":  takeParameters,
	"Tags":        takeTags,
	"tags":        takeTags,
	templateKey:   takeTemplate,
	"StackPolicy": func(parsed, *File, value.Value) error { return words.FileStackPolicy.With() },
}

const fileForms = `Write {"Name": "value"} or [{"ParameterKey": "Name", "ParameterValue": "value"}], or the same in YAML in a .yaml file`

// addFile reads names and values, one of the lists that the aws CLI takes, or a file with sections.
func (s parsed) addFile(path string) (File, error) {
	file := File{Path: path}
	before := slices.Collect(maps.Keys(s))
	v, err := readFile(path)
	switch {
	case err != nil:
	case hasSections(v):
		err = s.addSections(&file, v)
	case v.Kind() == value.Object:
		err = takeParameters(s, &file, v)
	case v.Kind() == value.List:
		for i, item := range v.Items() {
			err = cmp.Or(err, s.addItem(i+1, item))
			if usesPrevious(item) {
				file.previous = append(file.previous, item.Fields().Text("ParameterKey"))
			}
		}
	case v.IsNil():
		err = errors.New("the file is empty. " + fileForms)
	default:
		err = errors.New("expected an object or a list. " + fileForms)
	}
	file.Names = lists.Filter(lists.SortedKeys(s), func(name string) bool { return !slices.Contains(before, name) })
	return file, err
}

// IsForOneTemplate reports whether the file names the template that it is for.
func (f File) IsForOneTemplate() bool { return f.template != "" }

// OmitFromFiles removes from values those parameters of files that are meant for another stack.
func OmitFromFiles(values map[string]string, files []File, isForOther func(name string) bool) {
	for _, file := range files {
		for _, name := range lists.Filter(file.Names, isForOther) {
			delete(values, name)
		}
	}
}

// readFile reads JSON or YAML. Broken JSON is reported as such, although YAML would accept some of it.
func readFile(path string) (value.Value, error) {
	b, err := fileutil.ReadAtMost(path, MaxFileSize)
	if err != nil {
		return value.Value{}, err
	}
	b = template.AsUTF8(b)
	if len(bytes.TrimSpace(b)) == 0 {
		return value.Value{}, nil
	}
	v, err := value.ParseJSON(b)
	if err == nil {
		return v, nil
	}
	ext := strings.ToLower(filepath.Ext(path))
	namedYAML := ext == ".yaml" || ext == ".yml"
	startsAsJSON := bytes.IndexAny(bytes.TrimSpace(b), "{[") == 0
	if ext == ".json" || (startsAsJSON && !namedYAML) {
		return v, fmt.Errorf("%w. %s", NotJSON(b), fileForms)
	}
	data, err := template.ReadYAMLData(path, b)
	return value.Of(data), err
}

// NotJSON gives the place of a syntax error. The parser's own message would quote a character of a value.
func NotJSON(b []byte) error {
	at := len(b)
	whole := jsontext.Value(bytes.Clone(b))
	if syntax, ok := errors.AsType[*jsontext.SyntacticError](whole.Compact()); ok {
		at = int(syntax.ByteOffset)
	}
	place := fmt.Sprintf("line %d, column %d", 1+bytes.Count(b[:at], []byte("\n")), at-bytes.LastIndexByte(b[:at], '\n'))
	if space, ok := template.OddSpace(b[at:]); ok {
		return fmt.Errorf("%s: %w. %s", place, words.OddSpaceInJSON.With(space), words.HintPlainSpaces)
	}
	return fmt.Errorf("%s: this is not JSON, which has no comments or trailing commas", place)
}

// hasSections tells a file with sections from one with a parameter that is called Tags, whose value cannot be an object or null.
func hasSections(v value.Value) bool {
	for key := range sections {
		if v.Get(key).Kind() == value.Object || v.Get(key).Kind() == value.Null {
			return true
		}
	}
	return v.Get(templateKey).IsSet()
}

func (s parsed) addSections(file *File, v value.Value) error {
	for _, key := range v.Fields().Keys() {
		take := sections[key]
		if take == nil {
			return words.FileUnknownKey.With(key)
		}
		if isEmpty(v.Get(key)) {
			continue
		}
		if err := take(s, file, v.Get(key)); err != nil {
			return err
		}
	}
	return nil
}

// isEmpty reports whether a section has nothing, as "tags:" without entries, "tags: []" and 'tags: ""' do.
func isEmpty(section value.Value) bool {
	text, isText := section.Str()
	isEmptyList := section.Kind() == value.List && len(section.Items()) == 0
	return section.IsNil() || isEmptyList || (isText && text == "")
}

func takeParameters(s parsed, _ *File, v value.Value) (err error) {
	if v.Kind() != value.Object {
		return fmt.Errorf("expected names and values as the parameters, found %s", v.Kind())
	}
	for _, name := range v.Fields().Keys() {
		err = cmp.Or(err, s.add(name, v.Get(name)))
	}
	return err
}

func takeTags(_ parsed, file *File, v value.Value) error {
	if v.Kind() != value.Object {
		return fmt.Errorf("expected keys and values as the tags, found %s", v.Kind())
	}
	tags, err := TagsOf(v)
	if err != nil {
		return err
	}
	for _, key := range v.Fields().Keys() {
		arg, ok := tagArgument(key, tags[key])
		if !ok {
			return fmt.Errorf("the tag %s has a backslash, which AWS does not allow", key)
		}
		file.Tags = append(file.Tags, arg)
	}
	return nil
}

// tagArgument returns the value of --tags that gives exactly this tag.
func tagArgument(key, text string) (arg string, ok bool) {
	quote := func(s string) string { return `"` + strings.ReplaceAll(s, `"`, `\"`) + `"` }
	for _, arg := range []string{key + "=" + text, quote(key) + "=" + quote(text)} {
		if got, _ := Pairs(arg); maps.Equal(got, map[string]string{key: text}) {
			return arg, true
		}
	}
	return "", false
}

func takeTemplate(_ parsed, file *File, v value.Value) error {
	if v.Kind() != value.String {
		return fmt.Errorf("%s: expected a path, found %s", templateKey, v.Kind())
	}
	file.template = strings.ReplaceAll(v.Reveal(), `\`, "/") // the file may have been written on Windows
	return nil
}

// CheckTemplate refuses a file that is for another template. Its path starts at the top of the repository, which is the current folder
// or one above the file.
func (f File) CheckTemplate(path string) error {
	actual, err := os.Stat(path)
	if f.template == "" || err != nil { // loading the template reports the error
		return nil
	}
	isFrom := func(dir string) bool {
		named, err := os.Stat(filepath.Join(dir, f.template))
		return err == nil && os.SameFile(named, actual)
	}
	dir, err := filepath.Abs(f.Path)
	for err == nil && dir != filepath.Dir(dir) {
		dir = filepath.Dir(dir)
		if isFrom(dir) {
			return nil
		}
	}
	if isFrom(".") {
		return nil
	}
	return words.FileOtherTemplate.With(f.Path, f.template, path)
}
