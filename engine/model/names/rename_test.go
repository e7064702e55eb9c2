package names

import "testing"

func TestARenameMapsWhatIsBelowAConstructOrNamedAfterIt(t *testing.T) {
	r := NewRename("Scan", "Jobs/Read")
	for _, c := range []struct {
		old, new string
		want     bool
	}{
		{"Scan", "Jobs/Read", true},
		{"Scan/ServiceRole", "Jobs/Read/ServiceRole", true},
		{"Scan/SqsEventSource:DataScans58D14A8C", "Jobs/Read/SqsEventSource:DataScans58D14A8C", true},
		{"Nightly/AllowEventRuleShopScanDEBBE8AD", "Nightly/AllowEventRuleShopJobsRead29868B1F", true},
		{"Db/from ShopScanSecurityGroup0A1B2C3D:5432", "Db/from ShopJobsReadSecurityGroup4E5F6A7B:5432", true},
		{"Scan/ServiceRole", "Jobs/Read/LogGroup", false},
		{"Scanner/ServiceRole", "Jobs/Readner/ServiceRole", false},
		{"ScanErrors", "JobsReadErrors", false},
		{"Orders", "Orders", false},
	} {
		if got := r.Maps(c.old, c.new); got != c.want {
			t.Errorf("%s becomes %s: %t, want %t", c.old, c.new, got, c.want)
		}
	}
}
