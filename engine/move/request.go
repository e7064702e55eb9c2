package move

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// Request holds the moves asked for with --move or in reclaim.yaml, and those that the planner adds.
type Request struct {
	Pairs    []Pair
	Detected bool // --move detected; see chooser.acceptDetected
	None     bool // --move none: suggest no moves
	// Back reverses the moves made since an earlier deploy. A pair with the same source or target takes precedence.
	Back []record.Move
	// Confirmed lists the moves from Choice.Tentative to apply, because AWS would refuse to publish their new revision.
	Confirmed []record.Move
	// Implied lists the moves that the planner adds to keep a revision whose logical ID changes although its resource
	// does not, such as the version of an unchanged function. A pair with the same source or target takes precedence.
	Implied []record.Move
}

// Pair is one requested move, written as OLD=NEW.
type Pair struct {
	Old, New Name
	// FromProject is set for an entry under moved: in reclaim.yaml. Such an entry applies to every environment and every
	// later deploy, so it is not an error if it matches nothing.
	FromProject bool
}

// Name is a logical ID or a construct path, with its stack if the user specified one.
type Name struct {
	Stack, Resource string
	IsStem          bool // Resource is a construct path without the hashes in it; see InStageOf
}

func (n Name) String() string { return strings.TrimPrefix(n.Stack+":"+n.Resource, ":") }

func (p Pair) String() string { return p.Old.String() + "=" + p.New.String() }

// everything is the wildcard for all resources of a stack. It must appear on both sides of a pair.
const everything = "*"

// WholeStack returns the pair that moves all resources of a stack to another one, under the same logical IDs.
func WholeStack(from, to string) Pair {
	return Pair{Old: Name{Stack: from, Resource: everything}, New: Name{Stack: to, Resource: everything}}
}

func (p Pair) isWholeStack() bool { return p.Old.Resource == everything }

// ParsePair reads [STACK:]OLD=[STACK:]NEW. If only one side names a stack, the move is within that stack.
func ParsePair(text string) (Pair, error) {
	before, after, _ := strings.Cut(text, "=")
	p := Pair{Old: parseName(before), New: parseName(after)}
	if p.Old.Resource == "" || p.New.Resource == "" || strings.Contains(after, "=") {
		return Pair{}, words.MoveSyntax.With(strconv.Quote(text))
	}
	p.Old.Stack = cmp.Or(p.Old.Stack, p.New.Stack)
	p.New.Stack = cmp.Or(p.New.Stack, p.Old.Stack)
	hasStar := p.Old.Resource == everything || p.New.Resource == everything
	if hasStar && (p.Old.Resource != p.New.Resource || p.Old.Stack == p.New.Stack) {
		return Pair{}, words.MoveStarSyntax.With(strconv.Quote(text))
	}
	return p, nil
}

func parseName(text string) Name {
	text = strings.TrimSpace(text)
	if stack, resource, named := strings.Cut(text, ":"); named {
		return Name{Stack: stack, Resource: resource}
	}
	return Name{Resource: text}
}

// ParseRequest reads the values of --move, and the entries under moved: in reclaim.yaml.
func ParseRequest(flags, standing []string) (Request, error) {
	r := Request{Detected: slices.Contains(flags, plan.MoveDetected), None: slices.Contains(flags, plan.MoveNone)}
	if r.Detected && r.None {
		return r, words.MoveTwice.With(plan.MoveDetected, plan.MoveNone)
	}
	for i, text := range slices.Concat(flags, standing) {
		if text == plan.MoveDetected || text == plan.MoveNone {
			continue
		}
		p, err := ParsePair(text)
		if err != nil {
			return r, err
		}
		p.FromProject = i >= len(flags)
		r.Pairs = append(r.Pairs, p)
	}
	return r, nil
}
