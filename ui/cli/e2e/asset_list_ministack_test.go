package e2e

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

// TestAssetsStayListedOnMinistack imports a stack whose template names an asset, releases another asset, and destroys the stack (S99).
func TestAssetsStayListedOnMinistack(t *testing.T) {
	testtool.Need(t, "aws")
	s := onMinistack(t, testtool.Ministack(t), "listed")
	first, second := strings.Repeat("1a", 32), strings.Repeat("2b", 32)
	template := func(hash string) string {
		return fmt.Sprintf(`{"Resources": {"Prices": {"Type": "AWS::SSM::Parameter", "Properties": {"Name": "/listed/prices", "Type": "String",
			"Value": "s3://cdk-hnb659fds-assets-000000000000-us-east-1/%s.csv"}}}}`, hash)
	}
	lists := func(hash string) bool {
		ask := func(operation string) result {
			return s.startAs("aws", "cloudformation", operation, "--stack-name", "reclaim-keep-listed", "--endpoint-url", s.url).result()
		}
		return ask("describe-stacks").code == 0 && strings.Contains(ask("get-template").stdout, hash) // It has templates of deleted stacks too.
	}
	succeeds := func(args ...string) {
		t.Helper()
		r := s.exits(0, append(args, "--yes", "--scope", "000000000000/us-east-1")...)
		if strings.Contains(r.stdout, "caveat") {
			t.Fatalf("%s has a caveat:\n%s", args[0], r.stdout)
		}
	}
	s.send("create-stack", template(first), "")
	s.reaches(s.name, "CREATE_COMPLETE")
	succeeds("import", "--from-cloudformation", s.name)
	if !lists(first) {
		t.Error("after the import, no template names the asset")
	}

	succeeds("deploy", s.file("listed.json", template(second)), "--stack", s.name)
	s.world.until("the list has the new asset", func() bool { return lists(second) })
	if !lists(first) {
		t.Error("after the release, no template names the asset that a rollback needs")
	}

	succeeds("destroy", s.name, "--allow-delete", "Prices", "--allow-data-loss", "Prices")
	s.world.until("the list is gone", func() bool { return !lists(second) })
}
