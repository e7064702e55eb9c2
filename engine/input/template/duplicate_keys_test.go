package template

import (
	"slices"
	"testing"

	"reclaim/engine/words"
)

func TestTwoDifferentResourcesCannotShareAnID(t *testing.T) {
	const first = "Resources:\n  A: {Type: Test::Any}\n"
	for _, second := range []string{"{Type: AWS::Logs::LogGroup}", "{Type: Test::Any, Properties: {Text: a}}"} {
		if ps := problems(t, first+"  A: "+second); len(ps) != 1 || ps[0].Line != 3 || !says(ps, words.ResourceTwice.With(`"A"`, 2)) {
			t.Errorf("%s: %v", second, ps)
		}
	}
	if g := bind(t, first+"  A: {Type: Test::Any}"); len(g.Notices) != 1 || g.Notices[0].Code != words.KeyTwice {
		t.Errorf("an exact copy: %v", g.Notices)
	}
}

func TestARepeatedKeyIsShownBesideProblems(t *testing.T) {
	ps := problems(t, "Resources: {A: {Type: Test::Any}}\nResources: {B: {Type: Test::Any, DependsOn: A}}\n")
	if len(ps) != 2 || ps[0].Code != words.KeyTwice || ps[0].File != "t.yaml" || ps[1].Code != words.UnknownDependency {
		t.Errorf("got %v", ps)
	}
	ps = problems(t, "Resources: {A: {Type: Test::Any, Type: AWS::New::Thing}}\n")
	if !slices.Equal(ps.OfTypes(), []string{"AWS::New::Thing"}) {
		t.Errorf("a plan would not ask AWS for the type: %v", ps)
	}
}
