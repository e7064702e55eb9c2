// Package lambda provides AWS::Lambda::Function and AWS::Lambda::Permission.
//
// Lambda has one error code for "exists" and for "busy", so a read follows each create that conflicts.
//
// Start with function.go, the function's table, and with permission.go.
// Neither type has a unique ID. A function carries our nonce in a tag, and a permission in its statement ID.
package lambda

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
)

var service = api.Service{
	ID:     "Lambda",
	Host:   "lambda",
	Speaks: api.RESTJSON,
	Quotas: session.LambdaQuotas,
	Codes: map[string]resource.Kind{
		"ResourceConflictException":   resource.Busy,
		"ResourceInUseException":      resource.Busy,
		"PreconditionFailedException": resource.Busy,
		"ResourceNotFoundException":   resource.NotFound,
	},
}

func init() {
	native.Define(FunctionType, service, functionSchema, newFunction)
	native.Define(PermissionType, service, permissionSchema, newPermission)
}

// existsIf classifies the conflict of a create. A failed read counts as "exists", because that is never retried.
func existsIf(err error, read func() error) error {
	return native.Retype(err, "ResourceConflictException", func(e *resource.Error) {
		if !session.Gone(read()) {
			e.Kind = resource.AlreadyExists
		}
	})
}

// sameScalars identifies an adopted resource by its record (S20). The engine has compared lists and documents, which have many spellings.
func sameScalars(recorded value.Map, o *resource.Observation) bool {
	compared := false
	for name, v := range recorded {
		if !v.IsScalar() {
			continue
		}
		if live := o.Params[name]; live.IsSet() && live.Reveal() != v.Reveal() {
			return false
		}
		compared = true
	}
	return compared
}
