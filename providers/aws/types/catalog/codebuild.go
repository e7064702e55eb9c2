package catalog

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

var codeBuild = api.Service{
	ID:     "CodeBuild",
	Host:   "codebuild",
	Speaks: api.JSON("1.1", "CodeBuild_20161006"),
	Codes: map[string]resource.Kind{
		"ResourceNotFoundException":      resource.NotFound,
		"ResourceAlreadyExistsException": resource.AlreadyExists,
	},
}

func init() { define("AWS::CodeBuild::Project", codeBuild, projectSchema, native.Table(project)) }

func projectSchema(s *resource.Schema) {
	s.Doc = "A build project: its source, environment and artifacts."
	s.Data = ""
	keyedBy(s, "Name")
	mutable(s)
	s.Name = &resource.NameRule{Param: "Name", Max: 100, NoDot: true}
	s.Tags = resource.TagList
	defaults(s, map[string]any{
		"TimeoutInMinutes":       60,
		"QueuedTimeoutInMinutes": 480,
		"BadgeEnabled":           false,
		"Visibility":             "PRIVATE",
		"AutoRetryLimit":         0,
		"Description":            "",
		"SourceVersion":          "",
		"Cache":                  map[string]any{"Type": "NO_CACHE"},
		"Triggers.Webhook":       false,
	})
	// The registry calls a filter group an object. It is a list of filters.
	filter := &resource.Field{
		Type:  resource.TObject,
		Loose: true,
		Fields: []resource.Field{
			{Name: "Type", Type: resource.TString, Loose: true},
			{Name: "Pattern", Type: resource.TString, Loose: true},
			{Name: "ExcludeMatchedPattern", Type: resource.TBool, Loose: true},
		},
	}
	field(s, "Triggers.FilterGroups").Elem = &resource.Field{Type: resource.TList, Loose: true, Elem: filter}
}

func project(*api.Client) native.Type {
	update := native.Op{Name: "UpdateProject"}
	return native.Type{
		Spell:   native.Lower,
		Renames: map[string]string{"BuildSpec": "buildspec", "Visibility": "projectVisibility", "Triggers": "webhook"},
		Create:  native.Op{Name: "CreateProject", In: "project"},
		Read: native.Op{
			Name:    "BatchGetProjects",
			Items:   "projects",
			Members: func(m value.Map) value.Map { return value.Map{"names": value.ListOf(m["name"])} },
			Pick: func(answer, at value.Map) value.Map {
				return native.First(answer["projects"], func(p value.Map) bool { return p.Text("name") == at.Text("Name") })
			},
		},
		Delete: native.Op{Name: "DeleteProject"},
		Writes: []native.Write{
			{Op: update},
			{
				Op:          native.Op{Name: "UpdateProjectVisibility", By: "Arn", Members: native.Rename("arn", "projectArn")},
				Params:      visibility,
				Together:    visibility,
				AfterCreate: true,
			},
			{
				Op:          webhook("Create"),
				Others:      []native.Op{webhook("Update")},
				Params:      []string{"Triggers"},
				AfterCreate: true,
				Steps:       webhookSteps,
			},
		},
		Clear: map[string]native.Op{"Triggers": webhook("Delete")},
		Tags:  native.Tags{List: true, Replace: update},
		Reset: resets(map[string]any{
			"ConcurrentBuildLimit":    -1,
			"EncryptionKey":           "alias/aws/s3",
			"BuildBatchConfig":        noFields,
			"VpcConfig":               noFields,
			"FileSystemLocations":     noItems,
			"SecondaryArtifacts":      noItems,
			"SecondarySources":        noItems,
			"SecondarySourceVersions": noItems,
			"LogsConfig": map[string]any{
				"CloudWatchLogs": map[string]any{"Status": "ENABLED"},
				"S3Logs":         map[string]any{"Status": "DISABLED"},
			},
		}),
		Created:   "Created",
		FromAPI:   projectFromAPI,
		Normalize: onlyWithWebhook,
	}
}

func projectFromAPI(m value.Map) value.Map {
	return native.Edit(m, "Triggers", with("webhook", true)).With("BadgeEnabled", native.Get(m, "badge.badgeEnabled"))
}

// onlyWithWebhook drops triggers that are switched off: the service has nothing for them.
func onlyWithWebhook(params value.Map) value.Map {
	if triggers := params["Triggers"]; !triggers.HasUnknown() && !triggers.Get("Webhook").IsTrue() {
		return params.Without("Triggers")
	}
	return params
}

var visibility = []string{"Visibility", "ResourceAccessRole"}

// webhook returns the operation that creates, updates or deletes a project's webhook.
func webhook(verb string) native.Op {
	return native.Op{
		Name: verb + "Webhook",
		Members: func(m value.Map) value.Map {
			return m["webhook"].Fields().Without("webhook").With("projectName", m["name"])
		},
	}
}

// webhookSteps replaces a webhook whose scope changes, since no update takes a scope.
func webhookSteps(c resource.Change, params []string) []native.Step {
	const scope = "Triggers.ScopeConfiguration"
	in := wire.Pick(c.Desired, params)
	switch {
	case !c.Observed.Params["Triggers"].IsSet():
		return []native.Step{{Members: in}}
	case !value.Equal(native.Get(in, scope), native.Get(c.Recorded, scope)):
		return []native.Step{{Op: webhook("Delete")}, {Members: in}}
	}
	if !native.Get(in, "Triggers.FilterGroups").IsSet() {
		in = native.Put(in, "Triggers.FilterGroups", noItems)
	}
	return []native.Step{{Op: webhook("Update"), Members: native.Put(in, scope, value.Value{})}}
}
