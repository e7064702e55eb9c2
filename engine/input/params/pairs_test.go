package params

import (
	"maps"
	"strings"
	"testing"
)

func TestPairsAreReadAsSAMReadsThem(t *testing.T) {
	for text, want := range map[string]map[string]string{
		``:                                    {},
		`Owner=Jane Doe`:                      {"Owner": "Jane Doe"},
		`Stage="prod"`:                        {"Stage": "prod"},
		` A=1  B="two words" C='x' D= `:       {"A": "1", "B": "two words", "C": "x", "D": ""},
		`Token=YQ== Title=Our\ shop`:          {"Token": "YQ==", "Title": "Our shop"},
		`"cost centre"="4 7" Say="a \"b\" c"`: {"cost centre": "4 7", "Say": `a "b" c`},
		`Key=team,Value=shop`:                 {"team": "shop"},
		`ParameterKey=A,ParameterValue=1,2 ParameterKey=B,ParameterValue="x y"`: {"A": "1,2", "B": "x y"},
		`prod`:          nil,
		`=1`:            nil,
		`A=1 stray B=2`: nil,
		`A="open B=2`:   nil,
	} {
		got, ok := Pairs(text)
		if ok != (want != nil) || (ok && !maps.Equal(got, want)) {
			t.Errorf("Pairs(%q) = %q, %t, want %q", text, got, ok, want)
		}
	}
}

func TestAStackCannotHaveEveryTag(t *testing.T) {
	for _, arg := range []string{"team", "aws:team=a", "Reclaim:store=a", strings.Repeat("k", 129) + "=a", "k=" + strings.Repeat("v", 257)} {
		if tags, err := ParseTags([]string{arg}); err == nil {
			t.Errorf("%.20s gives %v", arg, tags)
		}
	}
}
