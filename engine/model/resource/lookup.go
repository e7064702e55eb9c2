package resource

import (
	"cmp"
	"context"
	"strings"

	"reclaim/engine/model/value"
)

// Lookup requests an external value that a template needs, such as an SSM parameter or an exported output.
type Lookup struct {
	Kind   LookupKind `json:"kind"`
	Name   string     `json:"name,omitempty"`   // the name of the parameter, export, stack, S3 object or application
	Output string     `json:"output,omitempty"` // the output's name, for LookupOutput
	Region string     `json:"region,omitempty"` // "" for the stack's own Region
	Role   string     `json:"role,omitempty"`   // a role to assume for the lookup
	// Secret is the real name, if that name contains a secret. Messages and stores then get SecretName as the Name (S32).
	Secret string `json:"-"`
}

// SecretName replaces a lookup's name that contains a secret.
const SecretName = "(sensitive)"

// Hidden returns the lookup with its name kept secret.
func (l Lookup) Hidden() Lookup {
	l.Secret = l.Name
	l.Name = SecretName
	return l
}

// RealName is the name to ask the service for.
func (l Lookup) RealName() string { return cmp.Or(l.Secret, l.Name) }

// IsFile reports whether the lookup returns a nested template or an included file.
func (l Lookup) IsFile() bool { return l.Kind == LookupObject || l.Kind == LookupApplication }

// Application returns the parts of a LookupApplication's name.
func (l Lookup) Application() (arn, version string) {
	arn, version, _ = strings.Cut(l.Name, "@")
	return arn, version
}

// LookupKind says what a Lookup asks for.
type LookupKind string

const (
	LookupParameter LookupKind = "ssm-parameter"      // returns the parameter's stored string
	LookupZones     LookupKind = "availability-zones" // returns a list of names
	LookupExport    LookupKind = "export"             // returns a string
	LookupOutput    LookupKind = "stack-output"       // returns a string
	LookupObject    LookupKind = "s3-object"          // returns the content of s3://BUCKET/KEY
	// LookupApplication returns a template from the Serverless Application Repository. Its Name is ARN@VERSION.
	LookupApplication LookupKind = "application"
	// LookupNestedID is the AWS::StackId of a nested stack such as "Network/". An import supplies it without a call.
	LookupNestedID LookupKind = "nested-stack-id"
)

// String describes the lookup for a message.
func (l Lookup) String() string {
	switch l.Kind {
	case LookupParameter:
		return "SSM parameter " + l.Name
	case LookupZones:
		return "availability zones"
	case LookupExport:
		return "export " + l.Name
	case LookupOutput:
		return "output " + l.Output + " of " + l.Name
	case LookupApplication:
		return "application " + l.Name
	default:
		return l.Name
	}
}

// Compare gives lookups a stable order.
func (l Lookup) Compare(o Lookup) int {
	return cmp.Or(cmp.Compare(l.Kind, o.Kind), cmp.Compare(l.Name, o.Name), cmp.Compare(l.Output, o.Output), cmp.Compare(l.Region, o.Region),
		cmp.Compare(l.Role, o.Role), cmp.Compare(l.Secret, o.Secret))
}

// Answer is the result of a Lookup. Its Value is Absent if the requested value does not exist.
type Answer struct {
	Value   value.Value `json:"value"`
	Version string      `json:"version,omitempty"` // the service's version of the value
	From    string      `json:"from,omitempty"`    // the stack that exports it, or whose plan writes it
	// Encrypted is set if the value is an encrypted output of the stack From. Value is then that output's hash, so that
	// the two compare equal, and Decrypted has the secret while a template is bound.
	Encrypted []byte      `json:"encrypted,omitempty"`
	Decrypted value.Value `json:"-"`
}

// Usable returns the value that a template gets.
func (a Answer) Usable() value.Value {
	if a.Decrypted.IsSet() {
		return a.Decrypted
	}
	return a.Value
}

// Found reports whether the value exists. Null counts as missing, because a saved plan decodes Absent as Null.
func (a Answer) Found() bool { return !a.Value.IsNil() }

// Answered is a lookup with its answer.
type Answered struct {
	Lookup
	Answer
}

// IsFromStack reports whether the answer is another stack's export or output.
func (a Answered) IsFromStack() bool { return a.Kind == LookupExport || a.Kind == LookupOutput }

// IsPredicted reports whether the answer is an SSM parameter's value that comes from another stack's plan, and not from SSM.
func (a Answered) IsPredicted() bool { return a.Kind == LookupParameter && a.From != "" }

// Answerer is a Cloud that can answer lookups. A missing value is Absent; an error means that a service could not be asked.
type Answerer interface {
	Answer(ctx context.Context, questions []Lookup) (map[Lookup]Answer, error)
}

// Vault is a Cloud that can read secrets just before a call is sent.
type Vault interface {
	// Secrets resolves dynamic references of the forms {{resolve:secretsmanager:…}} and {{resolve:ssm-secure:…}}.
	Secrets(ctx context.Context, references []string) (map[string]string, error)
}

// StackFinder is a Cloud that can check whether a CloudFormation stack with a name or an ID exists.
type StackFinder interface {
	InCloudFormation(ctx context.Context, stack string) (bool, error)
}

// OwnerFinder is a StackFinder that can also return the ID of the CloudFormation stack that has an object, or "".
type OwnerFinder interface {
	StackFinder
	OwnerInCloudFormation(ctx context.Context, typ, physical string) (string, error)
}
