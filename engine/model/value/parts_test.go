package value

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
)

func textWithGap(before string) Value {
	return OfParts(Part{Text: before}, Part{Waits: []string{"B.Arn"}}, Part{Text: "/private"}, Part{Text: "/*"})
}

func TestKnownPartsSurviveJSON(t *testing.T) {
	text, _ := json.Marshal(textWithGap("x"))
	var read Value
	if err := json.Unmarshal(text, &read); err != nil {
		t.Fatal(err)
	}
	want := []Part{{Text: "x"}, {Waits: []string{"B.Arn"}}, {Text: "/private/*"}}
	if read.Kind() != Unknown || !reflect.DeepEqual(read.Parts(), want) {
		t.Errorf("%s came back as %v", text, read.Parts())
	}
}

func TestAnObjectThatLooksLikePartsStaysAnObject(t *testing.T) {
	object := Of(map[string]any{markUnknown: []any{"a"}, markParts: []any{"b"}})
	text, _ := json.Marshal(object)
	var read Value
	if err := json.Unmarshal(text, &read); err != nil || !Equal(read, object) {
		t.Errorf("%s came back as %v, %v", text, read, err)
	}
}

func TestKnownPartsAreOnlyForDisplay(t *testing.T) {
	v, bare := textWithGap("x"), Wait("B.Arn")
	_, known := v.Str()
	if known || v.Reveal() != "" || Digest(v) != Digest(bare) || v.String() != bare.String() || !reflect.DeepEqual(v.Waits(), bare.Waits()) {
		t.Errorf("%v can be told from %v", v.Parts(), bare)
	}
}

func TestASensitiveUnknownHasNoKnownParts(t *testing.T) {
	v := ListOf(textWithGap("hunter2")).AsSensitive().Items()[0]
	text, _ := json.Marshal(v)
	if strings.Contains(string(text), "hunter2") || len(v.Parts()) != 1 || !v.Parts()[0].IsGap() {
		t.Errorf("%s has the parts %v", text, v.Parts())
	}
}
