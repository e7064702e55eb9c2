package record

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
)

// filled returns a Record with no zero field at any depth.
func filled(t testing.TB) Record {
	var r Record
	fill(t, reflect.ValueOf(&r).Elem(), "Record")
	return r
}

func fill(t testing.TB, v reflect.Value, at string) {
	switch v.Interface().(type) {
	case time.Time:
		v.Set(reflect.ValueOf(time.Date(2031, 2, 3, 4, 5, 6, 789, time.UTC)))
		return
	case value.Value:
		v.Set(reflect.ValueOf(value.Of(map[string]any{"a": []any{1.5, "x", true, nil}, "b": value.HashOf("h"), "c": value.Wait("A.Arn")})))
		return
	}
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(t, v.Elem(), at)
	case reflect.Struct:
		for i := range v.NumField() {
			fill(t, v.Field(i), at+"."+v.Type().Field(i).Name)
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		fill(t, v.Index(0), at)
		fill(t, v.Index(1), at)
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for _, k := range []string{"One", "two \n"} {
			e := reflect.New(v.Type().Elem()).Elem()
			fill(t, e, at)
			v.SetMapIndex(reflect.ValueOf(k), e)
		}
	case reflect.String:
		v.SetString(at + " \"\\\n\u001f<é\U0001F600")
	case reflect.Int, reflect.Int64:
		v.SetInt(int64(-len(at)))
	case reflect.Uint64:
		v.SetUint(1<<64 - 1)
	case reflect.Bool:
		v.SetBool(true)
	default:
		t.Fatalf("%s is a %s, which this test cannot fill", at, v.Kind())
	}
}

// The fast read of a head agrees with the full decode for any valid text.
func TestDecodeHead(t *testing.T) {
	full, empty := encode(t, filled(t)), encode(t, Record{})
	for _, text := range []string{full, empty} {
		s := scanner{text: text}
		if s.head(new(Head)); s.bad {
			t.Errorf("the scanner stops before %q", text[s.at:])
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		text := []byte(rapid.SampledFrom([]string{full, empty}).Draw(t, "text"))
		for range rapid.IntRange(0, 2).Draw(t, "damages") {
			at := rapid.IntRange(0, len(text)-1).Draw(t, "at")
			text[at] = rapid.OneOf(rapid.Byte(), rapid.SampledFrom([]byte(`{}[]",:\ n0-1u`))).Draw(t, "byte")
		}
		want, err := decodeAny(string(text))
		if err != nil {
			return
		}
		if got, err := DecodeHead(string(text)); err != nil || got != want.Head() {
			t.Fatalf("%s\n got %+v, %v\nwant %+v", text, got, err, want.Head())
		}
	})
	for _, text := range []string{"", "null[", `{"id":1}`, full[:40]} {
		if h, err := DecodeHead(text); err == nil {
			t.Errorf("%q is read as %+v", text, h)
		}
	}
}

// A new field of Record has to be added to Decode, or every record that has it is read the slow way.
func TestEveryFieldIsReadTheFastWay(t *testing.T) {
	for why, r := range map[string]Record{"all fields": filled(t), "none": {}} {
		text := encode(t, r)
		s := scanner{text: text}
		var got Record
		if s.record(&got); !s.ended() {
			t.Errorf("%s: the scanner stops before %q", why, text[s.at:])
		}
	}
}

// same checks that Decode matches json.Unmarshal.
func same(t rapid.TB, text string) {
	t.Helper()
	got, err := Decode(text)
	want, wantErr := decodeAny(text)
	if (err == nil) != (wantErr == nil) || err != nil && err.Error() != wantErr.Error() || err == nil && !reflect.DeepEqual(got, want) {
		t.Fatalf("%s\n got %+v, %v\nwant %+v, %v", text, got, err, want, wantErr)
	}
}

func TestDecodeMatchesJSONUnmarshal(t *testing.T) {
	full := encode(t, filled(t))
	for why, text := range map[string]string{
		"all fields":                   full,
		"nothing":                      "",
		"an empty object":              "{}",
		"null":                         "null",
		"spaces":                       ` { "id" : "A" } `,
		"trailing data":                `{"id":"A"}{}`,
		"another order":                `{"type":"T","id":"A"}`,
		"a member twice":               `{"id":"A","id":"B"}`,
		"another case":                 `{"ID":"A"}`,
		"an unknown member":            `{"id":"A","new":{"a":[1]}}`,
		"a null string":                `{"id":null}`,
		"a null object":                `{"stack":null,"id":"A"}`,
		"null maps, lists and intents": `{"key":null,"output":null,"intent":null,"former":null,"dependsOn":null}`,
		"empty maps and lists":         `{"key":{},"output":{},"former":[],"dependsOn":[]}`,
		"values of every kind":         `{"params":{"a":null,"b":true,"c":false,"d":-0,"e":12,"f":"x","g":[],"h":{},"i":[{"$sensitive":"s"}]}}`,
		"numbers that are not whole":   `{"params":{"a":1.5,"b":1e3,"c":-2E-7}}`,
		"a leading zero":               `{"params":{"a":01}}`,
		"a lone minus":                 `{"gen":-}`,
		"a fraction for an integer":    `{"gen":1.0}`,
		"a number too large":           `{"rev":18446744073709551616}`,
		"a negative revision":          `{"rev":-1}`,
		"a member twice in a map":      `{"params":{"a":1,"a":{"b":2}}}`,
		"a trailing comma":             `{"params":{"a":1,}}`,
		"a leading comma":              `{,"id":"A"}`,
		"a comma in a list":            `{"dependsOn":[{"id":"A","gen":1},]}`,
		"an invalid nested value":      `{"params":{"a":{"b":x}}}`,
		"an unclosed nested value":     `{"params":{"a":{"b":[1}}`,
		"brackets that do not match":   `{"params":{"a":[1}}}`,
		"braces in strings":            `{"params":{"a":{"}]\"":"{["}},"note":"}"}`,
		"escapes that JSON has":        `{"id":"\"\\\/\b\f\n\r\t\u0041\ud83d\ude00"}`,
		"escapes that only Go has":     `{"id":"\a\x41"}`,
		"half a surrogate":             `{"id":"\ud83d"}`,
		"a control character":          "{\"id\":\"a\nb\"}",
		"bytes that are not UTF-8":     "{\"id\":\"a\xffb\"}",
		"an escape at the end":         `{"id":"\`,
		"an unclosed string":           `{"id":"A`,
		"a time in another zone":       `{"ackedAt":"2031-02-03T04:05:06+02:00"}`,
		"an invalid date":              `{"ackedAt":"2031-02-30T04:05:06Z"}`,
		"a time with a one-digit hour": `{"ackedAt":"2031-02-03T4:05:06Z"}`,
		"a null time":                  `{"ackedAt":null}`,
		"an invalid boolean":           `{"intent":{"deleteFirst":1}}`,
	} {
		t.Run(why, func(t *testing.T) { same(t, text) })
	}
}

func TestDecodeMatchesJSONUnmarshalOnDamagedText(t *testing.T) {
	full := encode(t, filled(t))
	rapid.Check(t, func(t *rapid.T) {
		text := []byte(full)
		for range rapid.IntRange(1, 3).Draw(t, "damages") {
			at := rapid.IntRange(0, len(text)-1).Draw(t, "at")
			switch rapid.IntRange(0, 3).Draw(t, "how") {
			case 0:
				text[at] = rapid.Byte().Draw(t, "byte")
			case 1:
				text[at] = rapid.SampledFrom([]byte(`{}[]",:\ n0-1u`)).Draw(t, "byte")
			case 2:
				text = text[:at+1]
			case 3:
				text = append(text[:at], text[min(len(text)-1, at+rapid.IntRange(1, 40).Draw(t, "cut")):]...)
			}
		}
		same(t, string(text))
	})
}

func TestDecodeMatchesJSONUnmarshalOnAnyValues(t *testing.T) {
	text := rapid.OneOf(rapid.String(), rapid.SampledFrom([]string{"", "\u2028", "a/b", "<&>", strings.Repeat("é", 40)}))
	rapid.Check(t, func(t *rapid.T) {
		r := Record{ID: text.Draw(t, "id"), Claim: text.Draw(t, "claim"), Params: value.Map{}}
		for i := range rapid.IntRange(0, 9).Draw(t, "params") {
			r.Params[text.Draw(t, "name")] = rapid.OneOf(
				rapid.Map(text, func(s string) value.Value { return value.Of(s) }),
				rapid.Map(rapid.Float64Range(-1e9, 1e9), func(f float64) value.Value { return value.Of(f) }),
				rapid.Map(rapid.SliceOf(text), func(l []string) value.Value { return value.Of(l) }),
				rapid.Just(value.Of(nil)), rapid.Just(value.OfMap(nil)), rapid.Just(value.Of(fmt.Sprint(i)).AsSensitive()),
			).Draw(t, "value")
		}
		same(t, encode(t, r))
	})
}

// BenchmarkRecord reads and writes one record of a small file, by hand and with encoding/json.
func BenchmarkRecord(b *testing.B) {
	path, at := "/srv/site/out/file-00007.txt", time.Date(2031, 2, 3, 4, 5, 6, 789, time.UTC)
	r := Record{Stack: StackID{Name: "site", Scope: resource.Scope{Partition: resource.LocalPartition, Account: "0123456789abcdef"}}, ID: "File00007",
		Type: "Std::FS::File", Gen: 1, Rev: 2, Seq: 22, Status: Created, Origin: ByCreate,
		Key:      resource.Key{"Machine": "0123456789abcdef", "Path": path},
		Physical: path, Claim: "Std::FS::File\x1fmachine\x1f" + path, Nonce: "0011223344556677",
		Output: value.Map{"Path": value.Of(path), "Size": value.Of(37)},
		Params: value.Map{"Path": value.Of(path), "Content": value.Of("some text\n")}, CreatedBy: "e-1", AckedAt: at, TouchedAt: at, UpdatedAt: at,
		Intent: &Intent{Nonce: "0011223344556677", Execution: "e-1", At: at,
			Attempts: []Attempt{{N: 1, Execution: "e-1", SentAt: at, Outcome: verdict.Acknowledged}}}}
	text, err := r.Append(nil)
	if err != nil {
		b.Fatal(err)
	}
	for name, one := range map[string]func() error{
		"Decode":    func() error { _, err := Decode(string(text)); return err },
		"Unmarshal": func() error { _, err := decodeAny(string(text)); return err },
		"Append":    func() error { _, err := r.Append(nil); return err },
		"Marshal":   func() error { _, err := json.Marshal(&r); return err },
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if err := one(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
