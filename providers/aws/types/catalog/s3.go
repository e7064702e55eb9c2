package catalog

import (
	"cmp"
	"context"
	"crypto/md5"
	"encoding/base64"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/lossy"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

var (
	s3Codes = map[string]resource.Kind{
		"NoSuchBucket":            resource.NotFound,
		"NoSuchBucketPolicy":      resource.NotFound,
		"BucketAlreadyOwnedByYou": resource.AlreadyExists,
		"OperationAborted":        resource.Busy,
		"PermanentRedirect":       resource.Rejected,
	}
	s3      = api.Service{ID: "S3", Host: "s3", Speaks: api.RESTXML, Codes: s3Codes}
	s3Bytes = api.Service{ID: "S3", Host: "s3", Speaks: api.Bytes, Codes: s3Codes}
)

var perBucket = resource.Serial{Of: "AWS::S3::Bucket", By: []string{"BucketName", "Bucket"}}

func init() {
	define("AWS::S3::Bucket", s3, bucketSchema, newBuckets)
	define("AWS::S3::BucketPolicy", s3Bytes, bucketPolicySchema, native.Table(bucketPolicy))
}

// bucketSchema makes a bucket an upsert. In us-east-1 a second create by the owner succeeds, so only our nonce proves a create (S9).
func bucketSchema(s *resource.Schema) {
	s.Doc = "A bucket of objects. Its name is unique across all accounts. Only an empty bucket can be deleted."
	s.Identity = resource.Upsert
	s.Serial = perBucket
	s.PolicyType = "AWS::S3::BucketPolicy"
	s.Losses = []resource.Loss{lossy.Objects}
	refuse(s, "S3 then refuses the call by which Reclaim writes a bucket's tags", "AbacStatus")
	refuse(s, "it creates tables that no record would know; set it with the AWS CLI", "MetadataConfiguration", "MetadataTableConfiguration")
	refuse(s, "Reclaim does not read or write this setting yet; set it with the AWS CLI", "DefaultStorageClass")
	defaults(s, map[string]any{
		"AccessControl":                  "Private",
		"ObjectLockEnabled":              false,
		"PublicAccessBlockConfiguration": value.OfMap(publicAccess(true)),
		"VersioningConfiguration":        map[string]any{"Status": "Suspended"},
		"AccelerateConfiguration":        map[string]any{"AccelerationStatus": "Suspended"},
		"OwnershipControls":              map[string]any{"Rules": []any{map[string]any{"ObjectOwnership": "BucketOwnerEnforced"}}},
	})
	s.Check = func(params value.Map) []resource.Problem {
		return slices.Concat(checkBucketName(params), checkNamespace(params), checkBucketACL(params), checkEmptySettings(params))
	}
	const rules = "LifecycleConfiguration.Rules."
	unchecked(s, rules+"ExpirationDate", rules+"Transition.TransitionDate", rules+"Transitions.TransitionDate")
	s.Param("ObjectLockEnabled").Stays = true
	field(s, "LifecycleConfiguration.TransitionDefaultMinimumObjectSize").WriteOnly = true // it is sent as a header
	for _, path := range []string{"LifecycleConfiguration.Rules.ExpiredObjectDeleteMarker", "ReplicationConfiguration.Rules.Prefix"} {
		field(s, path).WriteOnly = false // only Cloud Control leaves them out
	}
	for _, kind := range []string{"Analytics", "IntelligentTiering", "Inventory", "Metrics"} {
		f := s.Param(kind + "Configurations")
		f.ItemKey = "Id"
		f.Shared = true
	}
	for _, kind := range []string{"Lambda", "Queue", "Topic"} {
		field(s, "NotificationConfiguration."+kind+"Configurations.Filter.S3Key.Rules.Name").Equal = resource.FoldCase
	}
}

func bucket(c *api.Client) native.Type {
	tags := s3Op("GetBucketTagging", http.MethodGet, "tagging", nil)
	tags.None = []string{"NoSuchTagSet"}
	tags.Pick = func(answer, _ value.Map) value.Map {
		return value.Map{"Tags": value.ListOf(api.Items(native.Get(answer, "TagSet.Tag"))...)}
	}
	t := native.Type{
		SilentCreate: true,
		Keyless:      true,
		Renames:      s3Renames,
		Normalize:    modernBucket,
		Address:      ownedBucket(c),
		Create:       s3Op("CreateBucket", http.MethodPut, "", func(r *api.Request) { newBucket(r, c.Session.Region()) }),
		Read:         versioning.read(), // HeadBucket would refuse without saying why
		Delete:       s3Op("DeleteBucket", http.MethodDelete, "", nil),
		Tags: native.Tags{
			List: true,
			Read: tags,
			Replace: s3Op("PutBucketTagging", http.MethodPut, "tagging", func(r *api.Request) {
				r.Body = api.XML("Tagging", s3Namespace, native.Put(nil, "TagSet.Tag", r.Members["Tags"]))
			}),
		},
		InUse:      notEmpty,
		Obstacles:  objectsInTheWay(c),
		Unreadable: whoseBucket(c),
		Refused:    takenMeanwhile,
		ReadMore:   func(ctx context.Context, o *resource.Observation, _ value.Map) error { return addresses(ctx, c, o) },
	}
	addSettings(&t)
	return t
}

// objectsInTheWay looks for one object, old version or delete marker. Any of them makes S3 refuse the delete.
func objectsInTheWay(c *api.Client) func(context.Context, value.Map) []resource.Obstacle {
	return func(ctx context.Context, at value.Map) []resource.Obstacle {
		page, _, _ := c.Call(ctx, api.Request{
			Operation: "ListObjectVersions",
			Method:    http.MethodGet,
			Path:      "/" + url.PathEscape(at.Text("Bucket")) + "?versions&encoding-type=url&max-keys=1",
			Header:    map[string]string{"X-Amz-Expected-Bucket-Owner": at.Text("Owner")},
		})
		if !page["Version"].IsSet() && !page["DeleteMarker"].IsSet() {
			return nil
		}
		return []resource.Obstacle{{Err: hasObjects(at.Text("Bucket"))}}
	}
}

// notEmpty adds the next step to S3's refusal to delete a bucket.
func notEmpty(_ context.Context, err error, key resource.Key) error {
	return native.Retype(err, "BucketNotEmpty", func(e *resource.Error) {
		e.Err = hasObjects(key["BucketName"])
		e.Final = true
	})
}

func hasObjects(bucket string) error {
	return fmt.Errorf("the bucket has objects. Empty it (aws s3 rm --recursive s3://%s, then any old versions), "+
		"or keep it with a Retain policy", bucket)
}

const s3Namespace = "http://s3.amazonaws.com/doc/2006-03-01/"

// ownedBucket adds the account to an address. Names are global, so every request says whose bucket it expects.
func ownedBucket(c *api.Client) func(context.Context, value.Map) (value.Map, error) {
	return func(ctx context.Context, key value.Map) (value.Map, error) {
		scope, err := c.Session.Verify(ctx)
		return value.Map{
			"Bucket": value.Of(cmp.Or(key.Text("BucketName"), key.Text("Bucket"))),
			"Owner":  value.Of(scope.Account),
		}, err
	}
}

// s3Op is an operation on a bucket. build sets its body and headers, or nil if it has none.
func s3Op(name, method, query string, build func(*api.Request)) native.Op {
	return native.Op{
		Name:   name,
		Method: method,
		Path:   strings.TrimSuffix("/{Bucket}?"+query, "?"),
		Next:   "NextContinuationToken",
		Request: func(r *api.Request) {
			r.Header = map[string]string{"X-Amz-Expected-Bucket-Owner": r.Members.Text("Owner")}
			if token := r.Members.Text("NextToken"); token != "" {
				r.Path += "&continuation-token=" + url.QueryEscape(token)
			}
			if build != nil {
				build(r)
				sum := md5.Sum(r.Body)
				r.Header["Content-MD5"] = base64.StdEncoding.EncodeToString(sum[:])
			}
		},
	}
}

// newBucket builds the request of a create. S3 refuses us-east-1 as a location, because that is its default.
func newBucket(r *api.Request, region string) {
	clear(r.Header) // it has no owner yet
	body := value.Map{}
	if region != "us-east-1" {
		body["LocationConstraint"] = value.Of(region)
	}
	if tags := r.Members["Tags"]; !wire.Empty(tags) {
		body = native.Put(body, "Tags.Tag", tags)
	}
	if len(body) > 0 {
		r.Body = api.XML("CreateBucketConfiguration", s3Namespace, body)
	}
	if namespace := r.Members.Text(bucketNamespace); namespace != "" {
		r.Header["X-Amz-Bucket-Namespace"] = namespace
	}
	if r.Members["ObjectLockEnabled"].IsTrue() {
		r.Header["X-Amz-Bucket-Object-Lock-Enabled"] = "true"
	}
}

// dashedWebsites are the old regions, whose website endpoints have a dash before the region.
var dashedWebsites = []string{"us-east-1", "us-west-1", "us-west-2", "eu-west-1", "ap-southeast-1", "ap-southeast-2", "ap-northeast-1",
	"sa-east-1", "us-gov-west-1"}

// addresses computes a bucket's attributes, which no call returns.
func addresses(ctx context.Context, c *api.Client, o *resource.Observation) error {
	scope, err := c.Session.Verify(ctx)
	name := o.Key["BucketName"]
	domain := ".amazonaws.com"
	website := ".s3-website."
	if scope.Partition == "aws-cn" {
		domain += ".cn"
	}
	if slices.Contains(dashedWebsites, scope.Region) {
		website = ".s3-website-"
	}
	o.Output = value.Of(map[string]string{
		"Arn":                 "arn:" + scope.Partition + ":s3:::" + name,
		"DomainName":          name + ".s3" + domain,
		"RegionalDomainName":  name + ".s3." + scope.Region + domain,
		"DualStackDomainName": name + ".s3.dualstack." + scope.Region + domain,
		"WebsiteURL":          "http://" + name + website + scope.Region + domain,
	}).Fields()
	return err
}

func bucketPolicySchema(s *resource.Schema) {
	s.Doc = "Who may use a bucket and its objects. A bucket has one policy."
	s.Identity = resource.Upsert
	s.Space = resource.Global
	s.Serial = perBucket
	documents(s, "PolicyDocument")
	s.Param("PolicyDocument").Equal = resource.IAMPolicy
}

func bucketPolicy(c *api.Client) native.Type {
	put := s3Op("PutBucketPolicy", http.MethodPut, "policy", func(r *api.Request) {
		r.Body = []byte(r.Members["Body"].Reveal())
		r.Header["Content-Type"] = "application/json"
	})
	return native.Type{
		SilentCreate: true,
		Keyless:      true,
		Required:     []string{"PolicyDocument"},
		Renames:      map[string]string{"PolicyDocument": "Body"},
		Address:      ownedBucket(c),
		Create:       put,
		Writes:       []native.Write{{Op: put}},
		Read:         s3Op("GetBucketPolicy", http.MethodGet, "policy", nil),
		Delete:       s3Op("DeleteBucketPolicy", http.MethodDelete, "policy", nil),
		FromAPI: func(m value.Map) value.Map {
			if wire.Parsed(m["PolicyDocument"]).Kind() != value.Object {
				return nil
			}
			return m
		},
	}
}
