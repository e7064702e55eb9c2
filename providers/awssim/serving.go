package awssim

import "reclaim/providers/awssim/models"

// ServedBy returns the version or deployment that an alias or a REST API's stage sends its traffic to. Its Frozen member has
// what the traffic gets. ServedBy returns nil for any other resource, and if the alias or stage points to nothing that exists.
func (st State) ServedBy(entry *Resource) *Resource {
	var typeName, id string
	switch entry.Type {
	case aliasType:
		typeName = versionType
		id = models.Text(entry.Model, "FunctionName") + ":" + models.Text(entry.Model, "FunctionVersion")
	case machineAliasType:
		typeName = machineVersionType
		id = routedVersion(entry.Model)
	case restStageType:
		typeName = restDeploymentType
		id = models.Text(entry.Model, "DeploymentId") + "|" + models.Text(entry.Model, "RestApiId")
	}
	return find(st.Resources, func(r *Resource) bool { return r.isIn(entry.Account, entry.Region, typeName) && r.ID == id })
}

// copyOf returns a deep copy of some properties of a model.
func copyOf(model map[string]any, names ...string) properties {
	chosen := map[string]any{}
	for _, name := range names {
		if value, isSet := model[name]; isSet {
			chosen[name] = value
		}
	}
	return models.Copy(chosen)
}
