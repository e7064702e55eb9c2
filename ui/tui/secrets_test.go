package tui

import (
	"os"
	"testing"
	"time"
)

// S32: no view, search or copy gives a secret away.
func TestSecretsStayHidden(t *testing.T) {
	inWorld(t, func(w *world) {
		secret := func(text string) string {
			return role("Pay", "Description: !Ref Key") +
				"\nParameters: {Key: {Type: String, NoEcho: true, Default: " + text + "}}\nOutputs: {K: {Value: !Ref Key}}"
		}
		w.deploy("shop.yaml", secret("swordfish1"))
		w.write("shop.yaml", secret("swordfish2"))
		u := w.open("shop.yaml").size(200, 300).press("/").enters("swordfish").sees("Nothing matches")
		for _, keys := range []string{"g", "y", "esc enter x", "v", "esc D", "Y", "y", "esc esc", "h enter"} {
			u.press(keys).seesNo("swordfish")
		}
		u.sent("UpdateRole")
	})
}

func TestAMissingSecretIsAskedForOncePerStack(t *testing.T) {
	for _, declared := range []string{"", ", Default: none"} {
		inWorld(t, func(w *world) {
			const parameter = "\nParameters: {Key: {Type: String, NoEcho: true, MinLength: 4"
			w.write("shop.yaml", role("Pay", "Description: !Ref Key")+parameter+"}}")
			w.write("other.yaml", role("Other", "Description: !Ref Key")+parameter+"}}")
			u := w.open("shop.yaml").press("enter").enters("no").press("enter").types("swordfish").seesNo("swordfish")
			u.press("enter D Y").sent("CreateRole").press("esc").on("shop").press("P").sees("PayRole").refused("D")
			u.press("esc").on("other.yaml").press("enter").sees("type Key")
			w.write("shop.yaml", role("Pay", "Description: !Ref Key")+parameter+declared+"}}")
			w.open("").press("P enter").enters("swordfish").sees("PayRole").refused("D")
		})
	}
}

func TestATypedParameterKeepsOnlyItsInnerSpaces(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", file("Page", "!Ref Key")+"\nParameters: {Key: {Type: String, NoEcho: true}}")
		w.open("shop.yaml").press("enter").enters(" open sesame ").press("D Y").finish()
		if got, err := os.ReadFile("out/Page"); string(got) != "open sesame" {
			t.Errorf("deployed %q, %v", got, err)
		}
	})
}

func TestAPlanNamesAVariableSetByOthersWithoutItsValue(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", ""), function("Pay", 128, "pass"))
		variables := map[string]any{"Variables": map[string]any{"TOKEN": "swordfish"}}
		w.byHand("UpdateFunctionConfiguration", map[string]any{"FunctionName": "shop-pay", "Environment": variables}, nil)
		time.Sleep(time.Minute)
		u := w.open("shop.yaml").size(300, 100).on("PayFn").sees("env …").seesNo("swordfish")
		u.press("y").seesNo("swordfish").press("esc enter").sees("TOKEN").seesNo("swordfish")
	})
}
