package lookup

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/aws/smithy-go/encoding/httpbinding"
	smithytime "github.com/aws/smithy-go/time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

var repository = api.Service{
	ID:     "ServerlessApplicationRepository",
	Host:   "serverlessrepo",
	Speaks: api.RESTJSON,
	Codes:  map[string]resource.Kind{"ForbiddenException": resource.AccessDenied, "NotFoundException": resource.NotFound},
}

const (
	createTemplate = "CreateCloudFormationTemplate"
	getTemplate    = "GetCloudFormationTemplate"
)

// ApplicationActions are the IAM actions for reading an application's template.
var ApplicationActions = []string{"serverlessrepo:" + createTemplate, "serverlessrepo:" + getTemplate}

const (
	applicationTimeout = 2 * time.Minute // for preparing a template, and for each attempt to download it
	firstPollDelay     = 100 * time.Millisecond
	maxPollDelay       = 2 * time.Second
)

// maxApplicationBytes equals template.MaxBytes, which a provider may not import. A test compares the two.
const maxApplicationBytes = 64 << 20

// application returns a template from the Serverless Application Repository. A missing application is an error, so
// that it also stops the deploy of a saved plan before any change.
func (r *Reader) application(ctx context.Context, q resource.Lookup) (resource.Answer, error) {
	limited, cancel := context.WithTimeout(ctx, applicationTimeout)
	defer cancel()
	signedURL, err := r.prepareApplication(limited, q)
	timedOut := limited.Err() != nil && ctx.Err() == nil
	switch {
	case err == nil:
		return r.downloadApplication(ctx, signedURL)
	case timedOut:
		err = words.ApplicationNotReady.With("two minutes")
	case resource.Is(err, resource.AccessDenied):
		err = words.ApplicationDenied.With(strings.Join(ApplicationActions, " and "), err)
	case resource.Is(err, resource.NotFound):
		err = words.ApplicationMissing.With(err)
	}
	return resource.Answer{}, err
}

// prepareApplication has the repository copy a template and its code, and returns the signed URL of the template.
func (r *Reader) prepareApplication(ctx context.Context, q resource.Lookup) (signedURL string, _ error) {
	arn, version := q.Application()
	templates := "applications/" + httpbinding.EscapePath(arn, true) + "/templates"
	members := value.Map{"semanticVersion": value.Of(version)}
	reply, _, err := r.call(ctx, repository, api.Request{Operation: createTemplate, Path: templates, Members: members})
	poll := api.Request{Operation: getTemplate, Method: http.MethodGet, Path: templates + "/" + url.PathEscape(reply.Text("templateId"))}
	for delay := firstPollDelay; err == nil && reply.Text("status") == "PREPARING"; delay = min(2*delay, maxPollDelay) {
		if err := smithytime.SleepWithContext(ctx, delay); err != nil {
			return "", err
		}
		reply, _, err = r.call(ctx, repository, poll)
	}
	switch {
	case err != nil:
		return "", err
	case reply.Text("status") == "EXPIRED":
		return "", words.ApplicationExpired.With()
	case reply.Text("status") != "ACTIVE" || reply.Text("templateUrl") == "":
		return "", session.Invalid(getTemplate, "the response has no active template")
	}
	return reply.Text("templateUrl"), nil
}

// downloadApplication reads a template, and stops one byte after the size that the parser accepts. An error keeps only
// its code, because its text may quote the signed URL.
func (r *Reader) downloadApplication(ctx context.Context, signedURL string) (resource.Answer, error) {
	reply, _, err := r.call(ctx, objects, api.Request{
		Operation:    "GetObject",
		Method:       http.MethodGet,
		Path:         "serverlessrepo/template",
		PresignedURL: signedURL,
		Timeout:      applicationTimeout,
		ReadLimit:    maxApplicationBytes + 1,
	})
	if err != nil {
		failure := words.ApplicationDownload.With(cmp.Or(session.Typed(err).Code, "no valid response"))
		return resource.Answer{}, cmp.Or[error](ctx.Err(), failure)
	}
	return resource.Answer{Value: reply["Body"]}, nil
}
