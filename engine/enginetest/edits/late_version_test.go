package edits

import "testing"

// S29, S65: no read shows a launch template's data, so only its version number tells a late read from a fresh one.
func TestALateReadDoesNotHideANewVersion(t *testing.T) {
	t.Parallel()
	release := func(instanceType string) template {
		data := map[string]string{"LaunchTemplateData": "{InstanceType: " + instanceType + "}"}
		version := map[string]string{"Type": "String", "Value": `!Sub "${<Launch1>}@${<Launch1>.LatestVersionNumber}"`}
		return template{
			{id: "Launch1", number: 1, kind: kindNamed("Launch"), settings: data},
			{id: "Parameter2", number: 2, kind: kindNamed("Parameter"), settings: version},
		}
	}
	s := story{{template: release("t3.micro")}, {template: release("t3.small"), mishap: mishap{kind: lagging}}}
	if failed, log := play(t, s); failed != nil {
		t.Fatalf("%s: %s\n%s", failed.check, failed.detail, log)
	}
}
