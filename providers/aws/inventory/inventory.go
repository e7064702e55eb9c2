// Package inventory finds a stack's resources in AWS without using records, and writes the tags that it finds them by.
//
// A deploy can continue without this package, so its calls have short timeouts and no retries.
package inventory

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// callTimeout bounds the wait for a service that a private network does not reach.
const callTimeout = 3 * time.Second

var (
	tagging = api.Service{
		ID:     "Resource Groups Tagging API",
		Host:   "tagging",
		Speaks: api.JSON("1.1", "ResourceGroupsTaggingAPI_20170126"),
		Quotas: taggingQuotas,
	}
	iam       = api.Service{ID: "IAM", Host: "iam", Speaks: api.Query("2010-05-08")}
	scheduler = api.Service{ID: "Scheduler", Host: "scheduler", Speaks: api.RESTJSON}
)

// New returns the inventory of one stack.
func New(ctx context.Context, s *session.Session, stack string) resource.Inventory {
	var memo resource.Memo
	// A failure is an answer too, so that a caller who may not list is refused once, and not for each resource.
	type answer struct {
		listed []resource.Listed
		err    error
	}
	once := func(service api.Service, list func() ([]resource.Listed, error)) ([]resource.Listed, error) {
		a, _ := resource.Recall(&memo, service.ID, func() (answer, error) {
			listed, err := list()
			return answer{listed, err}, nil
		})
		return a.listed, a.err
	}
	return func(typ string) ([]resource.Listed, error) {
		switch typ {
		case "AWS::IAM::Role": // the tagging API does not return roles
			return once(iam, func() ([]resource.Listed, error) { return listRoles(ctx, s) })
		case "AWS::Scheduler::Schedule": // a schedule has no tags
			return once(scheduler, func() ([]resource.Listed, error) { return listSchedules(ctx, s, stack) })
		}
		return once(tagging, func() ([]resource.Listed, error) { return Tagged(ctx, s, resource.TagStack, stack) })
	}
}

func listRoles(ctx context.Context, s *session.Session) (out []resource.Listed, err error) {
	err = pages(ctx, api.Open(s, iam), "ListRoles", "Marker", value.Map{"MaxItems": value.Of("1000")}, func(page value.Map) {
		for _, role := range api.Items(page["Roles"]) {
			out = append(out, resource.Listed{ARN: role.Fields().Text("Arn")})
		}
	})
	return out, err
}

// keptOfStackName is how many characters of a stack's name certainly start the generated name of a schedule.
const keptOfStackName = 48

// listSchedules lists the schedules whose names start with the stack's. An account may have millions of others.
func listSchedules(ctx context.Context, s *session.Session, stack string) (out []resource.Listed, err error) {
	name, _, _ := strings.Cut(stack, "@")
	client := api.Open(s, scheduler)
	err = session.Pages("ListSchedules", "NextToken", value.Map{}, func(in value.Map) (string, error) {
		ctx, cancel := context.WithTimeout(ctx, callTimeout)
		defer cancel()
		query := url.Values{"NamePrefix": {name[:min(len(name), keptOfStackName)]}, "MaxResults": {"100"}}
		if token := in.Text("NextToken"); token != "" {
			query.Set("NextToken", token)
		}
		page, _, err := client.Call(ctx, api.Request{Operation: "ListSchedules", Method: http.MethodGet, Path: "schedules?" + query.Encode(), Once: true})
		for _, schedule := range page["Schedules"].Items() {
			out = append(out, resource.Listed{ARN: schedule.Fields().Text("Arn")})
		}
		return page.Text("NextToken"), err
	})
	return out, err
}

// Tagged lists the objects of the region that have an ownership tag with this text.
func Tagged(ctx context.Context, s *session.Session, name, text string) (out []resource.Listed, err error) {
	client, err := openTagging(s)
	if err != nil {
		return nil, err
	}
	filter := value.Map{"Key": value.Of(name), "Values": value.Of([]any{text})}
	in := value.Map{"TagFilters": value.ListOf(value.OfMap(filter)), "ResourcesPerPage": value.Of(100)}
	err = pages(ctx, client, "GetResources", "PaginationToken", in, func(page value.Map) {
		for _, item := range page["ResourceTagMappingList"].Items() {
			for _, tag := range item.Get("Tags").Items() {
				if tag.Fields().Text("Key") == resource.TagResource {
					out = append(out, resource.Listed{
						ARN:      item.Fields().Text("ResourceARN"),
						Resource: tag.Fields().Text("Value"),
					})
				}
			}
		}
	})
	return out, err
}

// openTagging returns a client of the tagging API, unless that API would reach another cloud than the stack's (S1).
func openTagging(s *session.Session) (*api.Client, error) {
	if !s.SharesEndpoint(tagging.ID) {
		return nil, errors.New("the tagging API has another endpoint than the other services; set AWS_ENDPOINT_URL_RESOURCE_GROUPS_TAGGING_API")
	}
	return api.Open(s, tagging), nil
}

// pages visits each page of a list. Each request has a short timeout, and reaches the service at most once.
func pages(ctx context.Context, c *api.Client, operation, token string, in value.Map, visit func(value.Map)) error {
	return session.Pages(operation, token, in, func(in value.Map) (string, error) {
		ctx, cancel := context.WithTimeout(ctx, callTimeout)
		defer cancel()
		page, _, err := c.Call(ctx, api.Request{Operation: operation, Members: in, Once: true})
		visit(page)
		return page.Text(token), err
	})
}
