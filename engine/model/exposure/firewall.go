package exposure

import (
	"cmp"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/value"
)

// Firewall reads rules that let traffic pass or stop it. The paths besides List and Holders are those inside one rule.
type Firewall struct {
	List    string   // the param that lists the rules; "" if the resource is one rule
	Holders []string // as in Policy

	Outbound   bool
	OutboundIf string // a boolean that makes a rule outbound
	Action     string // is "deny" if the rule stops traffic
	Rank       string // a number, where the first rule that fits decides
	Protocol   string // a name or number, and -1 for all
	From, To   string // ports
	Peers      []string
	Note       string

	// StartsOpen is set if a new object allows all outbound traffic until it gets its first rule.
	StartsOpen bool
}

// Paths implements Rule.
func (f Firewall) Paths() []string {
	paths := slices.Clone(f.Holders)
	for _, path := range append([]string{f.OutboundIf, f.Action, f.Rank, f.Protocol, f.From, f.To, f.Note}, f.Peers...) {
		if path != "" {
			paths = append(paths, strings.TrimPrefix(f.List+"."+path, "."))
		}
	}
	return paths
}

// traffic is one rule of a firewall.
type traffic struct {
	subject                        string
	outbound, deny                 bool
	rank, protocol, from, to, peer string
}

const allProtocols = "all traffic"

// protocols has IANA's numbers.
var protocols = map[string]string{"": allProtocols, "-1": allProtocols, "all": allProtocols, "1": "icmp", "6": "tcp", "17": "udp", "58": "icmpv6"}

func (f Firewall) compare(r Resource) []Change {
	before, notesBefore := f.read(r, r.Old)
	for _, params := range r.TakenAway {
		revoked, _ := f.read(r, params)
		undeclared := slices.DeleteFunc(revoked, func(t traffic) bool { return slices.Contains(before, t) })
		before = append(before, undeclared...)
	}
	after, notesAfter := f.read(r, r.New)
	for _, params := range r.GivenBack {
		restored, _ := f.read(r, params)
		after = append(after, restored...)
	}
	if f.StartsOpen && len(after) == 0 {
		after = f.defaultsThatReturn(r, before)
	}
	return slices.Concat(f.missing(after, before, notesAfter, false), f.missing(before, after, notesBefore, true))
}

// defaultsThatReturn returns the rule that allows everything, if a replacement brings it back. before are the old declared rules.
func (f Firewall) defaultsThatReturn(r Resource, before []traffic) []traffic {
	if r.Replacement == nil {
		return nil
	}
	all := traffic{subject: Mention(r.ID), outbound: true, protocol: allProtocols, peer: "0.0.0.0/0"}
	actual, _ := f.read(r, r.Replacement.Actual)
	isSeenClosed := r.Replacement.Actual != nil && !slices.Contains(actual, all)
	hadDefault := len(before) == 0 && !isSeenClosed
	if hadDefault || r.Replacement.GetsOutboundRule() {
		return nil
	}
	return []traffic{all}
}

// IsOutboundRuleOf reports whether a resource with these rules and params is an outbound rule of the resource id.
func IsOutboundRuleOf(id string, rules []Rule, params value.Map) bool {
	return slices.ContainsFunc(rules, func(rule Rule) bool {
		f, ok := rule.(Firewall)
		return ok && f.Outbound && slices.Contains(textsAt(value.OfMap(params), f.Holders...), Mention(id))
	})
}

func (f Firewall) read(r Resource, params value.Map) (rules []traffic, notes map[traffic]string) {
	if params == nil {
		return nil, nil
	}
	notes = map[traffic]string{}
	subject := r.holders(params, f.Holders)[0]
	for _, source := range at(value.OfMap(params), f.List) {
		protocol := textAt(source, f.Protocol)
		t := traffic{
			subject:  subject,
			outbound: f.Outbound || textAt(source, f.OutboundIf) == "true",
			deny:     strings.EqualFold(textAt(source, f.Action), "deny"),
			rank:     textAt(source, f.Rank),
			protocol: cmp.Or(protocols[strings.ToLower(protocol)], protocol),
			peer:     strings.Join(r.names(source, f.Peers...), ", "),
		}
		if t.protocol != allProtocols { // the service ignores the ports of such a rule
			t.from = strings.TrimPrefix(textAt(source, f.From), "-1")
			t.to = strings.TrimPrefix(textAt(source, f.To), "-1")
		}
		rules = append(rules, t)
		notes[t] = textAt(source, f.Note)
	}
	return rules, notes
}

// nobody is the broadcast address, which a VPC does not deliver to. The CDK closes a group with a rule for it.
const nobody = "255.255.255.255/32"

// missing returns the rules that others lacks. removed says that others are the new ones.
func (f Firewall) missing(rules, others []traffic, notes map[traffic]string, removed bool) []Change {
	var out []Change
	for _, t := range rules {
		if slices.Contains(others, t) || t.peer == nobody {
			continue
		}
		covered := slices.ContainsFunc(others, func(o traffic) bool { return o.includes(t) })
		c := Change{Area: Network, Kind: Traffic, Effect: effectOf(removed, t.deny, covered), Path: property(f.List), Subject: t.subject,
			Removed: removed, Deny: t.deny, Outbound: t.outbound, Ports: t.ports(), Peer: t.peer, Note: notes[t]}
		if t.rank != "" {
			c.Condition = "as rule " + t.rank
		}
		c.Broad = c.Effect == Wider && !t.outbound && Everywhere(t.peer)
		out = append(out, c)
	}
	return out
}

func (t traffic) ports() string {
	switch {
	case t.from == "":
		return t.protocol
	case t.to == "" || t.to == t.from:
		return t.protocol + " " + t.from
	}
	return t.protocol + " " + t.from + "-" + t.to
}

// includes reports whether t decides about all the traffic that o does, and in the same way.
func (t traffic) includes(o traffic) bool {
	samePlace := t.subject == o.subject && t.outbound == o.outbound
	sameDecision := t.deny == o.deny && t.rank == o.rank
	if !samePlace || !sameDecision {
		return false
	}
	return t.includesPorts(o) && includesPeer(t.peer, o.peer)
}

func (t traffic) includesPorts(o traffic) bool {
	if t.protocol == allProtocols || t.ports() == o.ports() {
		return true
	}
	hasRanges := t.protocol == "tcp" || t.protocol == "udp"
	withinRange := atMost(t.from, o.from) && atMost(o.to, t.to)
	return hasRanges && t.protocol == o.protocol && withinRange
}

// atMost reports whether both are numbers, and a is not above b.
func atMost(a, b string) bool {
	x, errA := strconv.Atoi(a)
	y, errB := strconv.Atoi(b)
	return errA == nil && errB == nil && x <= y
}

func includesPeer(outer, inner string) bool {
	a, errA := netip.ParsePrefix(outer)
	b, errB := netip.ParsePrefix(inner)
	if errA != nil || errB != nil {
		return outer == inner
	}
	return a.Bits() <= b.Bits() && a.Contains(b.Addr())
}

// Everywhere reports whether a peer is the range of all addresses.
func Everywhere(peer string) bool {
	prefix, err := netip.ParsePrefix(peer)
	return err == nil && prefix.Bits() == 0
}
