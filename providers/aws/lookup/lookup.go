// Package lookup reads what templates refer to in an account: parameters, zones, exports, outputs, files, secrets and
// published applications. It also performs a CDK app's context lookups.
//
// It changes nothing in the account. It reports a value as missing only if the service says so; any other failure is an error.
package lookup

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// Reader implements resource.Answerer.
type Reader struct {
	session *session.Session
	config  session.Config

	mu      sync.Mutex
	clients map[string]*api.Client
	regions map[string]*Reader
}

// New returns a Reader; config is what the session was opened with.
func New(s *session.Session, config session.Config) *Reader {
	return &Reader{session: s, config: config, clients: map[string]*api.Client{}, regions: map[string]*Reader{}}
}

var _ resource.Answerer = (*Reader)(nil)

var (
	ssm     = api.Service{ID: "SSM", Host: "ssm", Speaks: api.JSON("1.1", "AmazonSSM")}
	ec2     = api.Service{ID: "EC2", Host: "ec2", Speaks: api.EC2Query("2016-11-15")}
	stacks  = api.Service{ID: "CloudFormation", Host: "cloudformation", Speaks: api.Query("2010-05-15")}
	kms     = api.Service{ID: "KMS", Host: "kms", Speaks: api.JSON("1.1", "TrentService")}
	route53 = api.Service{ID: "Route 53", Host: "route53", Speaks: api.RESTXML}
	objects = api.Service{
		ID:     "S3",
		Host:   "s3",
		Speaks: api.Bytes,
		Codes:  map[string]resource.Kind{"NoSuchKey": resource.NotFound, "NoSuchBucket": resource.NotFound},
	}
)

// call sends a request through the client of its service, which it opens on first use.
func (r *Reader) call(ctx context.Context, s api.Service, in api.Request) (value.Map, session.Reply, error) {
	r.mu.Lock()
	c := r.clients[s.ID]
	if c == nil {
		c = api.Open(r.session, s)
		r.clients[s.ID] = c
	}
	r.mu.Unlock()
	return c.Call(ctx, in)
}

// in returns the Reader of a region, and opens it on first use.
func (r *Reader) in(ctx context.Context, region string) (*Reader, error) {
	if region == "" || region == r.session.Region() {
		return r, nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.regions[region] == nil {
		config := r.config
		config.Region = region
		s, err := session.Open(ctx, config)
		if err != nil {
			return nil, err
		}
		r.regions[region] = New(s, config)
	}
	return r.regions[region], nil
}

// Answer implements resource.Answerer.
func (r *Reader) Answer(ctx context.Context, questions []resource.Lookup) (map[resource.Lookup]resource.Answer, error) {
	out := make(map[resource.Lookup]resource.Answer, len(questions))
	var parameters, exports []resource.Lookup
	for _, q := range questions {
		var err error
		switch q.Kind {
		case resource.LookupParameter:
			parameters = append(parameters, q)
		case resource.LookupExport:
			exports = append(exports, q)
		case resource.LookupZones:
			out[q], err = r.zones(ctx, q.Region)
		case resource.LookupOutput:
			out[q], err = r.output(ctx, q)
		case resource.LookupApplication:
			out[q], err = r.application(ctx, q)
		case resource.LookupObject:
			out[q], err = r.object(session.ForTemplate(ctx), q.RealName())
			err = discreet(err, q)
		}
		if err != nil {
			return nil, fmt.Errorf("read the %s: %w", q, err)
		}
	}
	for some := range slices.Chunk(parameters, 10) { // as many as one call takes
		if err := r.parameters(ctx, some, out); err != nil {
			return nil, fmt.Errorf("read SSM parameters: %w", err)
		}
	}
	if len(exports) > 0 {
		if err := r.exports(ctx, exports, out); err != nil {
			return nil, fmt.Errorf("read the exports of CloudFormation's stacks: %w", err)
		}
	}
	return out, nil
}

// discreet keeps a service from repeating a secret name, as a denial does.
func discreet(err error, asked ...resource.Lookup) error {
	if slices.ContainsFunc(asked, func(q resource.Lookup) bool { return q.Secret != "" }) {
		return resource.Unquoted(err)
	}
	return err
}

// parameters answers questions about SSM parameters, with one call. One that is missing gets an empty answer.
func (r *Reader) parameters(ctx context.Context, asked []resource.Lookup, out map[resource.Lookup]resource.Answer) error {
	names := make([]string, len(asked))
	for i, q := range asked {
		names[i] = q.RealName()
		out[q] = resource.Answer{}
	}
	reply, _, err := r.call(ctx, ssm, api.Request{Operation: "GetParameters", Members: value.Map{"Names": value.Of(names)}})
	if err != nil {
		return discreet(err, asked...)
	}
	for _, p := range reply["Parameters"].Items() {
		m := p.Fields()
		number, _ := strconv.Atoi(m.Text("Version"))
		for _, q := range asked {
			name, version := cutVersion(q.RealName())
			sameName := name == m.Text("Name") || name == m.Text("ARN")
			sameVersion := version == "" || version == m.Text("Version")
			if !sameName || !sameVersion {
				continue
			}
			if was, _ := strconv.Atoi(out[q].Version); was > number { // the same call asked for an older version too
				continue
			}
			if m.Text("Type") == "SecureString" {
				return fmt.Errorf("%s is a SecureString: refer to it as {{resolve:ssm-secure:%s}}", q.Name, q.Name)
			}
			out[q] = resource.Answer{Value: m["Value"], Version: m.Text("Version")}
		}
	}
	return nil
}

// cutVersion splits "NAME:3" into name and version.
func cutVersion(text string) (name, version string) {
	name, version, _ = strings.CutLast(text, ":")
	if strings.Trim(version, "0123456789") != "" {
		return text, ""
	}
	return name, version
}

// zones returns the zones in which the account has a default subnet, or all zones where it has none, as Fn::GetAZs does.
func (r *Reader) zones(ctx context.Context, region string) (resource.Answer, error) {
	r, err := r.in(ctx, region)
	if err != nil {
		return resource.Answer{}, err
	}
	listed, err := r.ec2List(ctx, "DescribeAvailabilityZones", "availabilityZoneInfo", ec2Filters{"zone-type": "availability-zone"})
	if err != nil {
		return resource.Answer{}, err
	}
	subnets, err := r.ec2List(ctx, "DescribeSubnets", "subnetSet", ec2Filters{"default-for-az": "true"})
	if err != nil {
		return resource.Answer{}, err
	}
	all := distinctTexts(listed, "zoneName")
	used := distinctTexts(subnets, "availabilityZone")
	zones := slices.DeleteFunc(slices.Clone(all), func(z string) bool { return !slices.Contains(used, z) })
	if len(zones) == 0 {
		zones = all
	}
	return resource.Answer{Value: value.Of(zones)}, nil
}

// ec2Filters has the value that each filter must match, by the filter's name.
type ec2Filters map[string]string

// ec2List returns the items of an operation's list, from all pages and in EC2's order.
func (r *Reader) ec2List(ctx context.Context, operation, list string, filters ec2Filters) (all []value.Map, _ error) {
	var encoded []any
	for _, name := range lists.SortedKeys(filters) {
		encoded = append(encoded, map[string]any{"Name": name, "Value": []string{filters[name]}})
	}
	err := session.Pages(operation, "NextToken", value.Map{"Filter": value.Of(encoded)}, func(in value.Map) (string, error) {
		reply, _, err := r.call(ctx, ec2, api.Request{Operation: operation, Members: in})
		all = append(all, objectsIn(reply[list])...)
		return reply.Text("nextToken"), err
	})
	return all, err
}

// distinctTexts returns one member of every item, sorted and without repeats.
func distinctTexts(items []value.Map, member string) []string {
	texts := lists.Map(items, func(item value.Map) string { return item.Text(member) })
	slices.Sort(texts)
	return slices.Compact(texts)
}

// exports answers questions about the exports of CloudFormation's stacks, from one list of them all.
func (r *Reader) exports(ctx context.Context, asked []resource.Lookup, out map[resource.Lookup]resource.Answer) error {
	for _, q := range asked {
		out[q] = resource.Answer{}
	}
	return session.Pages("ListExports", "NextToken", value.Map{}, func(in value.Map) (string, error) {
		reply, _, err := r.call(ctx, stacks, api.Request{Operation: "ListExports", Members: in})
		if err != nil {
			return "", err
		}
		for _, e := range api.Items(reply["Exports"]) {
			q := resource.Lookup{Kind: resource.LookupExport, Name: e.Fields().Text("Name")}
			if _, wanted := out[q]; wanted {
				out[q] = resource.Answer{Value: e.Get("Value"), From: stackName(e.Fields().Text("ExportingStackId"))}
			}
		}
		return reply.Text("NextToken"), nil
	})
}

// stackName cuts the name out of a stack's ID.
func stackName(id string) string {
	if parts := strings.Split(id, "/"); len(parts) > 1 {
		return parts[1]
	}
	return id
}

// output reads an output of a CloudFormation stack.
func (r *Reader) output(ctx context.Context, q resource.Lookup) (resource.Answer, error) {
	if q.Role != "" {
		return resource.Answer{}, errors.New("RoleArn in Fn::GetStackOutput is not supported: choose credentials of that account " +
			"with --profile, and pass the value as a parameter")
	}
	r, err := r.in(ctx, q.Region)
	if err != nil {
		return resource.Answer{}, err
	}
	reply, _, err := r.call(ctx, stacks, api.Request{
		Operation: "DescribeStacks",
		Members:   value.Map{"StackName": value.Of(q.Name)},
	})
	if session.Typed(err).Code == "ValidationError" { // the code for a stack that does not exist
		return resource.Answer{}, nil
	}
	if err != nil {
		return resource.Answer{}, err
	}
	for _, stack := range api.Items(reply["Stacks"]) {
		for _, o := range api.Items(stack.Get("Outputs")) {
			if o.Fields().Text("OutputKey") == q.Output {
				return resource.Answer{Value: o.Get("OutputValue"), From: q.Name}, nil
			}
		}
	}
	return resource.Answer{}, nil
}

// object reads s3://BUCKET/KEY, also from a bucket in another region.
func (r *Reader) object(ctx context.Context, at string) (resource.Answer, error) {
	bucket, key, ok := strings.Cut(strings.TrimPrefix(at, "s3://"), "/")
	if !ok || bucket == "" || key == "" {
		return resource.Answer{}, fmt.Errorf("%q is not an S3 object: write s3://BUCKET/KEY", at)
	}
	key, version, pinned := strings.Cut(key, "?versionId=")
	get := api.Request{Operation: "GetObject", Method: "GET", Path: (&url.URL{Path: bucket + "/" + key}).EscapedPath()}
	if pinned {
		get.Path += "?versionId=" + url.QueryEscape(version)
	}
	reply, answer, err := r.call(ctx, objects, get)
	if region := answer.Header.Get("X-Amz-Bucket-Region"); err != nil && region != "" && region != r.session.Region() {
		reply, answer, err = api.Open(r.session.Derive(region, "", ""), objects).Call(ctx, get)
	}
	if resource.Is(err, resource.NotFound) {
		return resource.Answer{}, nil
	}
	if err != nil {
		return resource.Answer{}, err
	}
	return resource.Answer{Value: reply["Body"], Version: answer.Header.Get("X-Amz-Version-Id")}, nil
}
