package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/command"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/ui/app"
	"reclaim/ui/text/describe"
)

// parseDecision parses ID=CHOICE[:PHYSICAL].
func parseDecision(s string) (id string, choice record.Choice, physical string, err error) {
	id, rest, _ := strings.Cut(s, "=")
	if id == "" || rest == "" {
		return "", "", "", fmt.Errorf("--decide %q: expected ID=CHOICE or ID=CHOICE:PHYSICAL", s)
	}
	choice, physical = parseChoice(rest)
	return id, choice, physical, nil
}

func parseChoice(s string) (choice record.Choice, physical string) {
	name, physical, _ := strings.Cut(s, ":")
	return cmp.Or(choiceAliases[name], record.Choice(name)), physical
}

// formatChoice is the reverse of parseChoice.
func formatChoice(choice record.Choice, physical string) string {
	return strings.TrimSuffix(describe.Typed(choice)+":"+physical, ":")
}

// offeredChoices lists what --decide takes for a finding.
func offeredChoices(f *recovery.Finding) string {
	var out []string
	for _, o := range f.Offered {
		switch o.Choice {
		case record.LookAgain, record.Later:
		case record.EnterID:
			out = append(out, formatChoice(o.Choice, "ID"))
		default:
			out = append(out, command.Quote(formatChoice(o.Choice, o.Physical)))
		}
	}
	return strings.Join(out, ", ")
}

func (s *session) decisionsFromFlags(ctx context.Context, flags []string, e *evidence) (decisions []record.Decision, _ error) {
	for _, flag := range flags {
		id, choice, physical, err := parseDecision(flag)
		if err != nil {
			return nil, err
		}
		i := slices.IndexFunc(e.findings, func(f recovery.Finding) bool { return f.ID == id })
		if i < 0 {
			return nil, fmt.Errorf("--decide %s: that resource is not uncertain", id)
		}
		f := e.findings[i]
		switch choice {
		case record.Later, record.LookAgain:
			continue
		case record.EnterID:
			if err := s.identify(ctx, &f, physical); err != nil {
				return nil, err
			}
			choice = choiceAfterIdentify(&f)
		}
		option, err := findOption(&f, choice, physical)
		if err != nil {
			return nil, err
		}
		if physical == "" && option.Typed != "" {
			return nil, fmt.Errorf("--decide %s must name the resource: %s:%s", flag, flag, option.Physical)
		}
		decisions = append(decisions, s.app.Decision(&f, option))
	}
	return decisions, nil
}

// identify updates a finding with the resource that the user named.
func (s *session) identify(ctx context.Context, f *recovery.Finding, physical string) error {
	if physical == "" {
		return fmt.Errorf("%s: name the resource: %s:PHYSICAL", f.ID, record.EnterID)
	}
	updated, err := s.app.Identify(ctx, f, physical)
	if err == nil {
		*f = updated
	}
	return err
}

func choiceAfterIdentify(f *recovery.Finding) record.Choice {
	for _, o := range f.Offered {
		if o.Choice == record.Reclaim || o.Choice == record.Adopt {
			return cmp.Or(f.Default, o.Choice)
		}
	}
	return cmp.Or(f.Default, record.EnterID)
}

// findOption fails unless exactly one offered option matches.
func findOption(f *recovery.Finding, choice record.Choice, physical string) (recovery.Option, error) {
	option, offered := f.Option(choice, physical)
	another := func(o recovery.Option) bool { return o.Choice == choice && o.Physical != option.Physical }
	switch {
	case !offered:
		return option, app.Blocked("%s: %s is not offered. Choose from: %s",
			f.ID, formatChoice(choice, physical), cmp.Or(offeredChoices(f), "later"))
	case physical == "" && slices.ContainsFunc(f.Offered, another):
		return option, app.Blocked("%s: several resources fit. Name one: %s", f.ID, offeredChoices(f))
	}
	return option, nil
}
