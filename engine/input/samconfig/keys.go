package samconfig

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/params"
	"reclaim/engine/input/settings"
	"reclaim/engine/model/value"
)

// keys says what becomes of each setting of sam deploy.
var keys = settings.Table[Config]{
	"stack_name":          {Take: func(c *Config, v value.Value) error { return settings.Text(&c.Stack, v) }},
	"region":              {Take: func(c *Config, v value.Value) error { return settings.Text(&c.Region, v) }},
	"profile":             {Take: func(c *Config, v value.Value) error { return settings.Text(&c.Profile, v) }},
	"template":            {Take: (*Config).takeTemplate},
	"template_file":       {Take: (*Config).takeTemplate},
	"tags":                {Take: (*Config).takeTags},
	"parameter_overrides": {Take: (*Config).takeParameters},

	"no_execute_changeset": {Take: func(c *Config, v value.Value) error { return settings.Switch(&c.OnlyPlans, v) }},
	"signing_profiles":     {Named: true, Take: (*Config).takeSigned},
	"kms_key_id":           {Named: true, Take: (*Config).takeEncryption},

	"on_failure":       {Rollback: true},
	"disable_rollback": {Rollback: true},

	"s3_bucket": {}, "image_repository": {}, "image_repositories": {}, "role_arn": {}, "notification_arns": {}, "metadata": {},
	"max_wait_duration": {}, "fail_on_empty_changeset": {}, "express": {}, "language_extensions": {},

	"capabilities": {Silent: true}, "confirm_changeset": {Silent: true}, "s3_prefix": {Silent: true}, "resolve_s3": {Silent: true},
	"resolve_image_repos": {Silent: true}, "force_upload": {Silent: true}, "use_json": {Silent: true}, "no_progressbar": {Silent: true},
	"output": {Silent: true}, "guided": {Silent: true}, "save_params": {Silent: true},
}

// packageKeys returns the keys that are read from the settings of sam package. A deploy uploads code too, so it must notice
// that those settings ask for signed or encrypted code. They never choose the stack, the Region or the template.
func packageKeys() settings.Table[Config] {
	table := maps.Clone(keys)
	maps.DeleteFunc(table, func(_ string, key settings.Key[Config]) bool { return !key.Named && !key.Silent })
	return table
}

// path resolves a path in the file, which may have been written on Windows.
func (c *Config) path(text string) string {
	text = strings.ReplaceAll(text, `\`, "/")
	if text == "" || filepath.IsAbs(text) {
		return text
	}
	return filepath.Join(filepath.Dir(c.Path), text)
}

func (c *Config) takeTemplate(v value.Value) error {
	err := settings.Text(&c.Template, v)
	c.Template = c.path(c.Template)
	return err
}

func (c *Config) takeTags(v value.Value) (err error) {
	c.Tags, err = params.TagsOf(v)
	return err
}

func (c *Config) takeEncryption(v value.Value) error {
	c.Code.Encrypts = c.Code.Encrypts || !settings.IsEmpty(v)
	return nil
}

func (c *Config) takeSigned(v value.Value) error {
	profiles, err := params.Assignments(v)
	c.Code.Signed = append(c.Code.Signed, slices.Sorted(maps.Keys(profiles))...)
	return err
}

// takeParameters reads assignments, maps and files. As in sam, a later one wins.
func (c *Config) takeParameters(v value.Value) error {
	c.Parameters = map[string]string{}
	for _, item := range v.AsList() {
		found, err := c.parametersOf(item)
		if err != nil {
			return err
		}
		if _, includes := found["$include"]; includes { // It would be passed over like any name that the template lacks.
			return errors.New("$include is not supported. List each file as file://FILE")
		}
		maps.Copy(c.Parameters, found)
	}
	return nil
}

func (c *Config) parametersOf(item value.Value) (map[string]string, error) {
	text, _ := item.Str()
	path, isFile := strings.CutPrefix(text, params.FilePrefix)
	if !isFile {
		return params.Assignments(item)
	}
	path = c.path(path)
	c.Files = append(c.Files, path)
	if filepath.Ext(path) == ".toml" {
		file, err := decode(path)
		if err != nil {
			return nil, err
		}
		return params.Assignments(file)
	}
	values, files, err := params.Read([]string{params.FilePrefix + path})
	if err == nil && len(files[0].Tags) > 0 {
		return nil, fmt.Errorf("%s has tags too. Pass it to --parameters instead", path)
	}
	return values, err
}

// valueOf converts what a parser has read. The way through JSON turns TOML's dates into text.
func valueOf(data any) (value.Value, error) {
	text, err := json.Marshal(data)
	if err != nil {
		return value.Value{}, errors.New("it has inf or nan as a number. Put that in quotes")
	}
	return value.ParseJSON(text)
}
