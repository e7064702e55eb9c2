package assembly

import (
	"cmp"
	"path/filepath"
	"strings"

	"reclaim/engine/words"
)

// These files contain the findings of an app's validation plugins. Earlier versions of the CDK write only the second.
const (
	reportName       = "validation-report.json"
	legacyReportName = "policy-validation-report.json"
)

type validationReport struct{ PluginReports []pluginReport }

type pluginReport struct {
	PluginName, Conclusion string
	Summary                struct{ PluginName, Status string } // replaces the two fields above in a legacy report
	Metadata               struct{ Error any }                 // set if the plugin has crashed
	Violations             []violation
}

type violation struct {
	Description, Severity string
	ViolatingConstructs   []struct{ ConstructPath string }
}

// paths returns the constructs that a violation is about. The empty path stands for the whole app.
func (v violation) paths() (paths []string) {
	for _, c := range v.ViolatingConstructs {
		paths = append(paths, strings.TrimPrefix(c.ConstructPath, "/"))
	}
	if len(paths) == 0 {
		return []string{""}
	}
	return paths
}

// readReport records the findings of the app's validation plugins. Reclaim tells the app not to fail because of them,
// so every failure in the report must refuse at least one stack (S52).
func (a *Assembly) readReport() error {
	dir := outermost(a.Dir) // A stage has no report of its own.
	file := filepath.Join(dir, reportName)
	if !exists(file) {
		file = filepath.Join(dir, legacyReportName)
	}
	var report validationReport
	err := readJSON(file, &report)
	if err != nil {
		return skipMissing(err)
	}
	app := a.whole()
	for _, plugin := range report.PluginReports {
		a.addFindings(app, plugin, file)
	}
	return nil
}

// addFindings records the report of one plugin. app is the whole app, of which the assembly may be a stage.
func (a *Assembly) addFindings(app *Assembly, plugin pluginReport, file string) {
	hasFailed := cmp.Or(plugin.Conclusion, plugin.Summary.Status) == "failure"
	hasError := false
	for _, v := range plugin.Violations {
		isError := hasFailed && v.Severity != "warning" && v.Severity != "info"
		hasError = hasError || isError
		for _, path := range v.paths() {
			switch stack := a.stackOf(path); {
			case stack != nil:
				stack.annotate(path, v.Description, isError)
			case app.stackOf(path) != nil: // The stack is in another stage.
			case isError:
				a.errors = append(a.errors, words.AssemblyError.With(cmp.Or(path, "App"), v.Description))
			default:
				a.Notes = append(a.Notes, words.AssemblyWarning.With(cmp.Or(path, "App"), oneLine(v.Description)))
			}
		}
	}
	if hasFailed && !hasError {
		a.errors = append(a.errors, words.AssemblyPluginFailed.With(plugin.reason(), file))
	}
}

// reason returns the plugin's name and what is known of a failure without violations.
func (p pluginReport) reason() string {
	detail := "no details"
	if p.Metadata.Error != nil {
		detail = oneLine(p.Metadata.Error)
	}
	return words.Join(": ", cmp.Or(p.PluginName, p.Summary.PluginName), detail)
}

// stackOf returns the innermost stack that contains a construct, or nil. A stack can be defined inside another stack.
func (a *Assembly) stackOf(construct string) (innermost *Stack) {
	for _, s := range a.Stacks {
		isDeeper := innermost == nil || len(s.Path) > len(innermost.Path)
		if isDeeper && strings.HasPrefix(construct+"/", s.Path+"/") {
			innermost = s
		}
	}
	return innermost
}
