package cloudcontrol

import (
	"testing"
	"time"
)

// S41
func TestOnlyAnObjectsOwnStatusShowsItsDelete(t *testing.T) {
	for _, tt := range []struct {
		typ, read string
		deleting  bool
	}{
		{"RDS::DBInstance", `{"DBInstanceStatus":"deleting"}`, true},
		{"RDS::DBInstance", `{"DBInstanceStatus":"available"}`, false},
		{"MemoryDB::Cluster", `{"Status":"deleting"}`, true},
		{"MemoryDB::Cluster", `{"Status":"available","ParameterGroupStatus":"deleting"}`, false},
	} {
		s, _ := Schema("AWS::" + tt.typ)
		o, err := observe(s, "orders", []byte(tt.read), time.Time{})
		if err != nil {
			t.Fatal(err)
		}
		if o.Deleting != tt.deleting {
			t.Errorf("%s with %s is being deleted: %t", tt.typ, tt.read, o.Deleting)
		}
	}
}
