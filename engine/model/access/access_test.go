package access

import (
	"fmt"
	"slices"
	"testing"
)

func TestALongPolicyIsSplitWithoutLosingAnAction(t *testing.T) {
	var many []string
	for i := range 600 {
		many = append(many, fmt.Sprintf("ec2:DescribeThing%03d", i))
	}
	whole := NewPolicy([]Statement{Allow("Few", []string{"s3:GetObject"}, "bucket"), Allow("None", nil, "*"), Allow("Many", many, "*"),
		Allow("Last", []string{"sts:AssumeRole"}, "role")})
	pairs := func(policies ...Policy) (all []string) {
		for _, p := range policies {
			for _, s := range p.Statement {
				for _, action := range s.Action {
					all = append(all, action+" on "+s.Resource[0])
				}
			}
		}
		return all
	}
	parts := whole.Split()
	if len(parts) != 3 || len(whole.Statement) != 3 || !slices.Equal(pairs(parts...), pairs(whole)) {
		t.Errorf("%d parts of %d statements allow %q", len(parts), len(whole.Statement), pairs(parts...))
	}
	for i, p := range parts {
		if p.Size() > MaxSize {
			t.Errorf("part %d has %d characters", i+1, p.Size())
		}
	}
}

func TestAStatementWithManyResourcesIsSplitByThem(t *testing.T) {
	var many []string
	for i := range 300 {
		many = append(many, fmt.Sprintf("arn:*:lambda:*:*:function:orders-%03d", i))
	}
	whole := NewPolicy([]Statement{Allow("Many", []string{"lambda:GetFunction"}, many...), Allow("Last", []string{"sts:AssumeRole"}, "role")})
	var got []string
	for i, p := range whole.Split() {
		if p.Size() > MaxSize {
			t.Errorf("part %d has %d characters", i+1, p.Size())
		}
		for _, s := range p.Statement {
			got = append(got, s.Resource...)
		}
	}
	if !slices.Equal(got, append(many, "role")) {
		t.Errorf("the parts allow %q", got)
	}
}
