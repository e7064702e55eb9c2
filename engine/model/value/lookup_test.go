package value

import "testing"

func TestValuesAreReadAndReplacedByPath(t *testing.T) {
	const document = `{"A":{"b.c":1},"L":[{"Key":"x","N":1},{"Key":"y","N":2}]}`
	parse := func(text string) Value {
		if text == "" {
			return Value{}
		}
		v, err := ParseJSON([]byte(text))
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	for _, c := range []struct {
		path             Path
		has, set, result string
	}{
		{`A["b.c"]`, `1`, ``, `{"A":{},"L":[{"Key":"x","N":1},{"Key":"y","N":2}]}`},
		{`L[Key=y].N`, `2`, `3`, `{"A":{"b.c":1},"L":[{"Key":"x","N":1},{"Key":"y","N":3}]}`},
		{`L[0]`, `{"Key":"x","N":1}`, ``, `{"A":{"b.c":1},"L":[{"Key":"y","N":2}]}`},
		{`B.C`, ``, `1`, `{"A":{"b.c":1},"B":{"C":1},"L":[{"Key":"x","N":1},{"Key":"y","N":2}]}`},
		{`B.C`, ``, ``, document},
		{`L[2].N`, ``, `1`, document},
	} {
		v := parse(document)
		if got := v.At(c.path); !Equal(got, parse(c.has)) {
			t.Errorf("%s is %s, want %s", c.path, got, c.has)
		}
		if got := v.WithAt(c.path, parse(c.set)); !Equal(got, parse(c.result)) || !Equal(v, parse(document)) {
			t.Errorf("with %q at %s, the copy is %s and the original %s", c.set, c.path, got, v)
		}
	}
	if got := OfMap(Map{"A": Wait("Queue.Arn")}).At("A.B"); got.Kind() != Unknown {
		t.Errorf("a part of an unknown value is %s", got)
	}
}
