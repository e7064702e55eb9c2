package redact

import (
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
)

// addParameters registers the private parameters of a plan, and makes the others public; see plan.Origin.IsPrivate.
func (m *Mask) addParameters(p *plan.Plan) {
	t := &p.Template
	for _, name := range t.FormerPrivate.Keys() {
		m.addParameter("previous "+name, t.FormerPrivate[name])
	}
	for _, name := range t.Parameters.Keys() {
		if t.Origins[name].IsPrivate() {
			m.addParameter(name, t.Parameters[name])
		} else {
			m.public.addValue(t.Parameters[name])
		}
	}
	m.addAssignments(p)
}

// AddFormerParameters makes the deployed values of a plan's public parameters public.
func (m *Mask) AddFormerParameters(t plan.TemplateRef, former value.Map) {
	for name, v := range former {
		if !t.Origins[name].IsPrivate() {
			m.public.addValue(v)
		}
	}
}

func parameterText(v value.Value) string {
	return strings.ToValidUTF8(strings.Join(state.Scalars(v), ","), "")
}

// addParameter registers a private value. Templates often split a value at commas, so each part is registered too.
func (m *Mask) addParameter(name string, v value.Value) {
	whole := parameterText(v)
	labels := map[string]string{}
	for i, part := range strings.Split(whole, ",") {
		labels[strings.TrimSpace(part)] = name + " " + strconv.Itoa(i+1)
	}
	labels[whole] = name
	m.mu.Lock()
	defer m.mu.Unlock()
	for text, label := range labels {
		if len(text) >= shortestMasked && text != "true" && text != "false" {
			m.parameters[text] = newNeedle(text, "‹"+label+"›")
		}
	}
}

func (m *Mask) findParameters(text string) (found []match) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, n := range m.parameters {
		found = append(found, n.find(text)...)
	}
	return found
}

// nameParameters puts the name of each private parameter in place of its value.
func (m *Mask) nameParameters(text string) string { return replaced(text, m.findParameters(text)) }

// HidesParameter reports whether public text must list a parameter without its value.
func HidesParameter(t *plan.TemplateRef, name string) bool {
	return t.Origins[name].IsPrivate() || hasPassword(parameterText(t.Parameters[name]))
}

// addAssignments notes which of a plan's arguments for --parameters are private.
func (m *Mask) addAssignments(p *plan.Plan) {
	t := &p.Template
	assignments := slices.Concat(t.Given, p.TrialParameters)
	for name, v := range t.Parameters {
		assignments = append(assignments, name+"="+parameterText(v))
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, assignment := range assignments {
		name := command.NameOf(assignment)
		if t.Parameters[name].IsSet() && HidesParameter(t, name) {
			m.assignments[assignment] = true
		} else {
			delete(m.assignments, assignment)
		}
	}
}

// Advice returns suggested commands with NAME=… in place of each private value of --parameters, as for a secret.
func (m *Mask) Advice(advice command.Advice) command.Advice {
	if m == nil {
		return advice
	}
	public := advice
	public.Next = lists.Map(advice.Next, m.Command)
	public.Loses = map[string]string{}
	for line, lost := range advice.Loses {
		public.Loses[m.Command(line)] = m.Text(lost)
	}
	return public
}

// shellWord matches one argument as command.Quote writes it.
var shellWord = lazy.Regexp(`(?:\$'(?:\\.|[^'\\])*'|'[^']*'|\\.|\S)+`)

// Command is Advice for one command line.
func (m *Mask) Command(line string) string {
	if m == nil {
		return line
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	return shellWord().ReplaceAllStringFunc(line, func(word string) string {
		name := command.NameOf(strings.TrimLeft(word, "$'"))
		stack := name[:strings.LastIndex(name, ":")+1]
		for assignment := range m.assignments {
			if word == command.Quote(stack+assignment) {
				return command.Shell(command.Secret(name))
			}
		}
		return word
	})
}
