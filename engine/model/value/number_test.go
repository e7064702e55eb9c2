package value

import (
	"testing"
)

func TestNumbersCompareByValue(t *testing.T) {
	for why, c := range map[string]struct {
		a, b string
		want bool
	}{
		"trailing zeros":                          {"1.0", "1", true},
		"an exponent":                             {"1e3", "1000", true},
		"a negative exponent":                     {"25E-1", "2.50", true},
		"zero has no sign":                        {"-0", "0.0", true},
		"signs count":                             {"-1", "1", false},
		"integers beyond float precision differ":  {"9007199254740993", "9007199254740992", false},
		"integers beyond 64 bits compare exactly": {"18446744073709551617", "18446744073709551616", false},
		"a large integer in two spellings":        {"18446744073709551617", "18446744073709551617.00", true},
		"other text is compared as text":          {"x", "x", true},
		"empty text is not zero":                  {"", "0", false},
		"hexadecimal is not a JSON number":        {"0x10", "16", false},
		"huge exponents are cheap":                {"1e999999999999", "1e999999999998", false},
	} {
		t.Run(why, func(t *testing.T) {
			if EqualNumber(c.a, c.b) != c.want || EqualNumber(c.b, c.a) != c.want {
				t.Errorf("%q and %q: want equal %v, in both orders", c.a, c.b, c.want)
			}
		})
	}
}

func TestIntegers(t *testing.T) {
	for why, c := range map[string]struct {
		v    Value
		want int64
		ok   bool
	}{
		"a number":                  {Num("14"), 14, true},
		"a number written as text":  {Of("14"), 14, true},
		"a sensitive one":           {Num("14").AsSensitive(), 14, true},
		"a number with an exponent": {Num("1e2"), 100, true},
		"a fraction of zeros":       {Num("3600.0"), 3600, true},
		"zero in another spelling":  {Num("0.0"), 0, true},
		"the largest":               {Num("9223372036854775807"), 9223372036854775807, true},
		"overflow by one":           {Num("9223372036854775808"), 0, false},
		"overflow by far":           {Num("1e300"), 0, false},
		"a fraction":                {Num("1.5"), 0, false},
		"infinity":                  {Of("Inf"), 0, false},
		"a boolean":                 {Of(true), 0, false},
		"a hash":                    {HashOf("14"), 0, false},
	} {
		t.Run(why, func(t *testing.T) {
			if n, ok := c.v.Int(); n != c.want || ok != c.ok {
				t.Errorf("%d, %v; want %d, %v", n, ok, c.want, c.ok)
			}
		})
	}
}
