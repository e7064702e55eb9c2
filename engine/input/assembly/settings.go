package assembly

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/params"
	"reclaim/engine/input/settings"
	"reclaim/engine/input/template"
	"reclaim/engine/model/value"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// userFile is how messages name the settings of all of a user's apps.
const userFile = "~/." + projectFile

// Settings are an app's cdk.json, over the user's own.
type Settings struct {
	Profile, Region string
	Tags            map[string]string
	OutputsFile     string         // absolute, or ""
	Unused          words.Messages // one for each file with keys that a plan must name

	app, build, output                 string
	lookups, staging, assetMetadata    bool
	versionReporting                   bool
	watch                              Watched
	userContext, projectContext        map[string]json.RawMessage
	needsProxy, needsBundle, hasPlugin bool
	from                               map[string]string // key → the file that has it
}

// keys says what becomes of each setting of the CDK's command.
var keys = settings.Table[Settings]{
	"app":           {Take: (*Settings).takeApp},
	"build":         {Take: func(s *Settings, v value.Value) error { return settings.Text(&s.build, v) }},
	"output":        {Take: func(s *Settings, v value.Value) error { return settings.Text(&s.output, v) }},
	"context":       {Take: (*Settings).checkContext},
	"watch":         {Take: (*Settings).takeWatch},
	"profile":       {Take: func(s *Settings, v value.Value) error { return settings.Text(&s.Profile, v) }},
	"region":        {Take: func(s *Settings, v value.Value) error { return settings.Text(&s.Region, v) }},
	"tags":          {Take: (*Settings).takeTags},
	"lookups":       {Take: func(s *Settings, v value.Value) error { return settings.Switch(&s.lookups, v) }},
	"staging":       {Take: func(s *Settings, v value.Value) error { return settings.Switch(&s.staging, v) }},
	"assetMetadata": {Take: func(s *Settings, v value.Value) error { return settings.Switch(&s.assetMetadata, v) }},
	"outputsFile":   {Take: func(s *Settings, v value.Value) error { return settings.Text(&s.OutputsFile, v) }},

	"versionReporting": {Take: func(s *Settings, v value.Value) error { return settings.Switch(&s.versionReporting, v) }},

	"proxy":        {Named: true, Take: func(s *Settings, v value.Value) error { return isGiven(&s.needsProxy, v) }},
	"caBundlePath": {Named: true, Take: func(s *Settings, v value.Value) error { return isGiven(&s.needsBundle, v) }},
	"plugin":       {Named: true, Take: func(s *Settings, v value.Value) error { return isGiven(&s.hasPlugin, v) }},

	"rollback": {Rollback: true},

	"toolkitStackName": {}, "toolkitBucket": {}, "hotswap": {}, "pathMetadata": {}, "assetParallelism": {}, "assetPrebuild": {},
	"assetBuildConcurrency": {}, "validation": {},

	"requireApproval": {Silent: true}, "progress": {Silent: true}, "quiet": {Silent: true}, "notices": {Silent: true},
	"debug": {Silent: true}, "browser": {Silent: true}, "language": {Silent: true}, "unstable": {Silent: true},
}

// ReadSettings reads the settings of the app in an absolute folder. home may be "". Beside an error it returns what it has read so far.
func ReadSettings(dir, home string) (*Settings, error) {
	s := &Settings{lookups: true, staging: true, assetMetadata: true, versionReporting: true, from: map[string]string{}}
	var err error
	if path := filepath.Join(home, "."+projectFile); home != "" && exists(path) {
		s.userContext, err = s.read(path, userFile)
	}
	if err == nil && s.build != "" {
		err = words.SettingUserBuild.With(userFile)
	}
	if err == nil {
		s.projectContext, err = s.read(filepath.Join(dir, projectFile), projectFile)
	}
	s.output = inFolder(dir, cmp.Or(s.output, "cdk.out"))
	if s.OutputsFile != "" {
		s.OutputsFile = inFolder(dir, s.OutputsFile)
	}
	return s, err
}

// read takes the keys of one file. It returns the context as it is written, since an app may depend on the order of its members.
func (s *Settings) read(path, name string) (map[string]json.RawMessage, error) {
	text, err := fileutil.ReadAtMost(path, maxFileSize)
	text = template.AsUTF8(text)
	if err != nil || len(bytes.TrimSpace(text)) == 0 {
		return nil, err
	}
	file, err := value.ParseJSON(text)
	if err != nil {
		return nil, words.NotJSONFile.With(path, params.NotJSON(text))
	}
	if file.Kind() != value.Object {
		return nil, words.NotJSONFile.With(path, words.SettingWants.With("an object"))
	}
	unused, err := keys.Read(file.Fields(), s)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	if len(unused) > 0 {
		s.Unused = append(s.Unused, words.SettingsUnused.With(name, strings.Join(unused, ", ")))
	}
	for key, v := range file.Fields() {
		if !v.IsNil() {
			s.from[key] = name
		}
	}
	var written struct{ Context map[string]json.RawMessage }
	err = json.Unmarshal(text, &written)
	return written.Context, err
}

// takeApp reads a command line, or its words.
func (s *Settings) takeApp(v value.Value) error {
	parts, ok := texts(v)
	if !ok {
		return words.SettingWants.With("a command in quotes")
	}
	s.app = strings.Join(parts, " ")
	return nil
}

func (s *Settings) checkContext(v value.Value) error {
	if v.Kind() != value.Object {
		return words.SettingWants.With("an object")
	}
	return nil
}

func (s *Settings) takeTags(v value.Value) (err error) {
	s.Tags, err = params.TagsOf(v)
	return err
}

func isGiven(into *bool, v value.Value) error {
	*into = !settings.IsEmpty(v)
	return nil
}

// texts reads one text or a list of them.
func texts(v value.Value) (all []string, ok bool) {
	for _, item := range v.AsList() {
		if item.Kind() != value.String && item.Kind() != value.Number {
			return nil, false
		}
		all = append(all, item.Reveal())
	}
	return all, true
}

// From names the files that have some keys.
func (s *Settings) From(keys ...string) string {
	files := map[string]bool{}
	for _, key := range keys {
		files[s.from[key]] = true
	}
	return strings.Join(slices.Sorted(maps.Keys(files)), " and ")
}

// CheckConnection refuses the keys that would make cdk call AWS in another way than Reclaim does.
// accountIsNamed says that the user has given a profile, a role or a scope.
func (s *Settings) CheckConnection(getenv func(string) string, accountIsNamed bool) error {
	switch {
	case s.needsProxy && getenv("HTTPS_PROXY")+getenv("https_proxy") == "":
		return words.SettingNeedsVariable.With(s.From("proxy"), "proxy", "HTTPS_PROXY")
	case s.needsBundle && getenv("AWS_CA_BUNDLE") == "":
		return words.SettingNeedsVariable.With(s.From("caBundlePath"), "caBundlePath", "AWS_CA_BUNDLE")
	case s.hasPlugin && !accountIsNamed && s.Profile == "":
		return words.SettingPlugin.With(s.From("plugin"))
	}
	return nil
}

// HasBuild reports whether cdk.json has a command that runs before the app.
func (s *Settings) HasBuild() bool { return s.build != "" }

// OutputDir returns the folder into which the app will write its assembly.
func (s *Settings) OutputDir() string { return s.output }

// switches are the context by which the settings reach the app.
func (s *Settings) switches() map[string]json.RawMessage {
	all := map[string]json.RawMessage{"aws:cdk:enable-path-metadata": []byte("true"), "aws:cdk:bundling-stacks": []byte(`["**"]`)}
	// The dummy value of a missing lookup can fail the app's own validation, and the app would then exit before Reclaim
	// performs the lookup. readReport checks the validation's result instead.
	all["@aws-cdk/core:failSynthOnValidationErrors"] = []byte("false")
	if s.assetMetadata {
		all["aws:cdk:enable-asset-metadata"] = []byte("true")
	}
	// CDKMetadata creates nothing here. But an export and a review need the very template that cdk would send to CloudFormation.
	if s.versionReporting {
		all["aws:cdk:version-reporting"] = []byte("true")
	} else {
		all["aws:cdk:disable-version-reporting"] = []byte("true")
	}
	if !s.staging {
		all["aws:cdk:disable-asset-staging"] = []byte("true")
	}
	return all
}

func inFolder(dir, name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(dir, name)
}
