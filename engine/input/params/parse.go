package params

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lazy"
)

var assignment = lazy.Regexp(`^[A-Za-z0-9]+=`)

var qualifiedAssignment = lazy.Regexp(`^[\w./-]+:[A-Za-z0-9]+=`)

// FilePrefix starts an argument that names a file.
const FilePrefix = "file://"

// IsArgument reports whether an argument has the form NAME=VALUE or file://FILE.
func IsArgument(arg string) bool {
	return assignment().MatchString(arg) || strings.HasPrefix(arg, FilePrefix)
}

var previousArgument = lazy.Regexp(`^ParameterKey=([A-Za-z0-9]+),UsePreviousValue=(?i:true)$`)

// usesPrevious reports whether an item of the aws CLI's list asks for the last deploy's value, and so sets none.
func usesPrevious(item value.Value) bool {
	use, _ := item.Get("UsePreviousValue").Str()
	text, _ := item.Get("ParameterValue").Str()
	return strings.EqualFold(use, "true") && text == ""
}

// Previous returns the parameters for which arguments or their files say UsePreviousValue.
func Previous(args []string, files []File) (names []string) {
	for _, arg := range args {
		if match := previousArgument().FindStringSubmatch(arg); match != nil {
			names = append(names, match[1])
		}
	}
	for _, file := range files {
		names = append(names, file.previous...)
	}
	return names
}

// plainAssignment turns the aws CLI's ParameterKey=NAME,ParameterValue=VALUE into NAME=VALUE.
func plainAssignment(arg string) string {
	arg = valueFirst().ReplaceAllString(arg, "$2,$1")
	rest, ok := strings.CutPrefix(strings.TrimSuffix(arg, ",UsePreviousValue=false"), "ParameterKey=")
	name, v, both := strings.Cut(rest, ",ParameterValue=")
	if !ok || !both || !assignment().MatchString(name+"=") {
		return arg
	}
	if whollyQuoted().MatchString(v) {
		return name + "=" + strings.ReplaceAll(v[1:len(v)-1], `\`+v[:1], v[:1])
	}
	return name + "=" + strings.ReplaceAll(v, `\,`, ",")
}

var valueFirst = lazy.Regexp(`^(?s)(ParameterValue=.*),(ParameterKey=[A-Za-z0-9]+)$`)

var whollyQuoted = lazy.Regexp(`^("(\\.|[^"\\])*"|'(\\.|[^'\\])*')$`)

// parsed collects parameters. Its errors never quote a value, which may be a secret.
type parsed map[string]string

// Parse is Read for a command that takes only parameters from its files.
func Parse(args []string) (map[string]string, error) {
	values, _, err := Read(args)
	return values, err
}

// ParseDeclared is like Parse, but omits the parameters of files that a stack does not declare, because several stacks
// may share a file. It is for commands that check each value against a deployed or planned one, and so notice a typo.
func ParseDeclared(args, declared []string) (map[string]string, error) {
	values, files, err := Read(args)
	OmitFromFiles(values, files, func(name string) bool { return !slices.Contains(declared, name) })
	return values, err
}

// Read reads arguments and the files that they name. A value in an argument overrides one in a file, in any order.
func Read(args []string) (values map[string]string, files []File, _ error) {
	set := parsed{}
	typed := parsed{}
	for i, arg := range args {
		if path, ok := strings.CutPrefix(arg, FilePrefix); ok {
			file, err := set.addFile(path)
			if err != nil {
				return nil, nil, fmt.Errorf("read parameters from %s: %w", path, err)
			}
			files = append(files, file)
			continue
		}
		name, v, _ := strings.Cut(plainAssignment(arg), "=")
		switch {
		case qualifiedAssignment().MatchString(arg):
			return nil, nil, fmt.Errorf("--parameters: argument %d: write NAME=VALUE. STACK: is only for a stack of the app that the command names", i+1)
		case !assignment().MatchString(arg):
			return nil, nil, fmt.Errorf("--parameters: argument %d is neither NAME=VALUE nor file://FILE", i+1)
		case previousArgument().MatchString(arg):
			continue
		case v == command.Placeholder:
			return nil, nil, fmt.Errorf("parameter %s is still the placeholder %s. Type its value, or leave it out if $%s or reclaim.yaml sets it",
				name, v, envPrefix+name)
		}
		if err := typed.add(name, value.Of(v)); err != nil {
			return nil, nil, err
		}
	}
	maps.Copy(set, typed)
	return set, files, nil
}

func (s parsed) add(name string, v value.Value) (err error) {
	if _, twice := s[name]; twice {
		return fmt.Errorf("parameter %s is specified twice", name)
	}
	s[name], err = format(v)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}

func (s parsed) addItem(n int, item value.Value) error {
	if pair, ok := item.Str(); ok && assignment().MatchString(pair) {
		name, v, _ := strings.Cut(pair, "=")
		return s.add(name, value.Of(v))
	}
	name, ok := item.Get("ParameterKey").Str()
	switch {
	case !ok:
		return fmt.Errorf("item %d has no ParameterKey", n)
	case usesPrevious(item):
		return nil
	}
	return s.add(name, item.Get("ParameterValue"))
}

// format returns a value as a parameter's text. It joins a list with commas, as CommaDelimitedList expects.
func format(v value.Value) (string, error) {
	if t, ok := v.Str(); ok {
		return t, nil
	}
	if v.Kind() != value.List {
		return "", fmt.Errorf("expected a string, a number, a boolean or a list of them, found %s", v.Kind())
	}
	var parts []string
	for _, item := range v.Items() {
		t, ok := item.Str()
		if !ok {
			return "", fmt.Errorf("expected a list of strings, found %s in it", item.Kind())
		}
		parts = append(parts, t)
	}
	return strings.Join(parts, ","), nil
}

// Readable formats stored parameters. It skips secrets, which are stored only as hashes.
func Readable(stored value.Map) map[string]string {
	out := map[string]string{}
	for name, v := range stored {
		if t, err := format(v); err == nil && !v.HasSensitive() {
			out[name] = t
		}
	}
	return out
}

// Variable is the name of the environment variable that sets a parameter.
func Variable(name string) string { return envPrefix + name }
