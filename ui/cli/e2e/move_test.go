package e2e

import "testing"

// S67
func TestLineModeKeepsARenamedResource(t *testing.T) {
	dir := t.TempDir()
	const page = ": {Type: Std::FS::File, Properties: {Path: ./page, Content: x}}\n"
	file := write(t, dir, "site.yaml", "Resources:\n  Page"+page)
	if code, _, said := person(t, dir, nil, "deploy", file, "--yes"); code != 0 {
		t.Fatalf("exit %d: %s", code, said)
	}
	write(t, dir, "site.yaml", "Resources:\n  Home"+page)
	_, out := byLines(t, dir, "1", "1", "1", "3", "rename", "yes", "b", "q")
	wants(t, "the move", out, "rename: it is a rename", "was Page, and is kept")
	if code, plan, _ := person(t, dir, nil, "plan", file, "--detailed-exitcode"); code != 0 {
		t.Errorf("exit %d: %s\nafter:\n%s", code, plan, out)
	}
}
