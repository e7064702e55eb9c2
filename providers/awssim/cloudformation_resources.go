package awssim

import (
	"archive/zip"
	"bytes"
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"reclaim/providers/awssim/models"
)

// stackedType says how a stack creates a type through its service's own operations.
type stackedType struct {
	service, noun string // the operations are Create and Delete with the noun
	name          string // the property that names it
	arn           string // of region, account and name
}

var stackedTypes = map[string]stackedType{
	"AWS::DynamoDB::Table":  {"dynamodb", "Table", "TableName", "arn:aws:dynamodb:%s:%s:table/%s"},
	"AWS::IAM::Role":        {"iam", "Role", "RoleName", "arn:aws:iam::%[2]s:role/%[3]s"},
	"AWS::Lambda::Function": {"lambda", "Function", "FunctionName", "arn:aws:lambda:%s:%s:function:%s"},
	"AWS::Logs::LogGroup":   {"logs", "LogGroup", "LogGroupName", "arn:aws:logs:%s:%s:log-group:%s:*"},
	"AWS::S3::Bucket":       {"s3", "Bucket", "BucketName", "arn:aws:s3:::%[3]s"},
}

// getsOwnerTags reports whether CloudFormation adds its aws:cloudformation: tags. DynamoDB does not support those, and
// neither does SQS (cloudformation-coverage-roadmap#1360 and #1502).
func (t stackedType) getsOwnerTags() bool { return t.service != "dynamodb" }

// create returns what Ref and Fn::GetAtt give. A new stack calls no custom resource's handler: the attributes are the properties.
func (r *stackRun) create(id, typ string, p map[string]any) (string, map[string]any) {
	name := strings.ToLower(fmt.Sprintf("%.24s-%.24s-%s", r.stack.Model["StackName"], id, randomHex(6)))
	t, own := stackedTypes[typ]
	switch {
	case own:
		name = cmp.Or(models.Text(p, t.name), name)
		r.createOwn(t, id, name, p)
		attributes := map[string]any{"Arn": fmt.Sprintf(t.arn, r.c.region, r.c.account, name)}
		if typ == bucketType {
			attributes["DomainName"] = name + ".s3.amazonaws.com"
			attributes["RegionalDomainName"] = name + ".s3." + r.c.region + ".amazonaws.com"
		}
		return name, attributes
	case typ == stackType:
		return r.createNested(name, p)
	case typ == "AWS::IAM::Policy":
		r.createInlinePolicy(p)
		return name, nil
	case typ == "AWS::Lambda::Permission":
		r.createPermission(id, name, p)
		return name, map[string]any{"Id": name}
	case typ == "AWS::S3::BucketPolicy":
		r.do("s3", "PutBucketPolicy", map[string]any{"Bucket": p["Bucket"], "Body": string(mustJSON(p["PolicyDocument"]))}, nil)
		return models.Text(p, "Bucket"), nil
	case typ == "AWS::Events::Rule":
		return r.createRule(id, name, p)
	case typ == httpAPIType:
		return r.createAPI(id, p)
	case slices.Contains(apiChildTypes, typ):
		return r.createAPIChild(id, typ, p)
	case typ == recordType:
		r.changeRecord("CREATE", p)
		return models.Text(p, "Name"), nil
	case policyHolders[typ].typ != "":
		r.setHeldPolicy(typ, p, string(mustJSON(p["PolicyDocument"])))
		return name, nil
	case isCustom(typ), typ == "AWS::CDK::Metadata", typ == handleType:
		return name, p
	case typeOf(typ) == nil:
		return name, asObject(r.fail("unrecognized resource type %s", typ))
	}
	made, f := r.s.makeResource(r.c, typeOf(typ), p)
	if f != nil {
		return name, asObject(r.fail("%s: %s", id, f.Message))
	}
	r.setIdentifier(id, made.ID)
	r.markAsOfStack(made, id)
	r.tagNamedStage(made, id)
	attributes := merged(made.Model, nil)
	for _, property := range typeOf(typ).WriteOnly { // Fn::GetAtt can give only what a read returns.
		delete(attributes, property)
	}
	return refOf(made), attributes
}

// setIdentifier keeps the whole identifier of a new object, since its Ref may be only a part of that.
func (r *stackRun) setIdentifier(id, identifier string) {
	asObject(asObject(r.stack.Parts["Resources"])[id])["Identifier"] = identifier
}

// do runs an operation for the stack. The run keeps its first error.
func (r *stackRun) do(service, op string, params map[string]any, tags map[string]string) {
	r.err = cmp.Or(r.err, r.s.act(Action{Service: service, Op: op, Params: params, Tags: tags}, r.c))
}

// changeRecord creates or deletes a DNS record in the zone that its properties name.
func (r *stackRun) changeRecord(action string, p map[string]any) {
	zone := find(r.s.resources(r.c, zoneType), func(zone *Resource) bool {
		return zone.ID == p["HostedZoneId"] || zone.Model["Name"] == dnsName(models.Text(p, "HostedZoneName"))
	})
	if zone == nil {
		r.fail("no hosted zone has the record %s", p["Name"])
		return
	}
	record := omit(p, "HostedZoneId", "HostedZoneName", "Comment")
	var values []any
	for _, text := range texts(p["ResourceRecords"]) {
		values = append(values, map[string]any{"Value": text})
	}
	if values != nil {
		record["ResourceRecords"] = map[string]any{"ResourceRecord": values}
	}
	if _, f := r.s.applyBatch(r.c, zone, map[string]any{"Action": action, "ResourceRecordSet": record}); f != nil {
		r.fail("%s", f.Message)
	}
}

// createOwn creates a resource through its service's own operations, with the tags that CloudFormation adds.
func (r *stackRun) createOwn(t stackedType, id, name string, p map[string]any) {
	tags := map[string]string{}
	if t.getsOwnerTags() {
		tags = r.ownerTags(id)
	}
	for key, text := range tagPairs(several(p, "Tags")) {
		tags[key] = fmt.Sprint(text)
	}
	delete(p, "Tags")
	p[t.name] = name
	switch t.noun {
	case "Bucket":
		r.createBucket(name, p, tags)
		return
	case "Role":
		r.createRole(name, p, tags)
		return
	case "Function":
		if code := asObject(p["Code"]); code["ZipFile"] != nil {
			code["ZipFile"] = zipped(models.Text(code, "ZipFile"))
		}
	}
	r.do(t.service, "Create"+t.noun, p, tags)
	if p["RetentionInDays"] != nil {
		r.do("logs", "PutRetentionPolicy", p, nil)
	}
}

// skippedBucketSettings are those of the CDK's bootstrap bucket, which works without them.
var skippedBucketSettings = []string{"AccessControl", "BucketEncryption", "LifecycleConfiguration", "PublicAccessBlockConfiguration"}

func (r *stackRun) createBucket(name string, p map[string]any, tags map[string]string) {
	bucket, f := r.s.makeResource(r.c, typeOf(bucketType), map[string]any{"BucketName": name})
	if f != nil {
		r.fail("%s", f.Message)
		return
	}
	for key, text := range tags {
		retag(bucket, map[string]any{key: text}, nil)
	}
	for property, v := range p {
		if property == "VersioningConfiguration" {
			r.do("s3", "PutBucketVersioning", map[string]any{
				"Bucket": name,
				"Body":   fmt.Sprintf("<%s><Status>%v</Status></%[1]s>", property, asObject(v)["Status"]),
			}, nil)
		} else if property != "BucketName" && !slices.Contains(skippedBucketSettings, property) {
			r.fail("a stack of the simulated cloud cannot set a bucket's %s", property)
		}
	}
}

func (r *stackRun) createRole(name string, p map[string]any, tags map[string]string) {
	p["AssumeRolePolicyDocument"] = string(mustJSON(p["AssumeRolePolicyDocument"]))
	r.do("iam", "CreateRole", p, tags)
	for _, arn := range texts(p["ManagedPolicyArns"]) {
		r.do("iam", "AttachRolePolicy", map[string]any{"RoleName": name, "PolicyArn": arn}, nil)
	}
	for _, policy := range several(p, "Policies") {
		r.putRolePolicy(name, asObject(policy))
	}
	if role := r.s.findRole(r.c.account, name); role != nil { // CloudFormation would wait until Lambda knows the role
		role.CreatedAt = role.CreatedAt.AddDate(0, 0, -1)
	}
}

// createPermission adds a statement to a function's policy.
func (r *stackRun) createPermission(id, sid string, p map[string]any) {
	function := models.Text(p, "FunctionName")
	name, _, _ := strings.Cut(nameOf(function), ":")
	fn := r.s.findFunction(r.c.account, r.c.region, name)
	if fn != nil && r.c.now.Before(fn.ActiveAt) { // CloudFormation would wait until the function is active
		fn.ActiveAt = r.c.now
		fn.UpdatedAt = r.c.now
	}
	p["StatementId"] = sid
	r.do("lambda", "AddPermission", p, nil)
	r.setIdentifier(id, function+"|"+sid)
}

// createInlinePolicy refuses to overwrite a policy, although IAM itself would.
func (r *stackRun) createInlinePolicy(p map[string]any) {
	name := models.Text(p, "PolicyName")
	for _, holder := range texts(p["Roles"]) {
		if role := r.s.findRole(r.c.account, holder); role != nil && role.Inline[name] != "" {
			r.fail("The policy %s already exists on the role %s.", name, holder)
			return
		}
	}
	for _, holder := range texts(p["Roles"]) {
		r.putRolePolicy(holder, p)
	}
}

// policyHolders has, for a type that only sets the policy of other objects, their type and the property that lists them.
var policyHolders = map[string]struct{ typ, property string }{
	"AWS::SQS::QueuePolicy": {queueType, "Queues"},
	"AWS::SNS::TopicPolicy": {topicType, "Topics"},
}

// setHeldPolicy overwrites the policy of queues or topics. An empty document removes it.
func (r *stackRun) setHeldPolicy(typ string, p map[string]any, document string) {
	for _, id := range texts(p[policyHolders[typ].property]) {
		holder := r.s.resource(r.c, policyHolders[typ].typ, id)
		if holder != nil {
			holder.Parts = merged(holder.Parts, map[string]any{"Policy": document})
		} else if document != "" {
			r.fail("%s does not exist", id)
		}
	}
}

func (r *stackRun) putRolePolicy(role string, policy map[string]any) {
	r.do("iam", "PutRolePolicy", map[string]any{
		"RoleName":       role,
		"PolicyName":     policy["PolicyName"],
		"PolicyDocument": string(mustJSON(policy["PolicyDocument"])),
	}, nil)
}

// zipped packs inline code. As at AWS, no client can predict the archive's hash.
func zipped(source string) []byte {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	file, _ := w.CreateHeader(&zip.FileHeader{Name: "index", Comment: randomHex(4)}) // a buffer cannot fail
	fmt.Fprint(file, source)
	w.Close()
	return b.Bytes()
}

// createNested builds a nested stack, and returns its ID and its outputs as Fn::GetAtt names them.
func (r *stackRun) createNested(name string, p map[string]any) (string, map[string]any) {
	c := *r.c
	c.params = p
	body, f := r.s.templateOf(&c)
	if f != nil || body == r.stack.Parts["Original"] || len(r.s.resources(r.c, stackType)) >= maxStacks {
		return name, asObject(r.fail("cannot nest %s", path.Base(c.str("TemplateURL"))))
	}
	if f := checkMacros(r.c, body); f != nil {
		return name, asObject(r.fail("%s", f.Message))
	}
	child, err := r.s.buildStack(r.c, name, body, asObject(p["Parameters"]))
	if err != nil {
		return name, asObject(r.fail("%w", err))
	}
	child.Parts["ParentId"] = r.stack.ID
	outputs := map[string]any{}
	for _, o := range several(map[string]any(child.Parts), "Outputs") {
		outputs["Outputs."+models.Text(asObject(o), "OutputKey")] = asObject(o)["OutputValue"]
	}
	return child.ID, outputs
}

// maxStacks is AWS's quota. It also ends stacks that nest each other.
const maxStacks = 2000

// dropStack deletes every resource that the template does not retain, newest first.
func (s *Server) dropStack(c *call, stack *Resource) {
	run := &stackRun{s: s, c: c, stack: stack, template: stackTemplate(stack)}
	order := texts(stack.Parts["Order"])
	for _, id := range slices.Backward(order) {
		if !strings.HasPrefix(models.Text(asObject(run.section("Resources")[id]), "DeletionPolicy"), "Retain") {
			run.delete(id, run.resource(id))
		}
	}
	switch {
	case run.err != nil:
		stack.Model["StackStatus"] = "DELETE_FAILED"
	case len(order) == 0:
		stack.GoneAt = c.now
	default:
		stack.GoneAt = c.now.Add(s.scaled(stackWork))
	}
}

// delete removes one of the stack's resources, wherever the simulated cloud keeps its type.
func (r *stackRun) delete(id string, made map[string]any) {
	typ := models.Text(made, "Type")
	ref := models.Text(made, "Ref")
	t := stackedTypes[typ]
	object := cmp.Or(r.objectOf(made), &stackObject{})
	generic := object.generic
	switch {
	case made["Handled"] != nil:
		r.askHandler("Delete", id, made)
	case policyHolders[typ].typ != "":
		r.setHeldPolicy(typ, asObject(made["Properties"]), "")
	case typ == recordType:
		r.changeRecord("DELETE", asObject(made["Properties"]))
	case object.remove.Op != "":
		r.do(object.remove.Service, object.remove.Op, object.remove.Params, nil)
	case typ == "AWS::Events::Rule" && generic == nil:
		r.s.state.Rules = slices.DeleteFunc(r.s.state.Rules, func(rule *Rule) bool { return rule.arn() == made["Identifier"] })
	case t.noun == "Role":
		r.s.state.Roles = slices.DeleteFunc(r.s.state.Roles, func(role *Role) bool {
			return role.Account == r.c.account && role.Name == ref
		})
	case typ == "AWS::IAM::Policy":
		p := asObject(made["Properties"])
		for _, role := range texts(p["Roles"]) {
			r.do("iam", "DeleteRolePolicy", map[string]any{"RoleName": role, "PolicyName": p["PolicyName"]}, nil)
		}
	case generic != nil && typ == stackType:
		r.s.dropStack(r.c, generic)
	case generic != nil && r.s.isServedByNamedStage(r.c, generic):
	case generic != nil:
		if f := r.s.dropResource(r.c, generic, r.c.now); f != nil {
			r.fail("%s", f.Message)
		}
	case t.noun != "" && r.s.hasDedicated(r.c, typ, ref):
		r.do(t.service, "Delete"+t.noun, map[string]any{t.name: ref}, nil)
	}
}
