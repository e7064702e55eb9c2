package lambda

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"regexp"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/prop"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// PermissionType is the CloudFormation name of the type.
const PermissionType = "AWS::Lambda::Permission"

// sidPrefix and the nonce make up our statement IDs.
const sidPrefix = "reclaim-"

// permission implements resource.Provider, resource.Finder and resource.Expander.
type permission struct {
	client *api.Client
	schema *resource.Schema
}

func newPermission(c *api.Client, s *resource.Schema) resource.Provider { return &permission{c, s} }

// permissionSchema needs no tags, because the nonce in the statement ID proves ownership.
func permissionSchema() *resource.Schema {
	return &resource.Schema{
		Doc:      "Lets a service or account call a function. It is one statement of the function's policy. It cannot be updated.",
		Identity: resource.Named,
		Create:   "AddPermission",
		Delete:   "RemovePermission",
		Key:      []string{"FunctionName", "Id"},
		Params: prop.All(
			prop.Text("FunctionName", "Name or ARN of the function, version or alias.").Immutable().Required().Pattern(functionForm),
			prop.Text("Action", "Such as lambda:InvokeFunction.").Immutable().Required().Pattern(`lambda:[*]|lambda:[a-zA-Z]+|[*]`),
			prop.Text("Principal", "A service, an account, an IAM ARN, or *.").Immutable().Required().Pattern(`[^\s]+`),
			prop.Text("SourceArn", "ARN of the calling resource. * and ? are wildcards.").Immutable().Unfilled().Pattern(`arn:.+`),
			prop.Text("SourceAccount", "Account of the calling resource.").Immutable().Unfilled().Pattern(`\d{12}`),
			prop.Text("EventSourceToken", "Token that the caller must send (Alexa).").Immutable().Unfilled().Pattern(`[a-zA-Z0-9._\-]{0,256}`),
			prop.Text("FunctionUrlAuthType", "Authentication, for lambda:InvokeFunctionUrl only.").Immutable().Unfilled().OneOf("AWS_IAM", "NONE"),
			prop.Text("PrincipalOrgID", "Organization of the callers, with the principal * only.").
				Immutable().Unfilled().Pattern(`o-[a-z0-9]{10,32}`),
			prop.Bool("InvokedViaFunctionUrl", "Allows only calls through the function's URL.").Immutable().Unfilled(),
		),
		Outputs: []resource.Output{{Name: "Id", Doc: "The statement ID."}},
		Tags:    resource.NonceOnly,
		Serial:  resource.Serial{Of: FunctionType, By: []string{"FunctionName"}, ReadBack: true},
		Window:  10 * time.Second,
	}
}

// Schema implements resource.Provider.
func (p *permission) Schema() *resource.Schema { return p.schema }

// functionForm matches the ways to name a function: NAME, function:NAME, ACCOUNT:function:NAME and the ARN, each with or
// without an alias. Its groups are the region, the account of an ARN, the account of the short form, and the name with its alias.
const functionForm = `(?:arn:aws[a-zA-Z-]*:lambda:([a-z0-9-]+):(\d{12}):function:|(\d{12}):function:|function:)?` +
	`([a-zA-Z0-9_.-]+(?::(?:\$LATEST(?:\.PUBLISHED)?|[a-zA-Z0-9_-]+))?)`

var functionParts = lazy.Regexp("^" + functionForm + "$")

var accountRoot = regexp.MustCompile(`^arn:aws[a-zA-Z-]*:iam::(\d{12}):root$`)

// Expand implements resource.Expander. It reduces the function to its name and alias, and an account to its number, as reads do.
// It refuses a function in another region or account, whose bare name would mean a local one.
func (p *permission) Expand(_ context.Context, params value.Map) (value.Map, error) {
	if v := params["FunctionName"]; v.Kind() == value.String {
		name, err := p.localName(v.Reveal())
		if err != nil {
			return nil, err
		}
		params = params.With("FunctionName", wire.Like(v, value.Of(name)))
	}
	if v := params["Principal"]; v.Kind() == value.String {
		params = params.With("Principal", wire.Like(v, value.Of(bareAccount(v.Reveal()))))
	}
	return params, nil
}

// localName returns the name and alias of a function, which must be in the session's region and account.
func (p *permission) localName(function string) (string, error) {
	const op = "read FunctionName"
	groups := functionParts().FindStringSubmatch(function)
	if groups == nil {
		return "", native.Rejected(op, "FunctionName is neither a function's name nor its ARN")
	}
	region := groups[1]
	account := cmp.Or(groups[2], groups[3])
	if here := p.client.Session.Region(); region != "" && region != here {
		return "", native.Rejected(op, "the function is in "+region+", not "+here+"; deploy the permission there")
	}
	if scope, ok := p.client.Session.Verified(); ok && account != "" && account != scope.Account {
		return "", native.Rejected(op, "the function belongs to account "+account+"; deploy the permission there")
	}
	return groups[4], nil
}

// bareAccount reduces a root ARN to its account number.
func bareAccount(principal string) string { return accountRoot.ReplaceAllString(principal, "$1") }

// Create implements resource.Provider.
func (p *permission) Create(ctx context.Context, c resource.Create) (resource.Created, error) {
	if err := wire.Whole("AddPermission", c.Params); err != nil {
		return resource.Created{}, err
	}
	nonce := c.Tags[resource.TagNonce]
	if nonce == "" {
		return resource.Created{}, native.Rejected("AddPermission", "the statement ID needs an ownership mark, and none was given")
	}
	key := resource.Key{"FunctionName": wire.Name(c.Params["FunctionName"]), "Id": sidPrefix + nonce}
	sid := value.Of(key["Id"])
	params := value.OfMap(wire.Compact(c.Params).Without("FunctionName").With("StatementId", sid))
	members := native.Encode(&resource.Field{Type: resource.TObject, Fields: p.schema.Params}, params).Fields()
	path := policyPath(key["FunctionName"], "")
	answer, reply, err := p.client.Call(ctx, api.Request{
		Operation: "AddPermission",
		Method:    http.MethodPost,
		Path:      path,
		Members:   members,
		Once:      true,
	})
	if err != nil {
		err = native.Retype(err, "ResourceNotFoundException", func(e *resource.Error) { e.Kind = resource.NotReady })
		err = existsIf(err, func() error {
			_, err := p.Read(ctx, key)
			return err
		})
		return resource.Created{}, wire.Conceal(err, c.Params)
	}
	if !value.Equal(wire.Parsed(answer["Statement"]).Get("Sid"), sid) {
		return resource.Created{}, session.Unacknowledged("AddPermission", reply, "it succeeded, but returned another statement")
	}
	identity := resource.Identity{UniqueID: key["Id"]}
	return resource.Created{Key: key, Identity: identity, Output: value.Map{"Id": sid}, ServedAt: reply.ServedAt}, nil
}

// Sync implements resource.Provider. A permission is immutable and cannot be tagged.
func (p *permission) Sync(resource.Change) ([]resource.Call, error) { return nil, nil }

// Unmake implements resource.Provider.
func (p *permission) Unmake(resource.Delete, *resource.Observation) ([]resource.Call, error) {
	return nil, nil
}

// Delete implements resource.Provider.
func (p *permission) Delete(ctx context.Context, d resource.Delete) error {
	if err := p.confirm(ctx, d); err != nil {
		return err
	}
	path := policyPath(d.Key["FunctionName"], "/"+url.PathEscape(d.Key["Id"]))
	_, _, err := p.client.Call(ctx, api.Request{Operation: "RemovePermission", Method: http.MethodDelete, Path: path, Once: true})
	return err
}

// confirm checks that this is the statement to remove. It reads the statement unless the caller's read proves that.
func (p *permission) confirm(ctx context.Context, d resource.Delete) error {
	if session.IsConfirmed(d) {
		return nil
	}
	o, err := p.Read(ctx, d.Key)
	if err != nil {
		return err
	}
	// An adopted statement has neither our nonce nor an identity, so its recorded params are all the evidence (S20).
	adopted := d.Nonce == "" && d.Expect.IsZero()
	if adopted && sameScalars(d.Recorded, o) {
		return nil
	}
	return session.Confirm("RemovePermission", d, o)
}
