package describe

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"reclaim/engine/diff"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// ForPublic returns the review with a parameter's name in place of each private value; see plan.Origin.IsPrivate.
// The values are replaced in copies of the plans, because a finished row may show only a part of a value.
func (r *Review) ForPublic() *Review {
	public := *r
	public.isPublic = true
	m := newParameterMask(r.Plans)
	if m == nil {
		return &public
	}
	public.Errors = m.texts(r.Errors)
	public.Refusals = m.texts(r.Refusals)
	public.Plans = slices.Clone(r.Plans)
	for i, e := range r.Plans {
		public.Plans[i].Plan = m.plan(*e.Plan)
	}
	return NewReview(public.PlanSet)
}

// AdviceForPublic returns suggested commands with NAME=… in place of each private value of --parameters, as for a secret.
func (r *Review) AdviceForPublic(advice command.Advice) command.Advice {
	var pairs []string
	for _, e := range r.Plans {
		t := &e.Plan.Template
		for _, assignment := range slices.Concat(t.Given, e.Plan.TrialParameters) {
			name := command.NameOf(assignment)
			if !t.Parameters[name].IsSet() || !t.Origins[name].IsPrivate() {
				continue
			}
			for _, stack := range []string{plan.Qualified(e.Path, ""), ""} {
				pairs = append(pairs, command.Quote(stack+assignment), command.Shell(stack+command.Secret(name)))
			}
		}
	}
	hide := strings.NewReplacer(pairs...).Replace
	public := advice
	public.Next = lists.Map(advice.Next, hide)
	public.Loses = map[string]string{}
	for line, lost := range advice.Loses {
		public.Loses[hide(line)] = lost
	}
	return public
}

// A plan does not say which properties were built from a parameter, so the mask searches for the values. These lengths
// keep a value such as "1" or "prod" from garbling unrelated text.
const (
	shortestMasked       = 4
	shortestMaskedInWord = 8
)

// parameterMask replaces private values with the names of their parameters.
type parameterMask struct {
	labels  map[string]string // by value
	pattern *regexp.Regexp
}

// newParameterMask returns nil if there is nothing to replace. One mask serves all stacks, since they pass values on.
func newParameterMask(plans plan.Bundle) *parameterMask {
	m := &parameterMask{labels: map[string]string{}}
	for _, e := range plans {
		t := &e.Plan.Template
		for _, name := range t.FormerPrivate.Keys() {
			m.add(t.FormerPrivate[name], "previous "+name)
		}
		for _, name := range t.Parameters.Keys() {
			if t.Origins[name].IsPrivate() {
				m.add(t.Parameters[name], name)
			}
		}
	}
	if len(m.labels) == 0 {
		return nil
	}
	longestFirst := func(a, b string) int { return cmp.Or(len(b)-len(a), cmp.Compare(a, b)) }
	texts := slices.SortedFunc(maps.Keys(m.labels), longestFirst)
	m.pattern = regexp.MustCompile(strings.Join(lists.Map(texts, patternOfValue), "|"))
	return m
}

// add registers a value, and its form in JSON. Templates often split a value at commas, so each part is registered too.
func (m *parameterMask) add(v value.Value, name string) {
	whole := strings.ToValidUTF8(strings.Join(state.Scalars(v), ","), "")
	labels := map[string]string{}
	for i, part := range strings.Split(whole, ",") {
		labels[strings.TrimSpace(part)] = name + " " + strconv.Itoa(i+1)
	}
	labels[whole] = name
	for text, label := range labels {
		if len(text) < shortestMasked || text == "true" || text == "false" {
			continue
		}
		asJSON := invariant.Must(json.Marshal(text))
		for _, quoted := range []string{`"` + text + `"`, strconv.Quote(text), string(asJSON)} {
			m.labels[quoted[1:len(quoted)-1]] = "‹" + label + "›"
		}
	}
}

func patternOfValue(text string) string {
	isWord := !strings.ContainsFunc(text, func(c rune) bool { return c > unicode.MaxASCII || !unicode.In(c, unicode.Letter, unicode.Digit) })
	if isWord && len(text) < shortestMaskedInWord {
		return `\b` + text + `\b`
	}
	return regexp.QuoteMeta(text)
}

func (m *parameterMask) text(text string) string {
	return m.pattern.ReplaceAllStringFunc(text, func(found string) string { return m.labels[found] })
}

func (m *parameterMask) texts(texts []string) []string { return lists.Map(texts, m.text) }

// encodedText is text for a string that may be Base64, as user data is.
func (m *parameterMask) encodedText(text string) string {
	decoded, err := base64.StdEncoding.DecodeString(text)
	if err == nil && utf8.Valid(decoded) && m.pattern.Match(decoded) {
		return base64.StdEncoding.EncodeToString([]byte(m.text(string(decoded))))
	}
	return m.text(text)
}

func (m *parameterMask) value(v value.Value) value.Value {
	return v.Rewrite(func(leaf value.Value) value.Value {
		parts := slices.Clone(leaf.Parts())
		isMasked := false
		for i, part := range parts {
			parts[i].Text = m.encodedText(part.Text)
			isMasked = isMasked || parts[i].Text != part.Text
		}
		if !isMasked {
			return leaf
		}
		return value.OfParts(parts...)
	})
}

// path masks the keys of list items, as in Tags[Key=…].
func (m *parameterMask) path(path value.Path) value.Path {
	list, item, found := strings.Cut(string(path), "[")
	if !found {
		return path
	}
	return value.Path(list + "[" + m.text(item))
}

func (m *parameterMask) messages(messages words.Messages) words.Messages {
	return lists.Map(messages, func(message words.Message) words.Message {
		message.Args = m.texts(message.Args)
		return message
	})
}

// inPlace masks some strings of a copy.
func (m *parameterMask) inPlace(texts ...*string) {
	for _, text := range texts {
		*text = m.text(*text)
	}
}

func (m *parameterMask) plan(p plan.Plan) *plan.Plan {
	p.Items = lists.Map(p.Items, m.item)
	p.Notes = m.texts(p.Notes)
	if p.Forecast != nil {
		p.Forecast = new(*p.Forecast)
		p.Forecast.Obstacles = lists.Map(p.Forecast.Obstacles, m.item)
	}
	return &p
}

func (m *parameterMask) item(it plan.Item) plan.Item {
	m.inPlace(&it.Detail, &it.Physical, &it.Name, &it.Old, &it.OldFate, &it.Loss, &it.Incomplete)
	it.Why = m.messages(it.Why)
	it.Lost = m.messages(it.Lost)
	it.Then = m.messages(it.Then)
	it.Calls = m.texts(it.Calls)
	it.Cause = lists.Map(it.Cause, m.path)
	it.Desired = m.value(value.OfMap(it.Desired)).Fields()
	it.Fields = lists.Map(it.Fields, m.field)
	it.Access = lists.Map(it.Access, m.access)
	it.SideEffects = lists.Map(it.SideEffects, func(e plan.SideEffect) plan.SideEffect {
		e.Text = m.text(e.Text)
		return e
	})
	it.Gaps = maps.Clone(it.Gaps)
	for reference, gap := range it.Gaps {
		gap.Was = m.text(gap.Was)
		it.Gaps[reference] = gap
	}
	if it.Outlook != nil {
		it.Outlook = m.outlook(*it.Outlook)
	}
	return it
}

func (m *parameterMask) field(f diff.Field) diff.Field {
	f.Path = m.path(f.Path)
	f.Desired = m.value(f.Desired)
	f.Observed = m.value(f.Observed)
	f.Recorded = m.value(f.Recorded)
	f.Normalized = m.value(f.Normalized)
	f.Added = lists.Map(f.Added, m.value)
	f.Reason = m.text(f.Reason)
	return f
}

func (m *parameterMask) access(c exposure.Change) exposure.Change {
	m.inPlace(&c.Subject, &c.Condition, &c.Ports, &c.Peer, &c.Old, &c.New, &c.Note)
	c.Principals = m.texts(c.Principals)
	c.Actions = m.texts(c.Actions)
	c.Resources = m.texts(c.Resources)
	c.ExistingData = m.texts(c.ExistingData)
	return c
}

func (m *parameterMask) outlook(o plan.Outlook) *plan.Outlook {
	o.Fails = m.messages(o.Fails)
	o.MayFail = m.messages(o.MayFail)
	o.Unchecked = m.messages(o.Unchecked)
	o.Opened = lists.Map(o.Opened, m.access)
	o.Drift = lists.Map(o.Drift, func(d plan.Drifted) plan.Drifted {
		return plan.Drifted{Path: m.path(d.Path), Template: m.value(d.Template), Now: m.value(d.Now), Fate: d.Fate}
	})
	return &o
}
