package template

import (
	"encoding/binary"
	"strings"
	"testing"
	"unicode/utf16"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
)

// nest wraps a value several times in a function, whose format has one %s.
func nest(function, inner string, times int) string {
	for range times {
		inner = format(function, inner)
	}
	return inner
}

const eightTimes = `{"Fn::Sub": ["${a}${a}${a}${a}${a}${a}${a}${a}", {a: %s}]}`

func TestNoFunctionBuildsATextWithoutEnd(t *testing.T) {
	testtool.Long(t)
	for name, text := range map[string]string{
		"Sub":          nest(eightTimes, "x", 20),
		"Join":         nest(`{"Fn::Join": [xxxxxxxx, {"Fn::Split": [x, %s]}]}`, "x", 20),
		"Base64":       nest(`{"Fn::Base64": %s}`, "x", 100),
		"ToJsonString": nest(`{"Fn::ToJsonString": [%s]}`, "x", 50),
	} {
		found := problems(t, "Transform: AWS::LanguageExtensions"+head+text+"\n")
		if len(found) != 1 || found[0].Code != words.TextTooLong {
			t.Errorf("%s: %v", name, found)
		}
	}
}

func TestAVariableOfSubIsComputedOnce(t *testing.T) {
	g := bind(t, head+nest(eightTimes, `""`, 30)+"\n") // it would never end otherwise
	if got := resolve(t, g, "R", nil).Text("Text"); got != "" {
		t.Errorf("got %q", got)
	}
}

func TestJSONAndYAMLAreReadInUTF16(t *testing.T) {
	const src = `{"Resources": {"R": {"Type": "Test::Any", "Properties": {"Text": "Grüße 🙂"}}}}`
	for _, order := range []binary.AppendByteOrder{binary.LittleEndian, binary.BigEndian} {
		var file []byte
		for _, unit := range utf16.Encode([]rune("\ufeff" + src)) {
			file = order.AppendUint16(file, unit)
		}
		if got := string(AsUTF8(file)); got != src {
			t.Errorf("%s: got %q", order, got)
		}
		for _, name := range []string{"t.json", "t.yaml"} {
			if _, err := Parse(name, file); err != nil {
				t.Errorf("%s, %s: %v", name, order, err)
			}
		}
		halfPair := order.AppendUint16(file, 0xd83d)
		if _, err := Parse("t.json", halfPair); !says(err, words.NotUTF8.With()) {
			t.Errorf("%s, damaged: %v", order, err)
		}
	}
}

func TestANoBreakSpaceInJSONIsNamed(t *testing.T) {
	_, err := Parse("t.json", []byte("{\n\u00a0\"Resources\": {}}"))
	if err == nil || !strings.Contains(err.Error(), `t.json:2:1`) || !strings.Contains(err.Error(), `"\u00a0"`) {
		t.Errorf("got %v", err)
	}
}
