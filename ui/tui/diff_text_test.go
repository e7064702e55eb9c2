package tui

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/providers/awssim"
	"reclaim/ui/tui/theme"
)

func clinic(memory int, recursion, url string) []string {
	return []string{role("Book", ""), fmt.Sprintf(`Book: {Type: AWS::Lambda::Function, Properties: {Runtime: python3.12, Handler: index.h,
    Role: !GetAtt BookRole.Arn, Code: {ZipFile: pass}, MemorySize: %d, RecursiveLoop: %s, Environment: {Variables: {URL: %q}}}}`,
		memory, recursion, url)}
}

func (u *user) wantStyled(want ...string) {
	u.Helper()
	for _, styled := range want {
		if content := u.m.View().Content; !strings.Contains(content, styled) {
			u.Errorf("the screen lacks %q:\n%s", styled, content)
		}
	}
}

func TestADiffIsColouredDownToTheChangedWords(t *testing.T) {
	inWorld(t, func(w *world) {
		const url = "https://booking.example.com/%s/appointments"
		u := w.edited(clinic(128, "Terminate", fmt.Sprintf(url, "v1")), clinic(192, "Terminate", fmt.Sprintf(url, "v2"))).size(80, 24)
		u.sees("- MemorySize 128 + MemorySize 192", "+ env URL "+fmt.Sprintf(url, "v2")).seesNo("«")
		styles := u.m.canvas.Theme
		old, new := styles.Behind(theme.Deleted), styles.Behind(theme.Created)
		u.wantStyled(old(theme.Deleted, "128"), new(theme.Created, "192"), old(theme.OldWords, "v1"), new(theme.NewWords, "v2"))

		u.size(160, 12).wantStyled(styles.Style(theme.Deleted, "128") + styles.Style(theme.Dim, " → ") + styles.Style(theme.Created, "192"))
	})
}

func TestABlockedEditIsComparedWithTheLastDeploy(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", clinic(128, "Terminate", "a")...)
		w.fault(awssim.Denied, "GetFunctionRecursionConfig", -1)
		const denied = "lambda:GetFunctionRecursionConfig is denied"
		w.write("shop.yaml", clinic(192, "Terminate", "a")...)
		w.open("shop.yaml").sees("1 field blocked", "RecursiveLoop Terminate BLOCKED "+denied).seesNo("last deployed")

		w.write("shop.yaml", clinic(192, "Allow", "a")...)
		u := w.open("shop.yaml").picture("plan-blocked-edit").sees("recursive loop Terminate → Allow (blocked), 1 field blocked memory 128 → 192")
		u.sees("- RecursiveLoop Terminate (last deployed) + RecursiveLoop Allow BLOCKED " + denied)
		u.press("enter").sees("RecursiveLoop Terminate (last deployed) → Allow BLOCKED " + denied)
		u.press("esc D").asked(false).sent()
	})
}

// S32
func TestABlockedEditOfASecretShowsNoValue(t *testing.T) {
	withKey := func(key, declaration string) string {
		return role("Pay", `Policies: [{PolicyName: pay, PolicyDocument: {Version: "2012-10-17", Statement: [{Effect: Allow, Action: "s3:GetObject",
    Resource: "*", Condition: {StringEquals: {"aws:Referer": `+key+`}}}]}}]`) + "\nParameters: {Key: {Type: String, NoEcho: true, Default: " + declaration + "}}"
	}
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", withKey("!Ref Key", "swordfish1"))
		w.fault(awssim.Denied, "ListRolePolicies", -1)
		for _, template := range []string{withKey("!Ref Key", "swordfish1"), withKey("!Ref Key", "swordfish2"), withKey("public", "unused-key")} {
			w.write("shop.yaml", template)
			u := w.open("shop.yaml").size(200, 100).press("x").on("PayRole").sees("BLOCKED").seesNo("swordfish")
			u.press("enter").sees("BLOCKED").seesNo("swordfish").press("x").seesNo("swordfish").press("v").seesNo("swordfish")
		}
	})
}

func TestARowSaysThatAReferenceToASecretChanges(t *testing.T) {
	reference := func(name string) string { return "{{resolve:secretsmanager:" + name + ":SecretString:key::}}" }
	inWorld(t, func(w *world) {
		secrets := many(2, func(n string) string {
			return "Key" + n + `: {Type: AWS::SecretsManager::Secret, Properties: {Name: sms` + n + `, SecretString: '{"key": "k"}'}}`
		})
		with := func(value string) []string { return append(clinic(128, "Terminate", value), secrets...) }
		w.deploy("shop.yaml", secrets...)
		w.deploy("shop.yaml", with(reference("sms00"))...)
		for value, want := range map[string]string{reference("sms01"): "env URL refers to another secret", "plain": "env URL no longer refers to a secret"} {
			w.write("shop.yaml", with(value)...)
			w.open("shop.yaml").sees(want)
		}
	})
}
