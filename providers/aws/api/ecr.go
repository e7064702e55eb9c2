package api

import "reclaim/engine/model/resource"

// ECR is the Elastic Container Registry. It has no native type, and several packages call it.
var ECR = Service{
	ID:      "ECR",
	Host:    "api.ecr",
	Signing: "ecr",
	Speaks:  JSON("1.1", "AmazonEC2ContainerRegistry_V20150921"),
	Codes: map[string]resource.Kind{
		"RegistryPolicyNotFoundException": resource.NotFound,
		"RepositoryNotFoundException":     resource.NotFound,
	},
}
