package catalog

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
)

var codeCommit = api.Service{
	ID:     "CodeCommit",
	Host:   "codecommit",
	Speaks: api.JSON("1.1", "CodeCommit_20150413"),
	Codes: map[string]resource.Kind{
		"RepositoryDoesNotExistException": resource.NotFound,
		"RepositoryNameExistsException":   resource.AlreadyExists,
	},
}

func init() {
	define("AWS::CodeCommit::Repository", codeCommit, repositorySchema, native.Table(repository))
}

func repositorySchema(s *resource.Schema) {
	s.Doc = "A git repository. Unlike in CloudFormation, a new name replaces it."
	s.Data = "commits and pull requests"
	s.Identity = resource.Named
	s.Key = []string{"RepositoryName"}
	s.Ref = "Id"
	alias(s, "RepositoryId", "Id")
	s.Parent = nil
	s.Param("RepositoryName").Mode = resource.KeyParam
	s.Tags = resource.TagList
	mutable(s)
	refuse(s, "push the first commit with git after the deploy", "Code")
	defaults(s, map[string]any{"RepositoryDescription": ""})
	s.Param("KmsKeyId").Equal = resource.KMSKey
	s.Param("KmsKeyId").Stays = true
}

func repository(*api.Client) native.Type {
	return native.Type{
		Spell:   native.Lower,
		Renames: map[string]string{"Id": "repositoryId", ".Name": "repositoryName", "Arn": "Arn"},
		Create:  native.Op{Name: "CreateRepository", In: "repositoryMetadata"},
		Read:    native.Op{Name: "GetRepository", In: "repositoryMetadata"},
		Delete:  native.Op{Name: "DeleteRepository"},
		Parts:   []native.Part{{Op: native.Op{Name: "GetRepositoryTriggers"}, Params: []string{"Triggers"}}},
		Writes: []native.Write{
			{Op: native.Op{Name: "UpdateRepositoryDescription"}, Params: []string{"RepositoryDescription"}},
			{Op: native.Op{Name: "UpdateRepositoryEncryptionKey"}, Params: []string{"KmsKeyId"}},
			{
				Op:          native.Op{Name: "PutRepositoryTriggers", Members: withBranches},
				Params:      []string{"Triggers"},
				AfterCreate: true,
			},
		},
		Tags: native.Tags{
			Address: native.ARNAs("ResourceArn"),
			Read:    native.Op{Name: "ListTagsForResource", Items: "tags"},
			Add:     native.Op{Name: "TagResource"},
			Remove:  native.Op{Name: "UntagResource"},
		},
		Reset:    resets(map[string]any{"Triggers": noItems}),
		UniqueID: "Id",
		Created:  "CreationDate",
	}
}

// withBranches gives each trigger the list that the API requires. An empty one means all branches.
func withBranches(m value.Map) value.Map {
	return native.Edit(m, "triggers", func(trigger value.Map) value.Map {
		return native.Join(value.Map{"branches": noItems}, trigger)
	})
}
