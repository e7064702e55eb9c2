package e2e

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/providers/awssim"
)

// canary starts every planted secret. It ends with the way that it was planted, and with its release.
const canary = "CANARYsecret"

// plantedWays are the ways in which the manual lets a secret into a stack. Each must reach the cloud, or the test proves nothing.
var plantedWays = []string{"flag", "file", "variable", "project", "default", "list", "password", "literal", "nested", "macro", "whole", "member",
	"secure", "answer"}

// secretMarks are what no output may have: the planted secrets, the simulated cloud's access keys, and signed URLs.
var secretMarks = []string{canary, "secret-of-", "X-Amz-Signature"}

// The template takes each secret as it is, and through functions, to native types, Cloud Control, a handler and outputs.
const secretsTemplate = `
Parameters:
  Flag: {Type: String, NoEcho: true}
  File: {Type: String, NoEcho: true}
  Variable: {Type: String, NoEcho: true}
  Project: {Type: String, NoEcho: true}
  Default: {Type: String, NoEcho: true, Default: CANARYsecretdefaultRELEASE}
  List: {Type: CommaDelimitedList, NoEcho: true}
  Nested: {Type: String, NoEcho: true}
  Password: {Type: String}
Resources:
  Alerts: {Type: AWS::SNS::Topic}
  Pager:
    Type: AWS::SNS::Subscription
    Properties: {TopicArn: !Ref Alerts, Protocol: https, Endpoint: !Sub "https://pager.example.com/${Variable}"}
  Role:
    Type: AWS::IAM::Role
    Properties:
      Description: !Join ["-", [!Ref Project, !Select [1, !Ref List]]]
      AssumeRolePolicyDocument:
        Statement:
          - {Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}
          - Effect: Allow
            Principal: {AWS: "111122223333"}
            Action: sts:AssumeRole
            Condition: {StringEquals: {"sts:ExternalId": !Ref File}}
  Policy:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: partner
      Roles: [!Ref Role]
      PolicyDocument:
        Statement:
          - {Effect: Allow, Action: "s3:*", Resource: !Sub "arn:aws:s3:::${Default}/*"}
          - {Effect: Allow, Action: "s3:GetObject", Resource: "arn:aws:s3:::{{resolve:secretsmanager:wholeRELEASE}}/*"}
  Handler:
    Type: AWS::Lambda::Function
    Properties:
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.handle
      Description: {"Fn::Base64": !Ref Flag}
      Code: {ZipFile: !Sub "KEY = '${Flag}'"}
      Environment: {Variables: {KEY: !Ref Flag, MEMBER: "{{resolve:secretsmanager:membersRELEASE:SecretString:key}}"}}
  Seed:
    Type: Custom::Seed
    Properties: {ServiceToken: !GetAtt Handler.Arn, Word: !Ref Flag}
  Answer:
    Type: AWS::SSM::Parameter
    Properties: {Type: String, Value: !GetAtt Seed.Token}
  User:
    Type: AWS::IAM::User
    Properties: {LoginProfile: {Password: "{{resolve:ssm-secure:/secureRELEASE}}"}}
  Key: {Type: AWS::IAM::AccessKey, Properties: {UserName: !Ref User}}
  Stored:
    Type: AWS::SecretsManager::Secret
    Properties: {SecretString: !Sub "${Password} ${Key.SecretAccessKey}"}
  Literal:
    Type: AWS::SecretsManager::Secret
    Properties: {SecretString: CANARYsecretliteralRELEASE}
  Handle: {Type: AWS::CloudFormation::WaitConditionHandle}
  Flow:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      RoleArn: !GetAtt Role.Arn
      DefinitionString: !Sub '{"StartAt": "Pass", "States": {"Pass": {"Type": "Pass", "Result": "${Flag} ${Answer}", "End": true}}}'
  Query:
    Type: AWS::Logs::QueryDefinition
    Properties: {Name: errors, QueryString: !Select [0, !Split ["/", !Sub "${File}/${Flag}"]]}
  Inner:
    Type: AWS::CloudFormation::Stack
    Properties: {TemplateURL: inner.yaml, Parameters: {Text: !Ref Nested}}
Outputs:
  Parameter: {Value: !Sub "key=${Flag}"}
  Encoded: {Value: {"Fn::Base64": !Ref File}}
  Attribute: {Value: !GetAtt Answer.Value}
  Key: {Value: !GetAtt Key.SecretAccessKey}
  Signal: {Value: !Ref Handle}
  Inner: {Value: !GetAtt Inner.Outputs.Text}
`

// The nested template does not say that its parameter is a secret.
const innerSecretsTemplate = `
Parameters:
  Text: {Type: String}
Resources:
  Copy: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Ref Text}}
Outputs:
  Text: {Value: !Ref Text}
`

const macroSecretsTemplate = `{"Transform": "Copy", "Parameters": {"Macro": {"Type": "String", "NoEcho": true}},
	"Resources": {"Copy": {"Type": "AWS::SSM::Parameter", "Properties": {"Type": "String", "Value": "PLACE"}}}}`

// secretWorld has its inputs in the folder "in". All other files, and all that commands print, are searched for secrets.
type secretWorld struct {
	*world
	release string
}

// S32, S49, S52
func TestASecretPlantedInEveryWayTurnsUpNowhere(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{"local", "team"} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			w := newSecretWorld(t, kind == "team")

			w.plant("One")
			w.failsAndQuotes()
			w.isKilledAndRecovered()
			w.deploys()
			w.looksAtEverything()

			w.plant("Two")
			w.reviews()
			w.deploys()
			w.isChangedByHand()
			w.looksAtEverything()
			w.browses()

			w.changes(4, "rollback", w.runs()[0]) // the subscription that was replaced is gone
			w.changes(0, "destroy", "app", "--allow-delete", "*", "--allow-data-loss", "Seed,User,Stored,Literal,Answer,Inner/Copy")
			w.searchFiles()
		})
	}
}

func newSecretWorld(t *testing.T, team bool) *secretWorld {
	w := &secretWorld{world: newSlowWorld(t)}
	must(t, os.Mkdir(w.path("in"), 0o700))
	w.env = append(w.env, "RECLAIM_TRACE="+w.path("calls.ndjson"), "RECLAIM_STORE="+w.path("store"),
		"AWS_SECRET_ACCESS_KEY="+canary+"credential", "AWS_SESSION_TOKEN="+canary+"session")
	if team {
		w.env = append(w.env, "RECLAIM_STORE=file://"+w.path("bucket"))
		w.says(0, "store", "init", "--yes")
	}
	w.sim.AddMacro("Copy", func(template string, parameters map[string]string) (string, error) {
		return strings.NewReplacer("PLACE", parameters["Macro"], `"Transform"`, `"Description"`).Replace(template), nil
	})
	return w
}

func (w *secretWorld) secret(way string) string { return canary + way + w.release }

// plant gives every secret a new value.
func (w *secretWorld) plant(release string) {
	w.release = release
	for name, text := range map[string]string{"whole": w.secret("whole"), "members": `{"key": "` + w.secret("member") + `"}`} {
		must(w.t, w.sim.Do(awssim.Action{Op: "CreateSecret", Params: map[string]any{"Name": name + release, "SecretString": text}}))
	}
	secure := map[string]any{"Name": "/secure" + release, "Type": "SecureString", "Value": w.secret("secure")}
	must(w.t, w.sim.Do(awssim.Action{Op: "PutParameter", Params: secure}))
	answer := w.secret("answer")
	w.sim.HandleCustomResources(func(r *awssim.CustomRequest) {
		r.Answer(map[string]any{"NoEcho": true, "Data": map[string]any{"Token": answer}})
	})

	w.env = append(w.env, "RECLAIM_PARAM_Variable="+w.secret("variable"), "RECLAIM_PARAM_List=first,"+w.secret("list"),
		"RECLAIM_PARAM_Nested="+w.secret("nested"), "RECLAIM_PARAM_Password="+w.secret("password"), "RECLAIM_PARAM_Macro="+w.secret("macro"))
	w.file("in/app.yaml", strings.ReplaceAll(secretsTemplate, "RELEASE", release))
	w.file("in/inner.yaml", innerSecretsTemplate)
	w.file("in/macro.json", macroSecretsTemplate)
	w.file("in/values.json", fmt.Sprintf(`{"File": %q}`, w.secret("file")))
	w.file("reclaim.yaml", "stacks:\n  app: {template: in/app.yaml, parameters: {Project: "+w.secret("project")+"}}\n")
}

// app is a command for the stack, with the secrets that only flags give.
func (w *secretWorld) app(verb string, more ...string) []string {
	return append([]string{verb, "app", "--parameters", "Flag=" + w.secret("flag"), "--parameters", "file://in/values.json"}, more...)
}

// says runs a command and searches what it prints.
func (w *secretWorld) says(exit int, args ...string) result {
	w.t.Helper()
	r := w.exits(exit, args...)
	w.search(fmt.Sprint("the output of ", args), []byte(r.stdout+r.stderr))
	return r
}

// changes is says for a command that needs consent and reports events.
func (w *secretWorld) changes(exit int, args ...string) result {
	w.t.Helper()
	events := fmt.Sprintf("events-%d.ndjson", len(w.sim.Log()))
	return w.says(exit, slices.Concat(args, consent, []string{"--events", events})...)
}

func (w *secretWorld) failsAndQuotes() {
	quote := "Syntax errors in policy: " + w.secret("project") + " and " + w.secret("file") + " are not allowed"
	w.sim.AddFault(awssim.Fault{Operation: "CreateRole", Kind: awssim.Refused, Code: "MalformedPolicyDocument", Message: quote})
	wants(w.t, "the failure", w.changes(1, w.app("deploy")...).stdout, "are not allowed")
}

// isKilledAndRecovered leaves a recovery to compare an object with a request whose secrets it no longer has.
func (w *secretWorld) isKilledAndRecovered() {
	refused := w.sent("CreateRole")
	w.late("CreateRole", time.Hour)
	p := w.start(append(w.app("deploy", "--only", "Role"), consent...)...)
	w.until("the role is created", func() bool { return w.sent("CreateRole") > refused })
	p.kill()
	w.search("the output of the killed deploy", []byte(p.stdout.String()+p.stderr.String()))
	w.sim.ClearFaults()
	w.says(0, "orphans", "--json")
	w.says(3, "recover", "app", "--json")
	w.changes(0, "recover", "app", "--take-lock", w.status().Lock.RunID)
}

func (w *secretWorld) reviews() {
	for _, form := range [][]string{{"--out", "app.plan"}, {"--markdown"}, {"--plain"}, {"--json"}} {
		w.says(0, w.app("plan", form...)...)
	}
	w.says(0, "show", "app.plan")
	w.says(0, w.app("graph")...)
	w.says(0, w.app("validate", "--json")...)
}

func (w *secretWorld) deploys() {
	w.changes(0, w.app("deploy", "--allow-replace", "Pager")...)
	w.changes(0, "deploy", "in/macro.json", "--transform")
	var sent bytes.Buffer
	for _, r := range w.sim.Log() {
		if r.Changing {
			must(w.t, json.NewEncoder(&sent).Encode(r.Params))
		}
	}
	for _, way := range plantedWays {
		if !strings.Contains(sent.String(), w.secret(way)) {
			w.t.Errorf("%s never reached the cloud", w.secret(way))
		}
	}
}

// isChangedByHand sets a secret that no template has, beside one that differs from the template's.
func (w *secretWorld) isChangedByHand() {
	variables := map[string]any{"Variables": map[string]any{"KEY": w.secret("changed"), "THEIRS": w.secret("theirs")}}
	params := map[string]any{"FunctionName": w.sim.State().Functions[0].Name, "Environment": variables}
	must(w.t, w.sim.Do(awssim.Action{Op: "UpdateFunctionConfiguration", Params: params}))
	w.says(2, w.app("plan", "--detailed-exitcode", "--out", "drifted.plan")...)
}

// runs returns the IDs of the stack's runs, newest first.
func (w *secretWorld) runs() (ids []string) {
	var runs []struct{ ID string }
	w.says(0, "history", "app", "--json").decode(w.t, &runs)
	for _, run := range runs {
		ids = append(ids, run.ID)
	}
	return ids
}

func (w *secretWorld) looksAtEverything() {
	commands := [][]string{{"status"}, {"output", "app"}, {"drift", "app"}, {"orphans"}, {"state", "list"}, {"state", "export"},
		{"resources", "app", "--check"}, {"resources", "app", "--check", "--all"},
		{"state", "show", "app", "Handler"}, {"resources", "app"}, {"resources", "app", "Handler"}}
	for _, run := range w.runs() {
		commands = append(commands, []string{"history", "app", run})
	}
	for _, args := range commands {
		w.says(0, args...)
		w.says(0, append(args, "--json")...)
	}
}

// browses types the one secret that no flag gives now, and opens every row of the plan on a screen so large that nothing is cut.
func (w *secretWorld) browses() {
	w.plant("Three")
	s := w.terminal(250, 200)
	s.command("reclaim in/app.yaml --parameters file://in/values.json")
	s.shows("Flag")
	s.press("Enter")
	s.types(w.secret("typed"))
	w.search("the question", []byte(s.text()))
	screen := s.key("Enter", "Handler")
	for range strings.Count(secretsTemplate, "Type: AWS::") {
		w.search("the plan's screen", []byte(screen))
		for _, key := range []string{"Right", "Enter", "Escape", "j"} {
			s.press(key)
			screen += s.text()
		}
	}
}

// searchFiles searches the stores, plans, events and the trace.
func (w *secretWorld) searchFiles() {
	var searched []string
	must(w.t, filepath.WalkDir(w.dir, func(path string, d fs.DirEntry, err error) error {
		isInput := filepath.Base(filepath.Dir(path)) == "in" || d.Name() == "reclaim.yaml"
		if err != nil || !d.Type().IsRegular() || isInput {
			return err
		}
		content, err := os.ReadFile(path)
		w.search(path, content)
		searched = append(searched, d.Name())
		return err
	}))
	wants(w.t, "the list of files", strings.Join(searched, " "), "store.db", "app.plan", "calls.ndjson", "events-")
}

// search fails if content has a secret.
func (w *secretWorld) search(where string, content []byte) {
	w.t.Helper()
	for _, excerpt := range findSecrets(content, secretMarks...) {
		w.t.Errorf("%s has a secret: %q", where, excerpt)
	}
}

// findSecrets returns the text around each mark that content has: as it is, in hex or Base64, or in a part that is
// compressed with gzip.
func findSecrets(content []byte, marks ...string) (excerpts [][]byte) {
	for _, part := range append(unzippedParts(content), content) {
		for _, mark := range marks {
			for _, form := range spellings(mark) {
				if i := bytes.Index(part, []byte(form)); i >= 0 {
					excerpts = append(excerpts, part[max(0, i-150):min(len(part), i+60)])
				}
			}
		}
	}
	return excerpts
}

// spellings returns a text, its hex, and the Base64 that it has at each of the three offsets in a longer text.
func spellings(text string) []string {
	forms := []string{text, hex.EncodeToString([]byte(text))}
	for offset := range 3 {
		whole := text[offset:]
		forms = append(forms, base64.StdEncoding.EncodeToString([]byte(whole[:len(whole)/3*3])))
	}
	return forms
}

func unzippedParts(content []byte) (parts [][]byte) {
	gzipHeader := []byte{0x1f, 0x8b, 8}
	for at := bytes.Index(content, gzipHeader); at >= 0; at = bytes.Index(content, gzipHeader) {
		if z, err := gzip.NewReader(bytes.NewReader(content[at:])); err == nil {
			part, _ := io.ReadAll(z) // it ends with an error where other data follows
			parts = append(parts, part)
		}
		content = content[at+1:]
	}
	return parts
}
