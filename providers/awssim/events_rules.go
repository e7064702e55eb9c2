package awssim

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
)

var (
	ruleNameShape = newShape(1, 64, `[\.\-_A-Za-z0-9]+`)
	rateShape     = pattern(`^rate\(([1-9]\d*) (minute|hour|day)(s?)\)$`)
	cronShape     = pattern(`^cron\((.+)\)$`)
	cronField     = pattern(`^[A-Za-z0-9,\-*/?#]+$`)
	roleARNShape  = pattern(`^arn:aws:iam::(\d{12}):role/(\S+/)?([^/\s]+)$`)
)

const (
	maxRules       = 300 // of one bus
	eventPrincipal = "events.amazonaws.com"
)

var ruleStates = []string{"ENABLED", "DISABLED", "ENABLED_WITH_ALL_CLOUDTRAIL_MANAGEMENT_EVENTS"}

// Rule is an EventBridge rule with its targets. The service keeps no creation time of it; CreatedAt is the simulator's.
type Rule struct {
	Birth
	Account     string            `json:"account"`
	Region      string            `json:"region"`
	Bus         string            `json:"eventBusName"`
	Name        string            `json:"name"`
	Description string            `json:"description,omitempty"`
	Pattern     string            `json:"eventPattern,omitempty"` // JSON, as sent
	Schedule    string            `json:"scheduleExpression,omitempty"`
	State       string            `json:"state"`
	RoleARN     string            `json:"roleArn,omitempty"`
	ManagedBy   string            `json:"managedBy,omitempty"` // the service that made it, and alone may change it
	Tags        map[string]string `json:"tags"`
	Targets     []EventTarget     `json:"targets"`
}

func ruleOperations() []operation {
	name := []string{"Name"}
	rule := []string{"Rule"}
	return []operation{
		{"PutRule", name, (*Server).putRule},
		{"DescribeRule", name, (*Server).describeRule},
		{"ListRules", []string{"NamePrefix", "EventBusName"}, (*Server).listRules},
		{"DeleteRule", name, (*Server).deleteRule},
		{"EnableRule", name, (*Server).enableRule},
		{"DisableRule", name, (*Server).disableRule},
		{"PutTargets", rule, (*Server).putTargets},
		{"RemoveTargets", rule, (*Server).removeTargets},
		{"ListTargetsByRule", rule, (*Server).listTargets},
		{"ListRuleNamesByTarget", []string{"TargetArn"}, (*Server).listRuleNames},
	}
}

func (s *Server) findRule(c *call, bus, name string) *Rule {
	return find(s.state.Rules, func(r *Rule) bool { return r.isOn(c.account, c.region, bus) && r.Name == name })
}

// isOn reports whether a rule belongs to a bus.
func (r *Rule) isOn(account, region, bus string) bool {
	return r.Account == account && r.Region == region && r.Bus == bus
}

// splitRulePath takes "bus/name" apart. A bare name is on the default bus.
func splitRulePath(path string) (bus, name string) {
	if bus, name, hasBus := strings.CutLast(path, "/"); hasBus {
		return bus, name
	}
	return defaultBus, path
}

func (r *Rule) arn() string {
	path := r.Name
	if r.Bus != defaultBus {
		path = r.Bus + "/" + r.Name
	}
	return "arn:aws:events:" + r.Region + ":" + r.Account + ":rule/" + path
}

// rule finds the rule that param and EventBusName name, after validating the other params.
func (s *Server) rule(c *call, param string) (*Rule, *failure) {
	name := c.need(param, ruleNameShape)
	bus := c.busOf("EventBusName")
	if f := c.violations(); f != nil {
		return nil, f
	}
	if f := s.bus(c, bus); f != nil {
		return nil, f
	}
	r := s.findRule(c, bus, name)
	if r == nil || !c.finds(r.Birth) {
		return nil, noResource("Rule %s does not exist on EventBus %s.", name, bus)
	}
	return r, nil
}

// managed refuses a change of a rule that another service made. Removing and deleting can be forced.
func (c *call) managed(r *Rule, force *bool) *failure {
	if r.ManagedBy == "" || c.stranger || isTrue(force) {
		return nil
	}
	return reject("ManagedRuleException", "The rule %s is managed by %s.", r.Name, r.ManagedBy)
}

// putRule creates or overwrites a rule. Overwriting resets omitted settings, keeps targets and ignores the request's tags.
func (s *Server) putRule(c *call) (any, *failure) {
	next := Rule{
		Birth:   c.born(),
		Account: c.account,
		Region:  c.region,
		Name:    c.need("Name", ruleNameShape),
		Bus:     c.busOf("EventBusName"),
		Targets: []EventTarget{},
	}
	put(&next.Description, c.opt("Description", shape{max: 512}))
	put(&next.Pattern, c.opt("EventPattern", shape{max: 4096}))
	put(&next.Schedule, c.opt("ScheduleExpression", shape{max: 256}))
	put(&next.RoleARN, c.opt("RoleArn", shape{max: 1600}))
	next.State = c.enum("State", "ENABLED", ruleStates...)
	if by := c.opt("ManagedBy", shape{}); by != nil && c.stranger {
		next.ManagedBy = *by
	}
	tags := c.tagList("Tags")
	if f := c.violations(); f != nil {
		return nil, f
	}
	if f := s.bus(c, next.Bus); f != nil {
		return nil, f
	}
	if f := s.checkRule(c, &next); f != nil {
		return nil, f
	}
	if old := s.findRule(c, next.Bus, next.Name); old != nil {
		if f := c.managed(old, nil); f != nil {
			return nil, f
		}
		next.Birth = old.Birth
		next.Tags = old.Tags
		next.Targets = old.Targets
		next.ManagedBy = old.ManagedBy
		*old = next
		return map[string]string{"RuleArn": next.arn()}, nil
	}
	return s.newRule(c, &next, tags)
}

func (s *Server) newRule(c *call, r *Rule, tags []tagXML) (any, *failure) {
	onBus := filter(s.state.Rules, func(o *Rule) bool { return o.isOn(c.account, c.region, r.Bus) })
	if len(onBus) >= maxRules {
		return nil, reject("LimitExceededException", "The requested resource exceeds the maximum number allowed.")
	}
	var f *failure
	r.Tags, f = c.withEventTags(nil, tags)
	if f != nil {
		return nil, f
	}
	s.state.Rules = append(s.state.Rules, r)
	return map[string]string{"RuleArn": r.arn()}, nil
}

// checkRule makes the checks that go beyond the model's shapes.
func (s *Server) checkRule(c *call, r *Rule) *failure {
	if r.Pattern == "" && r.Schedule == "" {
		return validation("Parameter(s) EventPattern or ScheduleExpression must be specified.")
	}
	if r.Pattern != "" {
		if why := wrongPattern(r.Pattern); why != "" {
			return reject("InvalidEventPatternException", "Event pattern is not valid. Reason: %s", why)
		}
	}
	if r.Schedule != "" && r.Bus != defaultBus {
		return validation("ScheduleExpression is supported only on the default event bus.")
	}
	if r.Schedule != "" && !goodSchedule(r.Schedule) {
		return validation("Parameter ScheduleExpression is not valid.")
	}
	if r.RoleARN != "" {
		return s.checkEventRole(c, r.RoleARN)
	}
	return nil
}

// checkEventRole requires a visible role that trusts EventBridge. It cannot check another account's role, so it refuses that.
func (s *Server) checkEventRole(c *call, arn string) *failure {
	if m := roleARNShape().FindStringSubmatch(arn); m != nil && m[1] == c.account {
		r := find(s.state.Roles, func(r *Role) bool { return r.ARN == arn })
		if r != nil && !c.now.Before(r.VisibleAt) && assumable(r.Trust, eventPrincipal) {
			return nil
		}
	}
	return validation("Provided role '%s' cannot be assumed by principal '%s'.", arn, eventPrincipal)
}

// wrongPattern says what is wrong with an event pattern; "" for nothing. Leaves are lists of values and filters.
func wrongPattern(text string) string {
	var doc map[string]any
	if json.Unmarshal([]byte(text), &doc) != nil || doc == nil {
		return "Filter is not an object"
	}
	if len(doc) == 0 {
		return "At least one field must be given"
	}
	return wrongFilters(doc)
}

func wrongFilters(doc map[string]any) string {
	for _, k := range sortedKeys(doc) {
		switch v := doc[k].(type) {
		case map[string]any:
			if len(v) == 0 {
				return "Empty objects are not allowed"
			}
			if why := wrongFilters(v); why != "" {
				return why
			}
		case []any:
			if len(v) == 0 {
				return "Empty arrays are not allowed"
			}
		default:
			return strconv.Quote(k) + " must be an object or an array"
		}
	}
	return ""
}

// goodSchedule accepts a rate whose unit agrees with its number, or a six-field cron with ? in exactly one day field.
func goodSchedule(text string) bool {
	if m := rateShape().FindStringSubmatch(text); m != nil {
		isOne := m[1] == "1"
		singular := m[3] == ""
		return isOne == singular
	}
	m := cronShape().FindStringSubmatch(text)
	if m == nil {
		return false
	}
	fields := strings.Fields(m[1])
	if len(fields) != 6 || slices.ContainsFunc(fields, func(f string) bool { return !cronField().MatchString(f) }) {
		return false
	}
	return (fields[2] == "?") != (fields[4] == "?")
}

type ruleJSON struct {
	Name               string
	Arn                string
	EventPattern       string `json:",omitempty"`
	State              string
	Description        string `json:",omitempty"`
	ScheduleExpression string `json:",omitempty"`
	RoleArn            string `json:",omitempty"`
	ManagedBy          string `json:",omitempty"`
	EventBusName       string
	CreatedBy          string `json:",omitempty"` // not in lists
}

func (r *Rule) show() ruleJSON {
	return ruleJSON{
		Name:               r.Name,
		Arn:                r.arn(),
		EventPattern:       r.Pattern,
		State:              r.State,
		Description:        r.Description,
		ScheduleExpression: r.Schedule,
		RoleArn:            r.RoleARN,
		ManagedBy:          r.ManagedBy,
		EventBusName:       r.Bus,
	}
}

func (s *Server) describeRule(c *call) (any, *failure) {
	r, f := s.rule(c, "Name")
	if f != nil {
		return nil, f
	}
	out := r.show()
	out.CreatedBy = r.Account
	return out, nil
}

func (s *Server) listRules(c *call) (any, *failure) {
	prefix := c.opt("NamePrefix", ruleNameShape)
	bus := c.busOf("EventBusName")
	token, limit := c.eventPage()
	if f := c.violations(); f != nil {
		return nil, f
	}
	if f := s.bus(c, bus); f != nil {
		return nil, f
	}
	matching := s.rulesOn(c, bus, func(r *Rule) bool { return prefix == nil || strings.HasPrefix(r.Name, *prefix) })
	rules, next, ok := page(matching, func(r *Rule) string { return r.Name }, token, limit)
	if !ok {
		return nil, badEventToken()
	}
	return listing("Rules", mapped(rules, (*Rule).show), "NextToken", next), nil
}

// rulesOn returns the rules of a bus that the caller sees and keep accepts.
func (s *Server) rulesOn(c *call, bus string, keep func(*Rule) bool) []*Rule {
	return filter(s.state.Rules, func(r *Rule) bool {
		return r.isOn(c.account, c.region, bus) && c.sees(r.Birth) && keep(r)
	})
}

// deleteRule succeeds for a missing rule.
func (s *Server) deleteRule(c *call) (any, *failure) {
	force := c.boolean("Force")
	r, f := s.rule(c, "Name")
	if f != nil && f.Code == "ResourceNotFoundException" {
		return nil, nil
	}
	if f != nil {
		return nil, f
	}
	if f := c.managed(r, force); f != nil {
		return nil, f
	}
	if len(r.Targets) > 0 {
		return nil, validation("Rule can't be deleted since it has targets.")
	}
	s.state.Rules = without(s.state.Rules, r)
	return nil, nil
}

func (s *Server) enableRule(c *call) (any, *failure) { return s.setRuleState(c, "ENABLED") }

func (s *Server) disableRule(c *call) (any, *failure) { return s.setRuleState(c, "DISABLED") }

func (s *Server) setRuleState(c *call, state string) (any, *failure) {
	r, f := s.rule(c, "Name")
	if f != nil {
		return nil, f
	}
	if f := c.managed(r, nil); f != nil {
		return nil, f
	}
	r.State = state
	return nil, nil
}
