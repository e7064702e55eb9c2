package release

import (
	"cmp"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// This file detects a rollback that would send messages to a queue, topic, stream or bus (the source) that nothing
// reads (S24). For example, a release switched a sender from the queue Old to the queue New, and replaced the event
// source mapping FromOld with FromNew. The rollback points the sender (the producer) at Old again. If FromOld (the
// consumer) does not come back because an approval is missing, the messages stay in Old until they expire.
//
// Start at FindUnreadSource. Its result names the three resources, and the approvals that would restore the consumer.

// An UnreadSource is a source that a rollback would start to use without restoring its consumer.
type UnreadSource struct {
	Producer, Source, Consumer string // as the user types them
	// Needs has the further changes to approve, so that no source stays unread. Its IDs are those of plan.Bundle.Merged.
	Needs *plan.Plan
	// Blocked names a blocked resource that makes every approval useless, or is "".
	Blocked string
}

// FindUnreadSource returns a source that a rollback would leave unread, or nil. stacks are in the order of their runs.
func FindUnreadSource(stacks []StackChoice, schemaOf func(typ string) (*resource.Schema, bool)) *UnreadSource {
	c := consumerCheck{rollbackChoice: rollbackChoice{stacks: stacks, assumed: map[*plan.Item]bool{}}, schemaOf: schemaOf}
	if !c.mayLoseWorkingPath() {
		return nil
	}
	unread, obstacle := c.firstUnread()
	if unread == nil {
		return nil
	}
	// Assume one more approval at a time, until every source has its consumer, or a blocked item is in the way.
	for obstacle != nil && obstacle.CanRun() && !c.assumed[obstacle] {
		c.assumed[obstacle] = true
		_, obstacle = c.firstUnread()
	}
	if obstacle != nil {
		unread.Blocked = c.nameOf(obstacle)
	}
	unread.Needs = c.assumedChanges()
	return unread
}

type consumerCheck struct {
	rollbackChoice
	schemaOf func(typ string) (*resource.Schema, bool)
}

func (c consumerCheck) consumerOf(it *plan.Item) resource.Consumer {
	if schema, isKnown := c.schemaOf(it.Type); isKnown {
		return schema.Consumer
	}
	return resource.Consumer{}
}

// mayLoseWorkingPath reports whether the rollback creates a resource again, or would remove or replace a consumer.
// Otherwise the release has no path for the messages that the rollback could take out of service.
func (c consumerCheck) mayLoseWorkingPath() bool {
	endsConsumer := func(it *plan.Item) bool {
		ends := it.Removal || it.Intended() == action.Replace
		return ends && c.consumerOf(it).Always()
	}
	return slices.ContainsFunc(c.stacks, func(s StackChoice) bool {
		return s.Plan.Verb == plan.VerbRollback && (s.Plan.Recreates() || s.Plan.Any(endsConsumer))
	})
}

// firstUnread returns the first unread source, and the blocked or unapproved item that its consumer waits for.
func (c consumerCheck) firstUnread() (*UnreadSource, *plan.Item) {
	obstacles := c.obstacles()
	for _, s := range c.stacks {
		isMissing := func(it *plan.Item) bool { return obstacles[it] != nil && !it.Removal && !s.Declined[it.ID] }
		for _, consumer := range lists.Where(s.Plan.Items, isMissing) {
			named := c.newSourceOf(consumer)
			if named.IsNil() {
				continue
			}
			source := c.identify(s.Plan, named)
			if producer := c.producerOf(source, obstacles); producer != nil {
				unread := &UnreadSource{Producer: c.nameOf(producer), Source: source.label, Consumer: c.nameOf(consumer)}
				return unread, obstacles[consumer]
			}
		}
	}
	return nil, nil
}

// newSourceOf returns the value that names a consumer's source. The value is nil if the item is no consumer, or if its
// object reads that source already.
func (c consumerCheck) newSourceOf(it *plan.Item) value.Value {
	consumer := c.consumerOf(it)
	if consumer.Source == "" {
		return value.Value{}
	}
	params := it.Desired
	for _, f := range it.Fields {
		readsAlready := string(f.Path) == consumer.Source && !f.Changes() && f.Observed.IsSet()
		if readsAlready {
			return value.Value{}
		}
		params = params.With(string(f.Path), f.Desired)
	}
	if !consumer.Applies(params) {
		return value.Value{}
	}
	return params[consumer.Source]
}

// producerOf returns a change that would run and starts to use a source, or nil. A policy is such a change too, because
// it takes the access to the present source away. But a change that grants no access is the better one to name. A new
// policy takes nothing away, and is ignored.
func (c consumerCheck) producerOf(source messageSource, obstacles map[*plan.Item]*plan.Item) *plan.Item {
	var policy *plan.Item
	for _, s := range c.stacks {
		switches := func(it *plan.Item) bool {
			return it.CanRun() && obstacles[it] == nil && !it.Removal && !createsPolicy(it) && source.isNewTo(s.Plan, it)
		}
		for _, it := range lists.Where(s.Plan.Items, switches) {
			if len(it.Access) == 0 && c.consumerOf(it).Source == "" {
				return it
			}
			policy = cmp.Or(policy, it)
		}
	}
	return policy
}

// createsPolicy reports whether an item creates a resource that only grants permissions.
func createsPolicy(it *plan.Item) bool {
	isOther := func(c exposure.Change) bool { return c.Area != exposure.Permissions }
	return it.Action == action.Create && len(it.Access) > 0 && !slices.ContainsFunc(it.Access, isOther)
}

// A messageSource has the ways in which a planned value can refer to a consumer's source.
type messageSource struct {
	label     string
	addresses []record.Address // for the values that are not known yet
	ids       state.Identifiers
}

// identify finds the source that a value of plan p names. A consumer and a producer rarely use the same attribute: one
// has a queue's ARN and the other its URL, or one has a predicted name while the other awaits the ARN.
func (c consumerCheck) identify(p *plan.Plan, named value.Value) messageSource {
	text, _ := named.Str()
	name := nameInARN(text)
	source := messageSource{label: "its earlier source", addresses: awaitedBy(p, named), ids: state.Identifiers{text, name}}
	for _, s := range c.stacks {
		for _, it := range lists.Where(s.Plan.Items, func(it *plan.Item) bool { return !it.Removal }) {
			address := record.Address{Stack: s.Plan.Stack.Name, ID: it.ID}
			ownName := cmp.Or(it.Name, state.OwnName(it.Physical))
			hasName := name != "" && ownName == name && mayBeOfType(text, it.Type)
			if hasName || slices.Contains(source.addresses, address) {
				source.label = c.nameOf(it)
				source.addresses = append(source.addresses, address)
				source.ids = append(source.ids, ownName)
			}
		}
	}
	return source
}

// nameInARN returns NAME from an ARN that ends in NAME, kind/NAME or kind/NAME/more. Other text is a name already.
func nameInARN(text string) string {
	parsed, err := arn.Parse(text)
	if err != nil {
		return text
	}
	path := strings.Split(parsed.Resource, "/")
	return path[min(1, len(path)-1)]
}

// mayBeOfType reports whether text is a plain name, or an ARN of the type's service.
func mayBeOfType(text, typ string) bool {
	parsed, err := arn.Parse(text)
	return err != nil || strings.Contains(strings.ToLower(typ), "::"+parsed.Service+"::")
}

// awaitedBy returns the resources that the unknown parts of a value in plan p depend on.
func awaitedBy(p *plan.Plan, v value.Value) []record.Address {
	return lists.Map(plan.Awaited(v), func(awaited string) record.Address {
		address := plan.AwaitedAddress(awaited)
		address.Stack = cmp.Or(address.Stack, p.Stack.Name)
		return address
	})
}

// isNewTo reports whether an item of plan p writes a value that refers to the source, over a value that does not.
func (s messageSource) isNewTo(p *plan.Plan, it *plan.Item) bool {
	isSource := func(address record.Address) bool { return slices.Contains(s.addresses, address) }
	if isSource(record.Address{Stack: p.Stack.Name, ID: it.ID}) {
		return false
	}
	refers := func(v value.Value) bool { return s.ids.In(v) || slices.ContainsFunc(awaitedBy(p, v), isSource) }
	if it.Action == action.Create {
		return refers(value.OfMap(it.Desired))
	}
	return slices.ContainsFunc(it.Fields, func(f diff.Field) bool {
		return f.Changes() && refers(f.Desired) && !refers(f.Recorded)
	})
}
