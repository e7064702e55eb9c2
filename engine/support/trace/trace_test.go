package trace

import (
	"context"
	"errors"
	"strings"
	"testing"

	"reclaim/engine/model/value"
)

func parse(t *testing.T, text string) value.Value {
	t.Helper()
	v, err := value.ParseJSON([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// written returns the line of a call, after prepare has told the tracer about stacks.
func written(prepare func(*Tracer), c Call) string {
	var file strings.Builder
	tracer := New("v1")
	tracer.Start(&file, "plan")
	prepare(tracer)
	file.Reset()
	tracer.Record(context.Background(), c)
	return file.String()
}

var plainStack = value.Map{"Name": value.Of("orders")}

func withoutSecrets(t *Tracer) { t.NoticeStack(plainStack) }

// S32
func TestWhatMayBeAnybodysSecretIsNeverWritten(t *testing.T) {
	for why, c := range map[string]Call{
		"an operation for secrets": {Operation: "GetSecretValue", Answer: parse(t, `{"Text": "canary"}`), Message: "canary", Path: "/canary"},
		"a parameter":              {Operation: "GetParameters", Answer: parse(t, `{"Parameters": [{"Value": "canary"}]}`)},
		"a handler's request":      {Operation: "Invoke", Request: parse(t, `{"Size": "canary"}`)},
		"a type for secrets": {Operation: "GetResource", Request: parse(t, `{"TypeName": "AWS::ApiGateway::ApiKey"}`),
			Answer: parse(t, `{"Value": "canary"}`)},
		"the status of such a type": {Operation: "GetResourceRequestStatus",
			Answer: parse(t, `{"ProgressEvent": {"TypeName": "AWS::ApiGateway::ApiKey", "StatusMessage": "canary"}}`)},
		"a function's variables":   {Answer: parse(t, `{"Environment": {"Variables": {"A": "canary"}}}`)},
		"a member in a document":   {Answer: parse(t, `{"Properties": "{\"ClientSecret\": \"canary\"}"}`)},
		"a member in a patch":      {Request: parse(t, `{"PatchDocument": "[{\"op\": \"add\", \"path\": \"/Password\", \"value\": \"canary\"}]"}`)},
		"a signed URL":             {Answer: parse(t, `{"Location": "https://b.example/k?X-Amz-Signature=canary"}`)},
		"a signed URL in an error": {Message: "cannot reach https://b.example/k?X-Amz-Security-Token=canary"},
		"a sensitive value":        {Request: value.OfMap(value.Map{"Status": value.Of("canary").AsSensitive()})},
	} {
		if line := written(withoutSecrets, c); line == "" || strings.Contains(line, "canary") {
			t.Errorf("%s: %s", why, line)
		}
	}
}

// S32
func TestBesideASecretOnlyTheStacksOpenTextsAreWritten(t *testing.T) {
	call := Call{Operation: "GetRole", Path: "/roles/orders?tag=canary", Message: "bad canary",
		Answer: parse(t, `{"Name": "orders", "Status": "ACTIVE", "Policy": "%22canary%22", "Tags": {"canary": "orders"}, "Pin": 4711}`)}
	if line := written(withoutSecrets, call); strings.Count(line, "canary") != 4 || !strings.Contains(line, `"Pin":4711`) {
		t.Errorf("without a secret, something is hidden: %s", line)
	}
	secret := func(v value.Value) value.Map { return value.Map{"Key": v} }
	for why, prepare := range map[string]func(*Tracer){
		"no stack was seen": func(t *Tracer) { t.Notice(plainStack) },
		"a NoEcho value":    func(t *Tracer) { t.NoticeStack(plainStack, secret(value.Of("canary").AsSensitive())) },
		"a reference":       func(t *Tracer) { t.NoticeStack(plainStack, secret(value.Of("{{resolve:secretsmanager:a}}"))) },
		"a record's hash":   func(t *Tracer) { t.NoticeStack(plainStack, secret(value.HashOf("abc"))) },
		"a secret of a run": func(t *Tracer) {
			withoutSecrets(t)
			t.Notice(secret(value.Of("canary").AsSensitive()))
		},
		"an unreadable stack": func(t *Tracer) {
			t.AssumeSecrets()
			withoutSecrets(t)
		},
	} {
		line := written(prepare, call)
		if strings.Contains(line, "canary") || strings.Contains(line, `"Pin":4711`) {
			t.Errorf("%s: %s", why, line)
		}
		for _, kept := range []string{`"Name":"orders"`, `"Status":"ACTIVE"`, `"Policy":`, "/orders?"} {
			if !strings.Contains(line, kept) {
				t.Errorf("%s: no %s in %s", why, kept, line)
			}
		}
	}
}

// S32
func TestAChangeSetIsWrittenWithoutItsFreeText(t *testing.T) {
	line := written(withoutSecrets, Call{Operation: "DescribeChangeSet", Message: "canary", Answer: parse(t, `{
		"Status": "FAILED", "StatusReason": "canary", "Parameters": [{"ParameterValue": "canary"}],
		"Changes": [{"ResourceChange": {"Action": "Modify", "LogicalResourceId": "Table", "Replacement": "True",
			"PhysicalResourceId": "canary", "Details": [{"Target": {"AfterValue": "canary"}}]}}]}`)})
	const want = `{"Status":"FAILED","Changes":[{"Action":"Modify","LogicalResourceId":"Table","Replacement":"True"}]}`
	if !strings.Contains(line, want) || strings.Contains(line, "canary") {
		t.Errorf("the trace has %s", line)
	}
}

type fullDisk struct{}

var errFull = errors.New("no space left")

func (fullDisk) Write([]byte) (int, error) { return 0, errFull }

func TestAFailedWriteIsReportedAtTheEnd(t *testing.T) {
	tracer := New("v1")
	tracer.Start(fullDisk{}, "plan")
	tracer.Record(t.Context(), Call{})
	if err := tracer.End(0, nil); !errors.Is(err, errFull) {
		t.Errorf("got %v", err)
	}
}
