package cfnexport

import (
	"cmp"
	"context"
	"maps"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// Identify reads each resource that CloudFormation will import, and determines its import identifier. It adds an
// obstacle if a resource cannot be identified, or shares its physical resource with another logical ID.
func (r *Route) Identify(ctx context.Context, env decide.Env, records []record.Record) {
	byID := map[string]*record.Record{}
	for i := range records {
		if records[i].Current() {
			byID[records[i].ID] = &records[i]
		}
	}
	problems := make([]words.Message, len(r.Resources))
	schedule.Each(ctx, len(r.Resources), cmp.Or(env.Parallel, plan.DefaultParallel), func(i int) {
		res := &r.Resources[i]
		rec := byID[res.ID]
		if rec != nil {
			res.Physical = rec.Physical
		}
		if res.Method == cfn.Imported && !r.Blocks(res.ID) {
			problems[i] = r.identify(ctx, env.Cloud, res, rec)
		}
	})
	first := map[string]string{}
	for i := range r.Resources {
		res := &r.Resources[i]
		object := res.Type + " " + res.object
		switch {
		case !problems[i].IsZero():
			r.Block(res.ID, problems[i])
		case res.identifier == nil:
		case first[object] != "":
			r.Block(res.ID, words.CFNExportShared.With(first[object]))
		default:
			first[object] = res.Name
		}
	}
}

// identify reads one resource from AWS and sets its identifier. It returns why that failed, or the zero Message.
func (r *Route) identify(ctx context.Context, cloud resource.Cloud, res *Resource, rec *record.Record) words.Message {
	p, supported := cloud.Provider(res.Type)
	if rec == nil || !supported {
		return words.CFNExportNoRecord.With()
	}
	look := decide.At(ctx, cloud, p, rec.Stack.Scope, rec.Key)
	switch {
	case look.Err != nil:
		return words.CFNExportUnread.With(look.Err)
	case look.Obs == nil || rec.Identity.Differs(look.Obs.Identity):
		return words.CFNExportGone.With()
	}
	identifier := map[string]string{}
	for _, part := range res.Importing.Identifier {
		identifier[part] = cmp.Or(look.Obs.Key[part], look.Obs.Output[part].Reveal(), look.Obs.Params[part].Reveal())
		if identifier[part] == "" {
			return words.CFNExportNoID.With(part)
		}
	}
	res.read = look.Obs
	res.object = res.join(identifier)
	maps.Copy(identifier, r.writtenIdentifier(res))
	res.identifier = identifier
	res.goesBy = func(physical string) bool {
		return physical == res.object || physical == res.join(identifier) || planner.HasID(p.Schema(), look.Obs, physical)
	}
	return words.Message{}
}

// writtenIdentifier returns the identifier properties that the template sets. CloudFormation refuses an import that
// specifies those values in another form, such as a function's name where the template has its ARN.
func (r *Route) writtenIdentifier(res *Resource) map[string]string {
	parts := map[string]string{}
	written := r.graph.Resource(res.ID).WrittenProperties(r.known.Attribute)
	for _, part := range res.Importing.Identifier {
		v := written[part].Value
		if v.IsScalar() && v.Reveal() != "" && !strings.Contains(v.Reveal(), "{{resolve:") {
			parts[part] = v.Reveal()
		}
	}
	return parts
}

func (res *Resource) join(identifier map[string]string) string {
	var parts []string
	for _, part := range res.Importing.Identifier {
		parts = append(parts, identifier[part])
	}
	return strings.Join(parts, "|")
}

// CheckIDs returns an error if, for any imported resource, the CloudFormation stack has a different physical resource
// than Reclaim's record.
func (r *Route) CheckIDs(s *cfn.Stack) error {
	for _, res := range r.WithMethod(cfn.Imported) {
		if listed := s.Resources[res.ID].Physical; s.Has(res.ID) && !res.goesBy(listed) {
			return words.CFNExportReplaced.With(res.Name, listed, res.Physical)
		}
	}
	return nil
}
