package custom

import "reclaim/engine/model/resource"

// Actions returns a type's sorted IAM actions by call. Buckets for answers and signals are created on first use.
// The CDK's types get those of the work that Reclaim does itself; with another handler they need those of any custom type.
func Actions(typ string) map[string][]string {
	switch typ {
	case autoDeleteType:
		return map[string][]string{"delete": {"s3:DeleteObject", "s3:DeleteObjectVersion", "s3:GetBucketTagging", "s3:ListBucketVersions"}}
	case defaultGroupType:
		revoke := []string{"ec2:RevokeSecurityGroupEgress", "ec2:RevokeSecurityGroupIngress"}
		restore := []string{"ec2:AuthorizeSecurityGroupEgress", "ec2:AuthorizeSecurityGroupIngress"}
		return map[string][]string{"create": revoke, "update": revoke, "delete": restore}
	case retentionType:
		set := []string{"logs:CreateLogGroup", "logs:DeleteRetentionPolicy", "logs:PutRetentionPolicy"}
		return map[string][]string{
			"create": set,
			"read":   {"logs:DescribeLogGroups"},
			"update": set,
			"delete": {"logs:DeleteLogGroup"},
		}
	case resource.WaitHandle:
		return map[string][]string{
			"create": { // The handle's URL is a secret, so the create also sets up the bucket for responses.
				"s3:CreateBucket", "s3:DeleteObjectVersion", "s3:GetBucketVersioning", "s3:GetEncryptionConfiguration",
				"s3:GetLifecycleConfiguration", "s3:ListBucket", "s3:ListBucketVersions", "s3:PutBucketPolicy",
				"s3:PutBucketVersioning", "s3:PutLifecycleConfiguration", "s3:PutObject", "s3:TagResource",
			},
			"delete": {"s3:DeleteObject", "s3:DeleteObjectVersion", "s3:ListBucketVersions"},
		}
	case resource.WaitCondition:
		return map[string][]string{"create": {"s3:DeleteObjectVersion", "s3:GetObjectVersion", "s3:ListBucketVersions"}}
	}
	request := []string{
		"lambda:GetFunctionConfiguration", "lambda:InvokeFunction", "logs:FilterLogEvents",
		"s3:CreateBucket", "s3:DeleteObject", "s3:GetEncryptionConfiguration", "s3:GetLifecycleConfiguration", "s3:GetObject",
		"s3:ListBucket", "s3:ListBucketVersions", "s3:PutBucketPolicy", "s3:PutLifecycleConfiguration", "s3:PutObject",
		"s3:TagResource", "sns:Publish",
	}
	return map[string][]string{"create": request, "update": request, "delete": request}
}
