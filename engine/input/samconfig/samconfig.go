// Package samconfig reads the settings that sam deploy would take from a samconfig.toml, .yaml or .yml.
//
// The file may have secrets among its parameters, so no error quotes a value (S32).
// Start with Read.
package samconfig

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"

	"github.com/pelletier/go-toml/v2"

	"reclaim/engine/input/params"
	"reclaim/engine/input/template"
	"reclaim/engine/model/value"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// DefaultEnv is the environment without --config-env.
const DefaultEnv = "default"

// Config is one environment of a file. Any setting may be empty.
type Config struct {
	Path, Env              string
	Stack, Region, Profile string
	Template               string // absolute if Path is
	Parameters, Tags       map[string]string
	Files                  []string // those that some of the parameters come from
	Unused                 []string // the keys that a plan must name, since Reclaim does not carry them out

	OnlyPlans bool // sam deploy would stop after its change set
	Code      template.CodeGuards
}

// Beside returns the file that belongs to a template, or "".
func Beside(templateFile string) string { return In(ProjectOf(templateFile)) }

// In returns the file of a folder that sam would use, or "".
func In(dir string) string {
	return firstFile(dir, "samconfig.toml", "samconfig.yaml", "samconfig.yml")
}

func firstFile(dir string, names ...string) string {
	for _, name := range names {
		if info, err := os.Stat(filepath.Join(dir, name)); err == nil && info.Mode().IsRegular() {
			return filepath.Join(dir, name)
		}
	}
	return ""
}

// Read reads one environment. Its settings for deploy win over its global ones, and those for package add only
// signing and encryption.
func Read(path, env string) (*Config, error) {
	file, err := decode(path)
	if err != nil {
		return nil, err
	}
	return readEnv(file, path, env)
}

// ReadAll returns the environments that can be read, by their names' order. It is for a file that is not used, and so may be broken.
func ReadAll(path string) (all []*Config) {
	file, err := decode(path)
	if err != nil {
		return nil
	}
	for _, env := range environments(file) {
		if c, err := readEnv(file, path, env); err == nil {
			all = append(all, c)
		}
	}
	return all
}

func readEnv(file value.Value, path, env string) (_ *Config, err error) {
	if file.Get(env).Kind() != value.Object {
		return nil, NoEnvError{words.ConfigEnvMissing.With(path, env, cmp.Or(words.Some(environments(file), 10), "none"))}
	}
	tables := map[string]value.Map{}
	var misplaced []string
	for _, command := range []string{"global", "deploy", "package"} {
		section := file.Get(env).Get(command)
		table := section.Get("parameters")
		if !isTable(section) || !isTable(table) {
			return nil, fmt.Errorf("%s, [%s]: %s.parameters: %w", path, env, command, words.SettingWants.With("keys with their values"))
		}
		tables[command] = table.Fields()
		for _, key := range section.Fields().Without("parameters").Keys() {
			misplaced = append(misplaced, command+"."+key)
		}
	}
	merged := value.Map{}
	maps.Copy(merged, tables["global"])
	maps.Copy(merged, tables["deploy"])
	c := &Config{Path: path, Env: env}
	c.Unused, err = keys.Read(merged, c)
	if err != nil {
		return nil, fmt.Errorf("%s, [%s]: %w", path, env, err)
	}
	unused, err := packageKeys().Read(tables["package"], c)
	if err != nil {
		return nil, fmt.Errorf("%s, [%s.package]: %w", path, env, err)
	}
	for _, key := range unused {
		c.Unused = append(c.Unused, "package."+key)
	}
	c.Unused = append(c.Unused, misplaced...)
	return c, nil
}

func isTable(v value.Value) bool { return v.IsNil() || v.Kind() == value.Object }

// decode reads TOML or YAML, by the file's name.
func decode(path string) (value.Value, error) {
	text, err := fileutil.ReadAtMost(path, params.MaxFileSize)
	if err != nil {
		return value.Value{}, err
	}
	if filepath.Ext(path) != ".toml" {
		data, err := template.ReadYAMLData(path, text)
		return value.Of(data), err
	}
	var data map[string]any
	if err := toml.Unmarshal(template.AsUTF8(text), &data); err != nil {
		return value.Value{}, syntaxError(path, err)
	}
	file, err := valueOf(data)
	if err != nil {
		return file, fmt.Errorf("%s: %w", path, err)
	}
	return file, nil
}

func environments(file value.Value) []string {
	return lists.Filter(file.Fields().Keys(), func(key string) bool { return file.Get(key).Kind() == value.Object })
}

// NoEnvError means that the file lacks the environment that was asked for.
type NoEnvError struct{ words.Message }

// Unwrap returns the sentence.
func (e NoEnvError) Unwrap() error { return e.Message }
