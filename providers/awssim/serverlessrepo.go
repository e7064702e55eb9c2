package awssim

import (
	_ "embed" // for the rotation template
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"
)

// The Serverless Application Repository keeps no state for a copy of a template: the copy's ID is TIME_VERSION.

const (
	applicationBucket = "awsserverlessrepo-changesets-simulated"
	templateCopyLife  = time.Hour
)

// rotationTemplate stands in for every version of AWS's applications that rotate secrets.
//
//go:embed serverlessrepo_rotation.yaml
var rotationTemplate string

var rotationApplication = pattern(`:applications/SecretsManager\w+Rotation(Single|Multi)User$`)

var applicationRoutes = []restRoute{
	{http.MethodPut, "applications/{applicationId}/versions/{semanticVersion}", "CreateApplicationVersion", http.StatusCreated},
	{http.MethodPost, "applications/{applicationId}/templates", "CreateCloudFormationTemplate", http.StatusCreated},
	{http.MethodGet, "applications/{applicationId}/templates/{templateId}", "GetCloudFormationTemplate", http.StatusOK},
}

func applicationOperations() []operation {
	id := []string{"applicationId"}
	return []operation{
		{"CreateApplicationVersion", id, (*Server).publishApplication},
		{"CreateCloudFormationTemplate", id, (*Server).createTemplateCopy},
		{"GetCloudFormationTemplate", id, (*Server).getTemplateCopy},
	}
}

// publishApplication makes a version public. Unlike AWS, it needs no CreateApplication, and overwrites an existing
// version, so that a test can change the key of the version's code.
func (s *Server) publishApplication(c *call) (any, *failure) {
	c.require("applicationId", "semanticVersion", "templateBody")
	if f := c.violations(); f != nil {
		return nil, f
	}
	published := map[string]string{c.str("applicationId") + "@" + c.str("semanticVersion"): c.str("templateBody")}
	s.state.Applications = merged(s.state.Applications, published)
	return map[string]any{"applicationId": c.str("applicationId"), "semanticVersion": c.str("semanticVersion")}, nil
}

func (s *Server) applicationTemplate(arn, version string) (string, *failure) {
	if body, isPublished := s.state.Applications[arn+"@"+version]; isPublished {
		return body, nil
	}
	if !rotationApplication().MatchString(arn) {
		return "", notFound("NotFoundException", "Application %s has no version %s.", arn, version)
	}
	return strings.NewReplacer("__BUCKET__", applicationBucket, "__KEY__", arn+"-versions-"+version).Replace(rotationTemplate), nil
}

func (s *Server) createTemplateCopy(c *call) (any, *failure) {
	return s.showTemplateCopy(c, c.str("semanticVersion"), c.now, "PREPARING")
}

func (s *Server) getTemplateCopy(c *call) (any, *failure) {
	stamp, version, _ := strings.Cut(c.str("templateId"), "_")
	unix, err := strconv.ParseInt(stamp, 10, 64)
	if err != nil {
		return nil, notFound("NotFoundException", "Template %s was not found.", c.str("templateId"))
	}
	created := time.Unix(unix, 0)
	if c.now.Sub(created) > templateCopyLife {
		return s.showTemplateCopy(c, version, created, "EXPIRED")
	}
	return s.showTemplateCopy(c, version, created, "ACTIVE")
}

func (s *Server) showTemplateCopy(c *call, version string, created time.Time, status string) (any, *failure) {
	arn := c.str("applicationId")
	if _, f := s.applicationTemplate(arn, version); f != nil {
		return nil, f
	}
	signature := url.Values{
		"X-Amz-Credential":    {"repository/" + created.UTC().Format("20060102") + "/" + c.region + "/s3/aws4_request"},
		"X-Amz-SignedHeaders": {"host"},
		"X-Amz-Signature":     {randomHex(32)},
	}
	link := url.URL{Scheme: "http", Host: c.host, Path: applicationBucket + "/" + arn + "@" + version, RawQuery: signature.Encode()}
	return map[string]any{
		"applicationId":   arn,
		"semanticVersion": version,
		"status":          status,
		"templateId":      strconv.FormatInt(created.Unix(), 10) + "_" + version,
		"templateUrl":     link.String(),
	}, nil
}

// isApplicationDownload reports whether a call uses a template's URL. The repository has signed that URL, so the caller
// needs no permission.
func (c *call) isApplicationDownload() bool {
	return c.service == "s3" && c.str("Bucket") == applicationBucket && !c.changes
}

// orApplicationDownload makes S3's GetObject serve the templates' URLs too.
func orApplicationDownload(getObject handler) handler {
	return func(s *Server, c *call) (any, *failure) {
		if !c.isApplicationDownload() {
			return getObject(s, c)
		}
		arn, version, _ := strings.Cut(c.str("Key"), "@")
		body, f := s.applicationTemplate(arn, version)
		return reply{raw: []byte(body)}, f
	}
}
