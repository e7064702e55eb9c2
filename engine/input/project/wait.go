package project

import (
	"cmp"
	"fmt"
	"slices"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// Waits are the entries under wait:, by type. They say whether a deploy waits until a resource of that type is ready.
type Waits map[string]waitSetting

type waitSetting struct {
	wait bool
	at   template.Problem
}

// Skips reports whether a deploy leaves out the wait for a type. byDefault applies to a type without an entry.
func (w Waits) Skips(typ string, byDefault bool) bool {
	if setting, ok := w[typ]; ok {
		return !setting.wait
	}
	return byDefault
}

// Check refuses an entry that can have no effect. isType and types are only asked if there are entries.
func (w Waits) Check(isType func(string) bool, types func() []string) error {
	var problems template.Problems
	for typ, setting := range w {
		p := setting.at
		switch {
		case resource.IsCustom(typ):
			p.Text = fmt.Sprintf("%s is always waited for, because its values are known only from its response", typ)
			p.Hint = "Remove the entry"
		case !isType(typ):
			p.Text = fmt.Sprintf("there is no type %q", typ)
			p.Hint = "Write a type, such as AWS::CloudFront::Distribution"
			if near := template.Nearest(typ, types()); near != "" {
				p.Hint = words.HintDidYouMean.With(near).String()
			}
		default:
			continue
		}
		problems = append(problems, p)
	}
	if len(problems) == 0 {
		return nil
	}
	slices.SortFunc(problems, func(a, b template.Problem) int { return cmp.Or(a.Line-b.Line, a.Col-b.Col) })
	return problems
}

func (r *reader) waits(n *yaml.Node, where string) Waits {
	waits := Waits{}
	r.members(n, where, nil, func(typ string, key, v *yaml.Node) {
		waits[typ] = waitSetting{wait: r.boolean(v, where+"."+typ), at: r.place(key, where)}
	})
	return waits
}
