package awssim

import (
	"slices"
	"time"
)

// State is everything the cloud holds, over all accounts and regions.
type State struct {
	ID         string             `json:"id"`
	Roles      []*Role            `json:"roles"`
	Policies   []*Policy          `json:"policies"`
	LogGroups  []*LogGroup        `json:"logGroups"`
	Apis       []*Api             `json:"apis"`
	EventBuses []*EventBus        `json:"eventBuses"`
	Rules      []*Rule            `json:"rules"`
	Tables     []*Table           `json:"tables"`
	Functions  []*Function        `json:"functions"`
	Resources  []*Resource        `json:"resources,omitempty"`        // of all other types
	Requests   []*ResourceRequest `json:"resourceRequests,omitempty"` // Cloud Control's
	Shifts     []*Shift           `json:"shifts,omitempty"`           // CodeDeploy's deployments

	// Revisions has the last number of each series, such as a family of task definitions. A delete frees no number.
	// Only the state file has it, since it is no object.
	Revisions map[string]int `json:"revisions,omitempty"`
	// EC2Tokens has what each client token of EC2 was first used for. Only the state file has it, too.
	EC2Tokens map[string]tokenUse `json:"ec2Tokens,omitempty"`
	// Applications has the templates in the Serverless Application Repository, by ARN@VERSION.
	Applications map[string]string `json:"applications,omitempty"`
}

func emptyState(id string) State {
	return State{
		ID:         id,
		Roles:      []*Role{},
		Policies:   []*Policy{},
		LogGroups:  []*LogGroup{},
		Apis:       []*Api{},
		EventBuses: []*EventBus{},
		Rules:      []*Rule{},
		Tables:     []*Table{},
		Functions:  []*Function{},
	}
}

// Birth says when and by whom an object was created.
type Birth struct {
	CreatedAt time.Time `json:"createdAt"`
	VisibleAt time.Time `json:"visibleAt"` // reads before it do not see the object
	MadeBy    int       `json:"madeBy"`    // Request.N that made it; 0 for a stranger
}

// Role is an IAM role with its policies and tags.
type Role struct {
	Birth
	Account     string            `json:"account"`
	Name        string            `json:"name"`
	Path        string            `json:"path"`
	ID          string            `json:"roleId"` // AROA…, new for each create
	ARN         string            `json:"arn"`
	Trust       string            `json:"trust"` // JSON, with role principals as unique IDs, as IAM stores them
	Description *string           `json:"description,omitempty"`
	MaxSession  int               `json:"maxSessionDuration"`                 // seconds
	MaxSignIn   int               `json:"maxSigninSessionDuration,omitempty"` // seconds; 0 if it is not set
	Boundary    string            `json:"permissionsBoundary,omitempty"`
	Tags        map[string]string `json:"tags"`
	Inline      map[string]string `json:"inlinePolicies"` // name → JSON
	Attached    []string          `json:"attachedPolicies"`
}

// Policy is a customer managed policy.
type Policy struct {
	Birth
	Account     string            `json:"account"`
	Name        string            `json:"name"`
	Path        string            `json:"path"`
	ID          string            `json:"policyId"`
	ARN         string            `json:"arn"`
	Document    string            `json:"document"`
	Description string            `json:"description,omitempty"`
	Tags        map[string]string `json:"tags"`
}

// LogGroup is a CloudWatch Logs group with its streams.
type LogGroup struct {
	Birth
	Account              string            `json:"account"`
	Region               string            `json:"region"`
	Name                 string            `json:"name"`
	Class                string            `json:"class"`
	RetentionInDays      int               `json:"retentionInDays,omitempty"` // 0: never expires
	KmsKeyID             string            `json:"kmsKeyId,omitempty"`
	DeletionProtection   bool              `json:"deletionProtection"`
	DataProtection       string            `json:"dataProtectionPolicy,omitempty"`
	DataProtectionStatus string            `json:"dataProtectionStatus,omitempty"`
	DataProtectionAt     time.Time         `json:"dataProtectionAt"`
	BearerTokens         bool              `json:"bearerTokens,omitempty"`
	IndexPolicy          string            `json:"indexPolicy,omitempty"`
	Policy               string            `json:"policy,omitempty"`
	PolicyRevision       string            `json:"policyRevision,omitempty"`
	Tags                 map[string]string `json:"tags"`
	Streams              []*LogStream      `json:"streams"`
}

// LogStream counts the events it holds; it keeps the text only of custom resource handlers.
type LogStream struct {
	Name       string     `json:"name"`
	CreatedAt  time.Time  `json:"createdAt"`
	Events     int        `json:"events"`
	Bytes      int64      `json:"bytes"`
	FirstEvent int64      `json:"firstEvent,omitempty"` // milliseconds since 1970
	LastEvent  int64      `json:"lastEvent,omitempty"`
	IngestedAt time.Time  `json:"ingestedAt"`
	Log        []LogEvent `json:"log,omitempty"` // in the order of arrival
}

// LogEvent is a message in a log stream.
type LogEvent struct {
	At         int64     `json:"at"` // milliseconds since 1970
	IngestedAt time.Time `json:"ingestedAt"`
	Message    string    `json:"message"`
}

// Api is an API Gateway v2 API.
type Api struct {
	Birth
	Account         string            `json:"account"`
	Region          string            `json:"region"`
	ID              string            `json:"apiId"`
	Name            string            `json:"name"`
	Protocol        string            `json:"protocolType"`
	Description     string            `json:"description,omitempty"`
	Version         string            `json:"version,omitempty"`
	RouteSelection  string            `json:"routeSelectionExpression"`
	KeySelection    string            `json:"apiKeySelectionExpression"`
	DisableEndpoint bool              `json:"disableExecuteApiEndpoint"`
	IPAddressType   string            `json:"ipAddressType"`
	Cors            *Cors             `json:"corsConfiguration,omitempty"`
	Tags            map[string]string `json:"tags"`
	Authorizers     []*Authorizer     `json:"authorizers,omitempty"`
	Deployments     []*Deployment     `json:"deployments,omitempty"`
	Integrations    []*Integration    `json:"integrations,omitempty"`
	Routes          []*Route          `json:"routes,omitempty"`
	Stages          []*Stage          `json:"stages,omitempty"`
}

// State returns a copy of everything the cloud holds.
func (s *Server) State() State {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.advanceShifts(s.cfg.Now())
	s.advanceStacks(s.cfg.Now())
	s.settle(s.cfg.Now())
	for _, r := range s.state.Resources {
		if r.Fleet != nil {
			s.advanceFleet(r, s.cfg.Now())
		}
	}
	out := clone(s.state)
	out.Revisions = nil
	out.EC2Tokens = nil
	out.Resources = slices.DeleteFunc(out.Resources, func(r *Resource) bool { return !r.exists(s.cfg.Now()) })
	return out
}

func (b Birth) birth() Birth { return b }
