package s3bucket

import (
	"encoding/json"

	"reclaim/engine/model/access"
	"reclaim/engine/support/lists"
)

type object = map[string]any

// overwritten are the folders whose old object versions are of no use.
var overwritten = []string{"snapshots", "alive"}

// deployerWrites are the keys that a run writes. A planner writes none, because whoever can append to a log can change
// its records.
var deployerWrites = []string{"log/*", "snapshots/*", "claims/*", "alive/*"}

// Permissions returns the same as the template's Planner or Deployer policy, as statements for another policy.
func (l Location) Permissions(planOnly bool) []access.Statement {
	reads := []access.Statement{
		access.Allow("StoreList", []string{readEncryption, "s3:ListBucket"}, "arn:*:s3:::"+l.Bucket),
		access.Allow("StoreRead", []string{"s3:GetObject"}, l.arn("*", "*")),
	}
	if planOnly {
		return reads
	}
	written := lists.Map(deployerWrites, func(key string) string { return l.arn("*", key) })
	return append(reads, access.Allow("StoreWrite", []string{"s3:PutObject"}, written...))
}

func (l Location) arn(partition, key string) string {
	return "arn:" + partition + ":s3:::" + l.Bucket + "/" + l.key(key)
}

func policy(statements ...object) object {
	return object{"Version": "2012-10-17", "Statement": statements}
}

// bucketPolicy keeps every program from overwriting or deleting what the store depends on.
func bucketPolicy(arn func(key string) any) object {
	return policy(
		object{"Sid": "AppendOnly", "Effect": "Deny", "Principal": "*", "Action": "s3:PutObject", "Resource": arn("log/*"),
			"Condition": object{"Null": object{"s3:if-none-match": "true"}}},
		object{"Sid": "NoDelete", "Effect": "Deny", "Principal": "*", "Action": []string{"s3:DeleteObject", "s3:DeleteObjectVersion"},
			"Resource": []any{arn("log/*"), arn("claims/*"), arn("store.json"), arn("hash.key")}})
}

// Template returns a CloudFormation template with the bucket, its policy, and a managed policy for each kind of user.
func (l Location) Template() ([]byte, error) {
	everything := []string{"*"}
	resources := object{
		"Bucket": l.bucketResource(),
		"BucketPolicy": object{"Type": "AWS::S3::BucketPolicy",
			"Properties": object{"Bucket": object{"Ref": "Bucket"}, "PolicyDocument": bucketPolicy(l.subARN)}},
		"Reader":   l.managedPolicy("Read stacks and history", []string{"store.json", "log/*", "snapshots/*", "alive/*"}, nil),
		"Planner":  l.managedPolicy("Make plans", everything, nil),
		"Deployer": l.managedPolicy("Deploy, recover and destroy", everything, deployerWrites),
		"Admin":    l.managedPolicy("Run the store commands", everything, everything),
	}
	outputs := object{}
	for _, user := range []string{"Reader", "Planner", "Deployer", "Admin"} {
		outputs[user+"Policy"] = object{"Value": object{"Ref": user}}
	}
	return json.MarshalIndent(object{"Description": "Reclaim team store " + l.String(), "Resources": resources, "Outputs": outputs}, "", "  ")
}

func (l Location) subARN(key string) any { return object{"Fn::Sub": l.arn("${AWS::Partition}", key)} }

func (l Location) bucketResource() object {
	var rules []object
	for _, folder := range overwritten {
		rules = append(rules, object{"Id": folder, "Status": "Enabled", "Prefix": l.key(folder) + "/",
			"NoncurrentVersionExpiration": object{"NoncurrentDays": 1}})
	}
	return object{"Type": "AWS::S3::Bucket", "DeletionPolicy": "Retain", "UpdateReplacePolicy": "Retain", "Properties": object{
		"BucketName":              l.Bucket,
		"VersioningConfiguration": object{"Status": "Enabled"},
		"LifecycleConfiguration":  object{"Rules": rules},
		"PublicAccessBlockConfiguration": object{
			"BlockPublicAcls": true, "BlockPublicPolicy": true, "IgnorePublicAcls": true, "RestrictPublicBuckets": true},
	}}
}

func (l Location) managedPolicy(purpose string, read, write []string) object {
	bucketARN := object{"Fn::GetAtt": []string{"Bucket", "Arn"}}
	statements := []object{
		{"Effect": "Allow", "Action": "s3:ListBucket", "Resource": bucketARN},
		l.allow("s3:GetObject", read),
	}
	if write != nil {
		statements = append(statements,
			l.allow("s3:PutObject", write),
			object{"Effect": "Allow", "Action": readEncryption, "Resource": bucketARN})
	}
	return object{"Type": "AWS::IAM::ManagedPolicy",
		"Properties": object{"Description": purpose + " in " + l.String(), "PolicyDocument": policy(statements...)}}
}

func (l Location) allow(action string, keys []string) object {
	var arns []any
	for _, key := range keys {
		arns = append(arns, l.subARN(key))
	}
	return object{"Effect": "Allow", "Action": action, "Resource": arns}
}
