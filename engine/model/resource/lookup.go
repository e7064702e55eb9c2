package resource

import (
	"cmp"
	"context"

	"reclaim/engine/model/value"
)

// Lookup is an outside value that a template needs before it can be evaluated.
type Lookup struct {
	Kind   LookupKind `json:"kind"`
	Name   string     `json:"name,omitempty"`   // of the parameter, export, stack or object
	Output string     `json:"output,omitempty"` // of a stack
	Region string     `json:"region,omitempty"` // another one than the stack's
	Role   string     `json:"role,omitempty"`   // to be assumed for it
	// Secret is the real name if that has a secret. Name is then SecretName, which is all that messages and stores get (S32).
	Secret string `json:"-"`
}

// SecretName stands for the name of a lookup that has a secret.
const SecretName = "(sensitive)"

// Hidden returns the lookup with its name kept secret.
func (l Lookup) Hidden() Lookup {
	l.Secret = l.Name
	l.Name = SecretName
	return l
}

// RealName is the name to ask the service for.
func (l Lookup) RealName() string { return cmp.Or(l.Secret, l.Name) }

// LookupKind says what a Lookup asks for.
type LookupKind string

const (
	LookupParameter LookupKind = "ssm-parameter"      // value: its text, as it is stored
	LookupZones     LookupKind = "availability-zones" // value: a list of names
	LookupExport    LookupKind = "export"             // value: a text
	LookupOutput    LookupKind = "stack-output"       // value: a text
	LookupObject    LookupKind = "s3-object"          // Name is s3://BUCKET/KEY; value: its text
	// LookupNestedID is never asked: an import answers it for a nested stack such as "Network/". value: its AWS::StackId
	LookupNestedID LookupKind = "nested-stack-id"
)

// String names what is asked for, for people.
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
	default:
		return l.Name
	}
}

// Compare gives lookups a stable order.
func (l Lookup) Compare(o Lookup) int {
	return cmp.Or(cmp.Compare(l.Kind, o.Kind), cmp.Compare(l.Name, o.Name), cmp.Compare(l.Output, o.Output), cmp.Compare(l.Region, o.Region),
		cmp.Compare(l.Role, o.Role), cmp.Compare(l.Secret, o.Secret))
}

// Answer is what a Lookup found. An Absent value says that there is no such thing.
type Answer struct {
	Value   value.Value `json:"value"`
	Version string      `json:"version,omitempty"` // as the service counts it
	From    string      `json:"from,omitempty"`    // the stack that exports it, or whose plan writes it
}

// Found reports whether there is such a thing. A saved plan gives Absent back as Null.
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
	// Secrets returns what each reference stands for: {{resolve:secretsmanager:…}} and {{resolve:ssm-secure:…}}, as a template has them.
	Secrets(ctx context.Context, references []string) (map[string]string, error)
}

// StackFinder is a Cloud that has CloudFormation. stack is a name or an ID.
type StackFinder interface {
	InCloudFormation(ctx context.Context, stack string) (bool, error)
}
