package awssim

import (
	"encoding/json"
	"slices"
	"strings"
	"time"
)

// Shapes of CloudWatch Logs' model.
var (
	groupNameShape       = newShape(1, 512, `[\.\-_/#A-Za-z0-9]+`)
	groupPatternShape    = newShape(0, 512, `[\.\-_/#A-Za-z0-9]*`)
	groupIdentifierShape = newShape(1, 2048, `[\w#+=/:,.@-]*`)
	tagARNShape          = newShape(1, 1011, `[\w+=/:,.@-]*`)
	kmsResourceShape     = newShape(1, 2048, `[\w+=/:,.@\-\*]*`)
	kmsKeyShape          = shape{max: 256}
	tokenShape           = shape{min: 1}
	kmsKeyARN            = pattern(`^arn:aws:kms:[a-z0-9-]+:\d{12}:(key|alias)/\S+$`)
)

// retentionDays are the only retentions there are.
var retentionDays = []int{1, 3, 5, 7, 14, 30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922, 3288, 3653}

var groupClasses = []string{"STANDARD", "INFREQUENT_ACCESS", "DELIVERY", "ESSENTIALS"}

const (
	maxGroupTags     = 50
	maxDescribe      = 50
	deliveryDays     = 2              // a DELIVERY group's own, fixed retention
	storedBytesDelay = 24 * time.Hour // storedBytes trails what was ingested by about a day, so 0 never means empty
)

func logGroupOperations() []operation {
	name := []string{"logGroupName"}
	arn := []string{"resourceArn"}
	identifier := []string{"logGroupIdentifier"}
	kms := []string{"logGroupName", "resourceIdentifier"}
	return []operation{
		{"CreateLogGroup", name, (*Server).createLogGroup},
		{"DescribeLogGroups", []string{"logGroupNamePrefix", "logGroupNamePattern"}, (*Server).describeLogGroups},
		{"DeleteLogGroup", name, (*Server).deleteLogGroup},
		{"PutRetentionPolicy", name, (*Server).putRetentionPolicy},
		{"DeleteRetentionPolicy", name, (*Server).deleteRetentionPolicy},
		{"TagResource", arn, (*Server).tagLogGroup},
		{"UntagResource", arn, (*Server).untagLogGroup},
		{"ListTagsForResource", arn, on((*Server).taggedGroup, (*Server).listLogGroupTags)},
		{"TagLogGroup", name, (*Server).tagLogGroup},
		{"UntagLogGroup", name, (*Server).untagLogGroup},
		{"ListTagsLogGroup", name, on((*Server).taggedGroup, (*Server).listLogGroupTags)},
		{"AssociateKmsKey", kms, (*Server).associateKmsKey},
		{"DisassociateKmsKey", kms, on((*Server).kmsGroup, (*Server).disassociateKmsKey)},
		{"PutDataProtectionPolicy", identifier, (*Server).putDataProtection},
		{"GetDataProtectionPolicy", identifier, (*Server).getDataProtection},
		{"DeleteDataProtectionPolicy", identifier, (*Server).deleteDataProtection},
		{"PutLogGroupDeletionProtection", identifier, (*Server).putDeletionProtection},
		{"PutBearerTokenAuthentication", identifier, on((*Server).identifiedGroup, (*Server).putBearerTokens)},
		{"PutIndexPolicy", identifier, on((*Server).identifiedGroup, (*Server).putIndexPolicy)},
		{"DeleteIndexPolicy", identifier, on((*Server).identifiedGroup, (*Server).deleteIndexPolicy)},
		{"DescribeIndexPolicies", nil, (*Server).describeIndexPolicies},
		{"PutResourcePolicy", arn, on((*Server).groupAtRevision, (*Server).putGroupPolicy)},
		{"DeleteResourcePolicy", arn, on((*Server).groupAtRevision, (*Server).deleteGroupPolicy)},
		{"DescribeResourcePolicies", arn, (*Server).describeGroupPolicies},
	}
}

func (s *Server) findGroup(c *call, name string) *LogGroup {
	return find(s.state.LogGroups, func(g *LogGroup) bool {
		return g.Account == c.account && g.Region == c.region && g.Name == name
	})
}

func noGroup() *failure {
	return noResource("The specified log group does not exist.")
}

func badParameter(format string, args ...any) *failure {
	return reject("InvalidParameterException", format, args...)
}

// group finds a log group after validating the other params.
func (s *Server) group(c *call, name string) (*LogGroup, *failure) {
	if f := c.violations(); f != nil {
		return nil, f
	}
	g := s.findGroup(c, name)
	if g == nil || !c.finds(g.Birth) {
		return nil, noGroup()
	}
	return g, nil
}

// arn is a group's ARN without the :* that DescribeLogGroups adds in "arn".
func (g *LogGroup) arn() string {
	return "arn:aws:logs:" + g.Region + ":" + g.Account + ":log-group:" + g.Name
}

// nameFromARN returns the name of a log group of this account and region, "" for any other ARN.
func (c *call) nameFromARN(arn string) string {
	name, _ := strings.CutPrefix(arn, "arn:aws:logs:"+c.region+":"+c.account+":log-group:")
	if name == arn {
		return ""
	}
	return name
}

// identified reads a logGroupIdentifier: a name or an ARN, without :*.
func (c *call) identified() string {
	id := c.need("logGroupIdentifier", groupIdentifierShape)
	if strings.HasPrefix(id, "arn:") {
		return c.nameFromARN(id)
	}
	return id
}

func (s *Server) createLogGroup(c *call) (any, *failure) {
	g := &LogGroup{Birth: c.born(), Account: c.account, Region: c.region, Streams: []*LogStream{}}
	g.CreatedAt = g.CreatedAt.Truncate(time.Millisecond)
	g.Name = c.need("logGroupName", groupNameShape)
	put(&g.KmsKeyID, c.opt("kmsKeyId", kmsKeyShape))
	g.Class = c.enum("logGroupClass", "STANDARD", groupClasses...)
	g.DeletionProtection = isTrue(c.boolean("deletionProtectionEnabled"))
	g.Tags = c.tagMap("tags", tagKeyShape, tagValueShape)
	if c.has("tags") && len(g.Tags) == 0 {
		c.breaks("tags", "{}", "Member must have length greater than or equal to 1")
	}
	if f := c.violations(); f != nil {
		return nil, f
	}
	if strings.HasPrefix(g.Name, "aws/") {
		return nil, badParameter("Log groups starting with AWS/ are reserved for AWS.")
	}
	if g.KmsKeyID != "" && !kmsKeyARN().MatchString(g.KmsKeyID) {
		return nil, badParameter("The specified KMS key is not valid: %s", g.KmsKeyID)
	}
	if f := c.checkGroupTags(g.Tags, g.arn(), len(g.Tags)); f != nil {
		return nil, f
	}
	if s.findGroup(c, g.Name) != nil || s.resource(c, "AWS::Logs::LogGroup", g.Name) != nil {
		return nil, reject("ResourceAlreadyExistsException", "The specified log group already exists")
	}
	if g.Tags == nil {
		g.Tags = map[string]string{}
	}
	if g.Class == "DELIVERY" {
		g.RetentionInDays = deliveryDays
	}
	s.state.LogGroups = append(s.state.LogGroups, g)
	return nil, nil
}

type groupJSON struct {
	LogGroupName              string `json:"logGroupName"`
	CreationTime              int64  `json:"creationTime"`
	RetentionInDays           int    `json:"retentionInDays,omitempty"`
	MetricFilterCount         int    `json:"metricFilterCount"`
	Arn                       string `json:"arn"`
	StoredBytes               int64  `json:"storedBytes"`
	KmsKeyID                  string `json:"kmsKeyId,omitempty"`
	DataProtectionStatus      string `json:"dataProtectionStatus,omitempty"`
	LogGroupClass             string `json:"logGroupClass"`
	LogGroupArn               string `json:"logGroupArn"`
	DeletionProtectionEnabled bool   `json:"deletionProtectionEnabled"`
	BearerTokens              bool   `json:"bearerTokenAuthenticationEnabled"`
}

func (c *call) showGroup(g *LogGroup) groupJSON {
	x := groupJSON{
		LogGroupName:              g.Name,
		CreationTime:              g.CreatedAt.UnixMilli(),
		RetentionInDays:           g.RetentionInDays,
		Arn:                       g.arn() + ":*",
		KmsKeyID:                  g.KmsKeyID,
		DataProtectionStatus:      g.DataProtectionStatus,
		LogGroupClass:             g.Class,
		LogGroupArn:               g.arn(),
		DeletionProtectionEnabled: g.DeletionProtection,
		BearerTokens:              g.BearerTokens,
	}
	for _, st := range g.Streams {
		if c.now.Sub(st.IngestedAt) >= storedBytesDelay {
			x.StoredBytes += st.Bytes
		}
	}
	return x
}

func (s *Server) describeLogGroups(c *call) (any, *failure) {
	prefix := c.opt("logGroupNamePrefix", groupNameShape)
	pattern := c.opt("logGroupNamePattern", groupPatternShape)
	class := c.enum("logGroupClass", "", groupClasses...)
	only := c.list("logGroupIdentifiers", groupIdentifierShape)
	token, limit := c.tokenArgs()
	if f := c.violations(); f != nil {
		return nil, f
	}
	if prefix != nil && pattern != nil {
		return nil, badParameter("LogGroup name prefix and LogGroup name pattern are mutually exclusive parameters.")
	}
	for i, id := range only {
		if strings.HasPrefix(id, "arn:") {
			only[i] = c.nameFromARN(id)
		}
	}
	asked := func(g *LogGroup) bool {
		hasPrefix := prefix == nil || strings.HasPrefix(g.Name, *prefix)
		hasPattern := pattern == nil || strings.Contains(strings.ToLower(g.Name), strings.ToLower(*pattern))
		isListed := only == nil || slices.Contains(only, g.Name)
		nameFits := hasPrefix && hasPattern && isListed
		return nameFits && (class == "" || g.Class == class)
	}
	groups := filter(s.state.LogGroups, func(g *LogGroup) bool {
		here := g.Account == c.account && g.Region == c.region
		return here && c.sees(g.Birth) && asked(g)
	})
	groups, next, ok := page(groups, func(g *LogGroup) string { return g.Name }, token, limit)
	if !ok {
		return nil, badParameter("The specified nextToken is invalid.")
	}
	return listing("logGroups", mapped(groups, c.showGroup), "nextToken", next), nil
}

// tokenArgs reads nextToken and limit.
func (c *call) tokenArgs() (token string, limit int) {
	put(&token, c.opt("nextToken", tokenShape))
	return token, c.integer("limit", maxDescribe, 1, maxDescribe)
}

func (s *Server) deleteLogGroup(c *call) (any, *failure) {
	g, f := s.group(c, c.need("logGroupName", groupNameShape))
	if f != nil {
		return nil, f
	}
	if g.DeletionProtection {
		return nil, validation("Deletion protection is enabled on the log group. Disable it first.")
	}
	s.state.LogGroups = without(s.state.LogGroups, g)
	return nil, nil
}

func (s *Server) putRetentionPolicy(c *call) (any, *failure) {
	c.require("retentionInDays")
	days := c.integer("retentionInDays", 0, 0, 1<<31-1)
	g, f := s.group(c, c.need("logGroupName", groupNameShape))
	if f != nil {
		return nil, f
	}
	if !slices.Contains(retentionDays, days) {
		return nil, badParameter("Value '%d' at 'retentionInDays' failed to satisfy constraint: Member must satisfy enum value set: %v", days,
			retentionDays)
	}
	if g.Class == "DELIVERY" {
		return nil, badParameter("The retention of a log group of class DELIVERY cannot be changed.")
	}
	g.RetentionInDays = days
	return nil, nil
}

func (s *Server) deleteRetentionPolicy(c *call) (any, *failure) {
	g, f := s.group(c, c.need("logGroupName", groupNameShape))
	if f != nil {
		return nil, f
	}
	if g.Class == "DELIVERY" {
		return nil, badParameter("The retention of a log group of class DELIVERY cannot be changed.")
	}
	g.RetentionInDays = 0
	return nil, nil
}

// kmsGroup finds the group of AssociateKmsKey and DisassociateKmsKey: exactly one of name and ARN.
func (s *Server) kmsGroup(c *call) (*LogGroup, *failure) {
	name := c.opt("logGroupName", groupNameShape)
	resource := c.opt("resourceIdentifier", kmsResourceShape)
	if f := c.violations(); f != nil {
		return nil, f
	}
	switch {
	case (name == nil) == (resource == nil):
		return nil, badParameter("Exactly one of logGroupName and resourceIdentifier must be given.")
	case name != nil:
		return s.group(c, *name)
	}
	return s.group(c, c.nameFromARN(strings.TrimSuffix(*resource, ":*")))
}

func (s *Server) associateKmsKey(c *call) (any, *failure) {
	key := c.need("kmsKeyId", kmsKeyShape)
	g, f := s.kmsGroup(c)
	if f != nil {
		return nil, f
	}
	if !kmsKeyARN().MatchString(key) {
		return nil, badParameter("The specified KMS key is not valid: %s", key)
	}
	g.KmsKeyID = key
	return nil, nil
}

func (s *Server) disassociateKmsKey(c *call, g *LogGroup) (any, *failure) {
	g.KmsKeyID = ""
	return nil, nil
}

type dataProtectionJSON struct {
	LogGroupIdentifier string `json:"logGroupIdentifier"`
	PolicyDocument     string `json:"policyDocument,omitempty"`
	LastUpdatedTime    int64  `json:"lastUpdatedTime,omitempty"`
}

func (c *call) showDataProtection(g *LogGroup) dataProtectionJSON {
	x := dataProtectionJSON{LogGroupIdentifier: c.params["logGroupIdentifier"].(string), PolicyDocument: g.DataProtection}
	if g.DataProtection != "" {
		x.LastUpdatedTime = g.DataProtectionAt.UnixMilli()
	}
	return x
}

func (s *Server) putDataProtection(c *call) (any, *failure) {
	document := c.need("policyDocument", shape{})
	g, f := s.group(c, c.identified())
	if f != nil {
		return nil, f
	}
	var policy struct {
		Name, Version string
		Statement     []map[string]any
	}
	err := json.Unmarshal([]byte(document), &policy)
	complete := policy.Name != "" && policy.Version != "" && len(policy.Statement) == 2
	if err != nil || !complete {
		return nil, badParameter("The data protection policy is not valid: it needs Name, Version and two statements.")
	}
	if g.Class != "STANDARD" {
		return nil, badParameter("Data protection is not available for a log group of class %s.", g.Class)
	}
	g.DataProtection = document
	g.DataProtectionStatus = "ACTIVATED"
	g.DataProtectionAt = c.now
	return c.showDataProtection(g), nil
}

// getDataProtection succeeds for a group without a policy.
func (s *Server) getDataProtection(c *call) (any, *failure) {
	g, f := s.group(c, c.identified())
	if f != nil {
		return nil, f
	}
	return c.showDataProtection(g), nil
}

func (s *Server) deleteDataProtection(c *call) (any, *failure) {
	g, f := s.group(c, c.identified())
	if f != nil {
		return nil, f
	}
	if g.DataProtection != "" {
		g.DataProtection = ""
		g.DataProtectionStatus = "DELETED"
		g.DataProtectionAt = c.now
	}
	return nil, nil
}

func (s *Server) putDeletionProtection(c *call) (any, *failure) {
	c.require("deletionProtectionEnabled")
	on := c.boolean("deletionProtectionEnabled")
	g, f := s.group(c, c.identified())
	if f != nil {
		return nil, f
	}
	g.DeletionProtection = *on
	return nil, nil
}
