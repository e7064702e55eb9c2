package registry

// InPlace returns those of MaybeCreateOnly that never cause a replacement. Such a property needs a replacement only if
// the type's handler refuses the update.
func (t *Type) InPlace() []string { return inPlace[t.Name] }

var inPlace = map[string][]string{
	// The published handler of RDS (ImmutabilityHelper) refuses none of these.
	"AWS::RDS::DBInstance": {
		"AutoMinorVersionUpgrade", "BackupRetentionPeriod", "DBParameterGroupName", "MultiAZ", "PreferredMaintenanceWindow",
		"StorageType",
	},
}
