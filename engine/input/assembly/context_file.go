package assembly

import (
	"bytes"
	"encoding/json"
	"maps"
	"os"

	"reclaim/engine/input/params"
	"reclaim/engine/input/template"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

const contextFile = "cdk.context.json"

// savedContext reads cdk.context.json, which may be missing or empty.
func (a *App) savedContext() (map[string]json.RawMessage, error) {
	file := a.path(contextFile)
	text, err := fileutil.ReadAtMost(file, maxFileSize)
	if err != nil {
		return nil, skipMissing(err)
	}
	text = template.AsUTF8(text)
	if len(bytes.TrimSpace(text)) == 0 {
		return nil, nil
	}
	if !json.Valid(text) {
		return nil, words.NotJSONFile.With(file, params.NotJSON(text))
	}
	var saved map[string]json.RawMessage
	err = json.Unmarshal(text, &saved)
	if err != nil {
		return nil, words.NotJSONFile.With(file, words.SettingWants.With("an object"))
	}
	return saved, nil
}

// save adds values to cdk.context.json. It replaces the file in one step, because losing a saved zone or image would
// replace resources.
func (a *App) save(values map[string]json.RawMessage) error {
	if len(values) == 0 {
		return nil
	}
	saved, err := a.savedContext()
	if err != nil {
		return err
	}
	all := map[string]json.RawMessage{}
	maps.Copy(all, saved)
	maps.Copy(all, values)
	text, err := json.MarshalIndent(all, "", "  ")
	if err != nil {
		return err
	}
	file := a.path(contextFile)
	err = fileutil.Replace(file, append(text, '\n'))
	if err != nil {
		return err
	}
	return os.Chmod(file, 0o644) // It is one of the app's sources, which a container or another user may build.
}
