package cfn

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
)

// stepGuards has the guard that stands for the denial of each action of a stack policy.
var stepGuards = map[string]record.GuardKey{
	"Update:Modify": record.NeverUpdate, "Update:Replace": record.NeverReplace, "Update:Delete": record.NeverDelete,
}

// Guards translates the termination protection, the rollback triggers and the policies of a stack and its nested ones, parents first.
// A policy that cannot be read gives none: see Stack.PolicyErr.
func Guards(stacks []*Stack) record.Guards {
	if len(stacks) == 0 {
		return nil
	}
	top := stacks[0]
	given := record.GivenGuards{}.WithProtection(top.Protected).With(record.GuardAlarms, top.Triggers...)
	if len(top.Triggers) > 0 {
		given = given.WithAlarmTime(top.MonitoringTime)
	}
	var guards record.Guards
	inherited := map[string][]record.GuardKey{} // by the path of a nested stack
	for _, s := range stacks {
		for id, r := range s.Resources {
			denied := slices.Concat(inherited[s.Path], s.Policy.denies(id, r.Type))
			if r.Type != NestedType {
				for _, key := range denied {
					guards = append(guards, record.Guard{Key: key, Value: s.Path + id})
				}
				continue
			}
			if slices.Contains(denied, record.NeverUpdate) { // Any change inside is an update of the nested stack.
				denied = slices.Collect(maps.Values(stepGuards))
			}
			inherited[s.Path+id+"/"] = denied
		}
	}
	return given.Guards.And(guards...)
}

// Policy is a stack policy. Nil stands for none, which allows everything.
type Policy struct{ Statement oneOrMore[statement] }

type statement struct {
	Effect                string
	Action, NotAction     oneOrMore[string]
	Resource, NotResource oneOrMore[string]
	Condition             map[string]map[string]oneOrMore[string]
}

// oneOrMore is a list that may be written as its only item.
type oneOrMore[T any] []T

func (l *oneOrMore[T]) UnmarshalJSON(b []byte) error {
	if b[0] != '[' {
		b = slices.Concat([]byte("["), b, []byte("]"))
	}
	return json.Unmarshal(b, (*[]T)(l))
}

// ParsePolicy returns nil for an empty body.
func ParsePolicy(body string) (*Policy, error) {
	if strings.TrimSpace(body) == "" {
		return nil, nil
	}
	var p Policy
	if err := json.Unmarshal([]byte(body), &p); err != nil {
		return nil, fmt.Errorf("it is not a valid policy: %w", err)
	}
	return &p, nil
}

// denies returns the guards for the actions that the policy denies on a resource. A Deny wins, and what no Allow covers is denied too.
func (p *Policy) denies(id, typ string) (keys []record.GuardKey) {
	if p == nil {
		return nil
	}
	for action, key := range stepGuards {
		var allowed, denied bool
		for _, s := range p.Statement {
			covers := fits(s.Action, s.NotAction, action) && fits(s.Resource, s.NotResource, "LogicalResourceId/"+id)
			holds, understood := s.appliesTo(typ)
			if strings.EqualFold(s.Effect, "Allow") {
				allowed = allowed || (covers && holds && understood)
			} else {
				denied = denied || (covers && holds)
			}
		}
		if denied || !allowed {
			keys = append(keys, key)
		}
	}
	return keys
}

// appliesTo evaluates the conditions that it understands. The others count for a Deny and against an Allow, which is the stricter side.
func (s *statement) appliesTo(typ string) (holds, understood bool) {
	holds, understood = true, true
	for operator, tests := range s.Condition {
		for key, types := range tests {
			switch key + " " + operator {
			case "ResourceType StringEquals":
				holds = holds && slices.Contains(types, typ)
			case "ResourceType StringLike":
				holds = holds && fits(types, nil, typ)
			default:
				understood = false
			}
		}
	}
	return holds, understood
}

// fits reports whether a text fits one of the patterns or, if there are exceptions, none of those. A statement with neither covers all.
func fits(patterns, exceptions []string, text string) bool {
	matches := func(pattern string) bool { return names.Glob(pattern)(text) }
	if len(patterns) > 0 {
		return slices.ContainsFunc(patterns, matches)
	}
	return !slices.ContainsFunc(exceptions, matches)
}
