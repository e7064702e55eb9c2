package iam

import (
	"context"
	"regexp"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

// uniqueID is how a trust policy shows a role that was deleted, or, for a moment, one that was just made.
var uniqueID = regexp.MustCompile(`\bAROA[A-Z0-9]{12,}\b`)

// readPrincipals resolves the role IDs in a trust policy, because a recreated role has the same ARN and a new ID.
// They stay unknown if the list is denied. User IDs (AIDA…) are not resolved.
func readPrincipals(ctx context.Context, p *native.Provider, o *resource.Observation) error {
	ids := uniqueID.FindAllString(principalsIn(o.Params[trust]), -1)
	if len(ids) == 0 {
		return nil
	}
	answer, err := p.All(ctx, p.List, nil)
	switch {
	case resource.Is(err, resource.AccessDenied) || resource.Is(err, resource.ReadInvalid):
		return nil
	case err != nil:
		return err
	}
	found := &resource.Principals{Live: map[string]string{}}
	if id, err := arn.Parse(o.Output.Text("Arn")); err == nil {
		found.Account = id.AccountID
	}
	roles := wire.Index(answer["Roles"], "RoleId")
	for _, id := range ids {
		found.Live[id] = roles[id].Fields().Text("Arn")
	}
	o.Principals = found
	return nil
}

// principalsIn is the text of the principals of a trust policy.
func principalsIn(doc value.Value) string {
	var text strings.Builder
	for _, s := range doc.Get("Statement").AsList() {
		text.WriteString(s.Get("Principal").String() + " " + s.Get("NotPrincipal").String() + " ")
	}
	return text.String()
}
