package awssim

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"reclaim/providers/aws/registry"
	"reclaim/providers/awssim/models"
)

// Resource is an object of a registry type without a dedicated struct.
type Resource struct {
	Birth
	Account string     `json:"account"`
	Region  string     `json:"region,omitempty"` // none for the objects of a global service
	Type    string     `json:"type"`
	ID      string     `json:"id"` // primary identifier, its parts joined with |
	Model   properties `json:"model"`
	Parts   properties `json:"parts,omitempty"` // service state that is no property
	GoneAt  time.Time  `json:"goneAt,omitzero"` // from then on it is deleted; kept as long as its name stays taken

	// Frozen is what a version or a REST API's deployment copied from other objects when it was created. No read shows it.
	Frozen properties `json:"frozen,omitempty"`

	ReplicatedTill time.Time `json:"replicatedTill,omitzero"` // of a function's version that has run at the edge

	StackTags map[string]string `json:"stackTags,omitempty"` // CloudFormation's aws: tags, which only Cloud Control shows

	Backfill *Backfill `json:"backfill,omitempty"` // of a global table's newest index

	Fleet   *Fleet   `json:"fleet,omitempty"`   // of an Auto Scaling group
	Refusal *failure `json:"refusal,omitempty"` // Cloud Control lists the object, but answers every other call with this
}

// dropHistory removes the members that depend on earlier calls instead of the object's properties, so that two clouds with
// the same stacks compare equal. A group has a fleet only once a call has read it, a version keeps the configuration
// that its function had when the version was published, and a search domain remembers its last change.
func (r *Resource) dropHistory() {
	r.Backfill = nil
	r.Fleet = nil
	r.Frozen = nil
	if r.Type == searchDomainType {
		r.Parts = nil
	}
}

// properties is plain JSON whose numbers keep their spelling, also in the state file.
type properties map[string]any

func (p *properties) UnmarshalJSON(raw []byte) error {
	model, err := models.Decode(string(raw))
	*p = model
	return err
}

// nameCooldown is how long a service refuses the name of an object that was deleted.
var nameCooldown = map[string]time.Duration{
	"AWS::SQS::Queue": time.Minute,
}

// regionOf returns the region in which the call finds objects of a type, or "" for a global service.
func (c *call) regionOf(typeName string) string {
	if models.Global(typeName) {
		return ""
	}
	return c.region
}

// exists reports whether an object is not deleted yet.
func (r *Resource) exists(now time.Time) bool { return r.GoneAt.IsZero() || now.Before(r.GoneAt) }

// isIn reports whether an object is of a type, and in an account and region.
func (r *Resource) isIn(account, region, typeName string) bool {
	return r.Type == typeName && r.Account == account && r.Region == region
}

// resources returns the caller's objects of a type.
func (s *Server) resources(c *call, typeName string) []*Resource {
	region := c.regionOf(typeName)
	return filter(s.state.Resources, func(r *Resource) bool {
		return r.isIn(c.account, region, typeName) && r.exists(c.now)
	})
}

// resource finds an object by its identifier, or nil if there is none.
func (s *Server) resource(c *call, typeName, id string) *Resource {
	region := c.regionOf(typeName)
	folds := len(models.Of(typeName).Lower) > 0
	return find(s.state.Resources, func(r *Resource) bool {
		sameID := r.ID == id || (folds && strings.EqualFold(r.ID, id)) || typeName == apiAccountType
		return sameID && r.isIn(c.account, region, typeName) && r.exists(c.now)
	})
}

// makeResource creates an object from a validated model. If it exists already, the other one comes with the failure.
func (s *Server) makeResource(c *call, t *registry.Type, model map[string]any) (*Resource, *failure) {
	if f := s.admit(c, t.Name, model); f != nil {
		return nil, f
	}
	models.Complete(t, model, s.place(c))
	r := &Resource{Birth: c.born(), Account: c.account, Region: c.regionOf(t.Name), Type: t.Name, Model: model}
	r.ID = models.Identifier(t, model)
	if s.hasDedicated(c, t.Name, r.ID) {
		return r, alreadyExists(r)
	}
	if setting := s.resource(c, t.Name, r.ID); setting != nil && slices.Contains(settingTypes, t.Name) {
		setting.ID = r.ID
		setting.Model = model
		return setting, nil
	}
	for _, other := range s.state.Resources {
		sharesNames := other.Account == r.Account || t.Name == bucketType // the names of buckets span all accounts
		sameSpace := other.Type == r.Type && other.Region == r.Region && sharesNames
		switch {
		case !sameSpace:
		case other.ID != r.ID && !models.Clash(t, other.Model, model):
		case other.exists(c.now):
			return other, alreadyExists(other)
		case c.now.Before(other.GoneAt.Add(s.scaled(nameCooldown[t.Name]))):
			return nil, fail("InvalidRequest", 0,
				"The name of '%s' was deleted recently, and cannot be used again yet.", other.ID)
		}
	}
	if made := handlerOf(t.Name).made; made != nil {
		made(s, c, r)
	}
	s.pruneDeleted(c.now)
	s.state.Resources = append(s.state.Resources, r)
	return r, nil
}

func alreadyExists(r *Resource) *failure {
	return fail("AlreadyExists", 0, "Resource of type '%s' with identifier '%s' already exists.", r.Type, r.ID)
}

// hasDedicated reports whether an object with a dedicated struct has that name.
func (s *Server) hasDedicated(c *call, typeName, id string) bool {
	switch typeName {
	case "AWS::IAM::Role":
		return s.findRole(c.account, id) != nil
	case "AWS::IAM::ManagedPolicy":
		return s.findPolicy(id) != nil
	case "AWS::Logs::LogGroup":
		return s.findGroup(c, id) != nil
	case "AWS::Events::EventBus":
		return s.findBus(c, id) != nil
	case "AWS::DynamoDB::Table":
		return s.findTable(c, id) != nil
	case "AWS::Lambda::Function":
		return s.findFunction(c.account, c.region, id) != nil
	}
	return false
}

// createModel creates an object through the service's own API. exists is the error for a duplicate.
func (s *Server) createModel(c *call, typeName string, model map[string]any, exists *failure) (*Resource, *failure) {
	r, f := s.makeResource(c, typeOf(typeName), model)
	if f != nil && f.Code == "AlreadyExists" {
		return r, exists
	}
	return r, f
}

// seen finds an object that a read may see already.
func (s *Server) seen(c *call, typeName, id string) *Resource {
	if r := s.resource(c, typeName, id); r != nil && c.sees(r.Birth) {
		return r
	}
	return nil
}

// pruneDeleted forgets deleted objects once neither their names nor references to them matter.
func (s *Server) pruneDeleted(now time.Time) {
	s.state.Resources = slices.DeleteFunc(s.state.Resources, func(r *Resource) bool {
		return !r.exists(now) && !now.Before(r.GoneAt.Add(max(s.scaled(nameCooldown[r.Type]), remembered)))
	})
}

// visible returns the caller's objects of a type that reads see already.
func (s *Server) visible(c *call, typeName string) []*Resource {
	return filter(s.resources(c, typeName), func(r *Resource) bool { return c.sees(r.Birth) })
}

// startWork puts an object into a passing state, such as "Creating".
func (s *Server) startWork(c *call, r *Resource, state string, d time.Duration) {
	r.Parts = properties{"Doing": state, "Until": c.now.Add(s.scaled(d)).Format(time.RFC3339Nano)}
}

// pendingWork returns the state of startWork while it lasts, else "".
func (r *Resource) pendingWork(now time.Time) string {
	if until, err := time.Parse(time.RFC3339Nano, models.Text(r.Parts, "Until")); err != nil || !now.Before(until) {
		return ""
	}
	return models.Text(r.Parts, "Doing")
}

// store creates an object that keeps what was sent in Parts. It reports false if the ID exists.
func (s *Server) store(c *call, typeName, id string, sent map[string]any) (*Resource, bool) {
	if known := s.resource(c, typeName, id); known != nil {
		return known, false
	}
	r := &Resource{
		Birth:   c.born(),
		Account: c.account,
		Region:  c.regionOf(typeName),
		Type:    typeName,
		ID:      id,
		Model:   properties{},
		Parts:   sent,
	}
	s.state.Resources = append(s.state.Resources, r)
	return r, true
}

// deleteResourceNow serves a JSON service's delete that takes no time and answers nothing.
func (s *Server) deleteResourceNow(c *call, r *Resource) (any, *failure) {
	return map[string]any{}, s.dropResource(c, r, c.now)
}

// typeOf returns the facts of a registry type, nil for a type that does not exist.
func typeOf(name string) *registry.Type {
	t, _ := registry.Lookup(name)
	return t
}

// counted returns a part that counts data of which the simulated cloud keeps nothing else, such as a queue's messages.
func (r *Resource) counted(part string) int {
	n, _ := strconv.Atoi(orText(r.Parts[part], "0"))
	return n
}

func (r *Resource) addOne(part string) {
	r.Parts = merged(r.Parts, map[string]any{part: strconv.Itoa(r.counted(part) + 1)})
}
