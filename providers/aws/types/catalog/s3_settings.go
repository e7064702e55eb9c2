package catalog

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

// setting is a bucket param that S3 stores as a separate document.
type setting struct {
	param          string
	query          string             // selects the document in the URL, as in "?cors"
	name           string             // of its operations, after Get, Put and Delete
	root           string             // of the document, or "" if that is the param's name
	none           []string           // codes for a bucket that has none
	remove         string             // the operation that removes it, or "" if a put of the default does
	request        func(*api.Request) // prepares a put
	toAPI, fromAPI func(value.Map) value.Map
}

var versioning = setting{param: "VersioningConfiguration", query: "versioning", name: "BucketVersioning"}

// settings are in the order of writing: replication needs versioning, which comes before them all.
func settings() []setting {
	return []setting{
		{
			param: "OwnershipControls",
			query: "ownershipControls",
			name:  "BucketOwnershipControls",
			none:  []string{"OwnershipControlsNotFoundError"},
		},
		{
			param: "PublicAccessBlockConfiguration",
			query: "publicAccessBlock",
			name:  "PublicAccessBlock",
			none:  []string{"NoSuchPublicAccessBlockConfiguration"},
		},
		{
			param:  "BucketEncryption",
			query:  "encryption",
			name:   "BucketEncryption",
			root:   "ServerSideEncryptionConfiguration",
			none:   []string{"ServerSideEncryptionConfigurationNotFoundError"},
			remove: "DeleteBucketEncryption",
		},
		{
			param: "AccelerateConfiguration",
			query: "accelerate",
			name:  "BucketAccelerateConfiguration",
			none:  []string{"MethodNotAllowed", "UnsupportedArgument"},
		},
		{
			param:  "CorsConfiguration",
			query:  "cors",
			name:   "BucketCors",
			root:   "CORSConfiguration",
			none:   []string{"NoSuchCORSConfiguration"},
			remove: "DeleteBucketCors",
		},
		{
			param:   "LifecycleConfiguration",
			query:   "lifecycle",
			name:    "BucketLifecycleConfiguration",
			none:    []string{"NoSuchLifecycleConfiguration"},
			remove:  "DeleteBucketLifecycle",
			request: minimumSize,
			toAPI:   sendLifecycle,
			fromAPI: lifecycleFromAPI,
		},
		{
			param:   "LoggingConfiguration",
			query:   "logging",
			name:    "BucketLogging",
			root:    "BucketLoggingStatus",
			request: sendLogging,
			fromAPI: loggingFromAPI,
		},
		{
			param:   "NotificationConfiguration",
			query:   "notification",
			name:    "BucketNotificationConfiguration",
			toAPI:   emptyElement("EventBridgeConfiguration"),
			fromAPI: notificationsFromAPI,
		},
		{
			param:  "ReplicationConfiguration",
			query:  "replication",
			name:   "BucketReplication",
			none:   []string{"ReplicationConfigurationNotFoundError"},
			remove: "DeleteBucketReplication",
			toAPI:  sendReplication,
		},
		{
			param:  "WebsiteConfiguration",
			query:  "website",
			name:   "BucketWebsite",
			none:   []string{"NoSuchWebsiteConfiguration"},
			remove: "DeleteBucketWebsite",
		},
	}
}

// addSettings adds the reads and writes of all settings to a bucket's table.
// An ACL that grants access is written last, since it depends on ownership and public access. A private one comes first,
// because S3 refuses to turn ACLs off while one grants access.
func addSettings(t *native.Type) {
	acl := []string{"AccessControl"}
	t.Writes = []native.Write{{Params: acl, Steps: revokeACL}, versioning.write()}
	t.Clear = map[string]native.Op{}
	for _, s := range settings() {
		t.Parts = append(t.Parts, native.Part{Op: s.read(), Params: []string{s.param}})
		t.Writes = append(t.Writes, s.write())
		if s.remove != "" {
			t.Clear[s.param] = s3Op(s.remove, http.MethodDelete, s.query, nil)
		}
	}
	t.Writes = append(t.Writes, native.Write{Params: acl, AfterCreate: true, Steps: grantACL})
	addObjectLock(t)
	addList(t, "AnalyticsConfiguration", "analytics")
	addList(t, "IntelligentTieringConfiguration", "intelligent-tiering")
	addList(t, "InventoryConfiguration", "inventory")
	addList(t, "MetricsConfiguration", "metrics")
}

func (s setting) read() native.Op {
	op := s3Op("Get"+s.name, http.MethodGet, s.query, nil)
	op.None = s.none
	op.Pick = func(answer, _ value.Map) value.Map {
		if len(answer) == 0 {
			return value.Map{}
		}
		if s.fromAPI != nil {
			answer = s.fromAPI(answer)
		}
		return value.Map{s.param: value.OfMap(answer)}
	}
	return op
}

func (s setting) write() native.Write {
	return native.Write{
		Params:      []string{s.param},
		AfterCreate: true,
		Everything:  true,
		Op: s3Op("Put"+s.name, http.MethodPut, s.query, func(r *api.Request) {
			if s.request != nil {
				s.request(r)
			}
			doc := r.Members[s.param].Fields()
			if s.toAPI != nil {
				doc = s.toAPI(doc)
			}
			r.Body = api.XML(cmp.Or(s.root, s.param), s3Namespace, doc)
		}),
	}
}

// grantingACLs are the canned ACLs that open a bucket. Those that are meant for objects leave it private.
var grantingACLs = map[string]string{
	"PublicRead":        "public-read",
	"PublicReadWrite":   "public-read-write",
	"AuthenticatedRead": "authenticated-read",
	"LogDeliveryWrite":  "log-delivery-write",
	"AwsExecRead":       "aws-exec-read",
}

func grantACL(c resource.Change, _ []string) []native.Step {
	canned, grants := grantingACLs[c.Desired["AccessControl"].Reveal()]
	if !grants {
		return nil
	}
	return []native.Step{{Op: putACL(canned)}}
}

func revokeACL(c resource.Change, _ []string) []native.Step {
	if _, grants := grantingACLs[c.Desired["AccessControl"].Reveal()]; grants {
		return nil
	}
	op := putACL("private")
	op.None = []string{"AccessControlListNotSupported"} // a bucket without ACLs is private
	return []native.Step{{Op: op}}
}

func putACL(canned string) native.Op {
	return s3Op("PutBucketAcl", http.MethodPut, "acl", func(r *api.Request) { r.Header["X-Amz-Acl"] = canned })
}

// addObjectLock adds two params that share one document: the switch, which cannot be turned off, and the default retention.
func addObjectLock(t *native.Type) {
	const on, config = "ObjectLockEnabled", "ObjectLockConfiguration"
	s := setting{
		param: config,
		query: "object-lock",
		name:  config,
		none:  []string{"ObjectLockConfigurationNotFoundError"},
		toAPI: with(on, "Enabled"),
	}
	read := s.read()
	write := s.write()
	read.Pick = func(answer, _ value.Map) value.Map {
		return value.Map{on: value.Of(answer.Text(on) == "Enabled"), config: value.OfMap(answer)}
	}
	t.Parts = append(t.Parts, native.Part{Op: read, Params: []string{on, config}})
	t.Writes = append(t.Writes, write, native.Write{
		Op:     write.Op,
		Params: []string{on},
		Steps: func(c resource.Change, _ []string) []native.Step {
			op := write.Op
			if !c.Desired[on].IsTrue() {
				op.Fill = func(context.Context, value.Map) (value.Map, error) {
					return nil, native.Rejected(op.Name, "S3 cannot turn Object Lock off; set ObjectLockEnabled back to true")
				}
			}
			return []native.Step{{Op: op, Members: value.Map{config: c.Desired[config]}}}
		},
	})
}

// addList adds a param of which each item is a document with an ID.
func addList(t *native.Type, root, query string) {
	param := root + "s"
	list := s3Op("ListBucket"+param, http.MethodGet, query, nil)
	list.Pick = func(answer, _ value.Map) value.Map {
		items := native.Edit(answer, root, listedFromAPI)[root]
		return value.Map{param: value.ListOf(api.Items(items)...)}
	}
	put := s3Op("PutBucket"+root, http.MethodPut, query+"&id={Id}", func(r *api.Request) {
		r.Body = api.XML(root, s3Namespace, sendListed(r.Members[param].Items()[0].Fields()))
	})
	remove := s3Op("DeleteBucket"+root, http.MethodDelete, query+"&id={Id}", nil)
	remove.None = []string{"NoSuchConfiguration"}
	t.Parts = append(t.Parts, native.Part{Op: list, Params: []string{param}})
	t.Writes = append(t.Writes, native.Write{
		Op:          put,
		Params:      []string{param},
		AfterCreate: true,
		Steps: func(c resource.Change, _ []string) (steps []native.Step) {
			toPut, toRemove := native.ListChange(c, param, func(v value.Value) value.Value { return v.Get("Id") }, value.Equal)
			for _, item := range toPut {
				steps = append(steps, native.Step{
					Detail:  wire.Shown(item.Get("Id")),
					Members: value.Map{"Id": item.Get("Id"), param: value.ListOf(item)},
				})
			}
			for _, id := range toRemove {
				steps = append(steps, native.Step{Op: remove, Detail: wire.Shown(id), Members: value.Map{"Id": id}})
			}
			return steps
		},
	})
}

// checkBucketACL warns of what most templates from before April 2023 do. It only warns, because an older bucket may still have ACLs.
func checkBucketACL(params value.Map) []resource.Problem {
	_, grants := grantingACLs[params["AccessControl"].Reveal()]
	if !grants || params["OwnershipControls"].IsSet() {
		return nil
	}
	return []resource.Problem{{
		Param:   "AccessControl",
		Text:    "a new bucket has ACLs switched off, so AWS refuses this one",
		Warning: true,
		Unsure:  true,
		Hint:    "Add OwnershipControls with ObjectOwnership: ObjectWriter, or grant the access in a bucket policy",
	}}
}

// neverEmpty has the objects that CloudFormation refuses without a member. Sending one would silently remove a setting,
// such as the bucket's default retention.
var neverEmpty = []value.Path{
	"LoggingConfiguration.TargetObjectKeyFormat",
	"ObjectLockConfiguration",
	"ObjectLockConfiguration.Rule",
	"ObjectLockConfiguration.Rule.DefaultRetention",
	"ObjectLockConfiguration.Rule.DefaultRetention.DefaultEventHold",
	"ReplicationConfiguration.Rules.SourceSelectionCriteria",
	"WebsiteConfiguration.RoutingRules.RedirectRule",
}

func checkEmptySettings(params value.Map) (problems []resource.Problem) {
	isEmpty := func(v value.Value) bool { return v.Kind() == value.Object && len(v.Fields()) == 0 }
	for _, path := range neverEmpty {
		if slices.ContainsFunc(value.OfMap(params).AllAt(path), isEmpty) {
			problems = append(problems, resource.Problem{
				Param: path.Top(),
				Text:  string(path) + " is empty, which CloudFormation refuses",
				Hint:  "Give it a member, or leave it out to remove the setting",
			})
		}
	}
	return problems
}
