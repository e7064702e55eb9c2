package words

import (
	"slices"
	"strconv"
	"strings"
)

// labels has the properties that people call something shorter. An empty label leaves the step out.
var labels = map[string]string{
	"AssumeRolePolicyDocument":         "trust policy",
	"AttributeDefinitions":             "attribute",
	"AttributeName":                    "",
	"CodeSha256":                       "code",
	"CorsConfiguration":                "cors",
	"Environment":                      "env",
	"GlobalSecondaryIndexes":           "index",
	"KeySchema":                        "key",
	"LifecycleConfiguration":           "lifecycle",
	"LocalSecondaryIndexes":            "local index",
	"ManagedPolicyArns":                "managed policy",
	"MemorySize":                       "memory",
	"PointInTimeRecoveryEnabled":       "",
	"PointInTimeRecoverySpecification": "backups",
	"Policies":                         "policy",
	"PolicyDocument":                   "",
	"RetentionInDays":                  "retention",
	"ScheduleExpression":               "schedule",
	"Sha256":                           "content",
	"Tags":                             "tag",
	"Targets":                          "target",
	"Value":                            "",
	"Variables":                        "",
	"ZipFile":                          "",
}

// Settings names the first few settings of a list, without repeats.
func Settings[P ~string](paths []P) string {
	var names []string
	for _, p := range paths {
		names = append(names, Setting(string(p)))
	}
	return Some(slices.Compact(names), 3)
}

// Setting is what people call a setting: "memory" for MemorySize, "tag team" for Tags[Key=team].Value.
func Setting(path string) string {
	var parts []string
	previous := ""
	for rest := path; rest != ""; {
		var name string
		var own bool
		name, own, rest = nextStep(rest)
		label, known := labels[name]
		switch {
		case own || previous == "Variables" || strings.HasSuffix(previous, "Tags"):
			label = name
		case !known:
			label = Spaced(name)
		case label == "" && len(parts) == 0: // the first step is never left out
			label = Spaced(name)
		}
		previous = name
		if label != "" {
			parts = append(parts, label)
		}
	}
	return strings.Join(parts, " ")
}

// nextStep cuts the first step off a path. own is true for a name that the user chose. A list index has no name.
func nextStep(path string) (name string, own bool, rest string) {
	inside, bracket := strings.CutPrefix(strings.TrimPrefix(path, "."), "[")
	if !bracket {
		end := strings.IndexAny(inside+".", ".[")
		return inside[:end], false, inside[end:]
	}
	keyed := false
	if i := strings.IndexAny(inside, `="]`); i >= 0 && inside[i] == '=' {
		inside = inside[i+1:]
		keyed = true
	}
	if quoted, err := strconv.QuotedPrefix(inside); err == nil && quoted[0] == '"' {
		if name, err := strconv.Unquote(quoted); err == nil {
			return name, true, strings.TrimPrefix(inside[len(quoted):], "]")
		}
	}
	name, rest, _ = strings.Cut(inside, "]")
	if _, err := strconv.Atoi(name); err == nil && !keyed {
		name = ""
	}
	return name, true, rest
}
