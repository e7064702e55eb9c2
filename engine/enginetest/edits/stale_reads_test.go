//go:build long

package edits

import "testing"

// S29, S65: after each of these writes, the read is as before and could pass for a fresh one.
func TestAReadThatHasNotMovedIsNotTrusted(t *testing.T) {
	t.Parallel()
	role := tour(kindNamed("Role"), property{})[0].template[0]
	for name, c := range map[string]struct {
		release       func(value string) template
		before, after string
		mishap        mishapKind
	}{
		"no read shows a launch template's data": {func(size string) template {
			return template{
				resourceOf("Launch", "Launch1", settings{"LaunchTemplateData": "{InstanceType: " + size + "}"}),
				resourceOf("Parameter", "Parameter2", settings{"Type": "String", "Value": `!Sub "${<Launch1>}@${<Launch1>.LatestVersionNumber}"`}),
			}
		}, "t3.micro", "t3.small", lagging},
		"each update of a launch template adds a version": {func(description string) template {
			return template{
				resourceOf("Launch", "Launch1", settings{"LaunchTemplateData": "{InstanceType: t3.micro}", "VersionDescription": description}),
				resourceOf("Parameter", "Parameter2", settings{"Type": "String", "Value": `!Sub "${<Launch1>}@${<Launch1>.LatestVersionNumber}"`}),
			}
		}, "first", "second", lagging},
		"no read shows a definition's substitutions": {func(word string) template {
			return template{role, resourceOf("Machine", "Machine2", settings{
				"RoleArn":                 "!GetAtt <Role1>.Arn",
				"Definition":              "DefinitionString: '" + definition("one") + "'",
				"DefinitionSubstitutions": "{Word: " + word + "}",
			})}
		}, "one", "two", lagging},
		"only the case of a tag changes": {func(team string) template {
			return template{resourceOf("Queue", "Queue1", settings{"Tags": "[{Key: team, Value: " + team + "}]"})}
		}, "Shop", "shop", ignored},
	} {
		t.Run(name, func(t *testing.T) {
			s := story{{template: c.release(c.before)}, {template: c.release(c.after), mishap: mishap{kind: c.mishap}, repeated: true}}
			mustPlay(t, s)
		})
	}
}
