package tui

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// verdictRows are the labels of all findings in docs/dev/rules.md.
const verdictRows = "0 1 10 10r 11 12 13 14 14r 14w 1b 2 3 4 4h 5 5w 6 7 7w 8 9 a b c d r0 r1 r2 r3 r4 r5 r6"

// The questions have long IDs and many differences, and share the screen with a long list.
func TestEveryRecoveryQuestionFitsASmallTerminal(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crash()
		u := w.open("").size(80, 24).press("enter")
		s := u.m.top().(*recoveryScreen)
		others := lists.Map(many(30, func(n string) string { return "Other" + n }), func(id string) *topic {
			return s.topicOf(recovery.Finding{Stack: s.stack, ID: id})
		})
		rows := map[string]bool{}
		for _, f := range distinctFindings(s.stack) {
			rows[f.Row] = true
			asked := s.topicOf(f)
			asked.group = needsYou
			s.take(append([]*topic{asked}, others...))
			u.types("g").showsWholeQuestion(asked)
		}
		if got := strings.Join(slices.Sorted(maps.Keys(rows)), " "); got != verdictRows {
			w.Errorf("the findings are of the rows\n%s, want\n%s", got, verdictRows)
		}
	})
}

func squeezedLines(screen string) []string {
	return lists.Map(strings.Split(strings.NewReplacer(">"+widget.Chosen, "", ">"+widget.Unchosen, "", widget.Chosen, "", widget.Unchosen, "").Replace(screen), "\n"), func(l string) string {
		return strings.Join(strings.Fields(l), " ")
	})
}

// whileChoosing returns the screen with the list of answers open.
func (u *user) whileChoosing() string {
	u.send(keyPress("enter"))
	defer u.send(keyPress("esc"))
	return u.screen()
}

func (u *user) showsWholeQuestion(asked *topic) {
	for _, a := range asked.answers { // While their list is closed, the answers may share one line.
		u.sees(" " + a.Row)
	}
	screen := u.whileChoosing()
	lines := squeezedLines(screen)
	pane := strings.Join(lines[:22], " ") // without the command and the keys
	if !strings.Contains(pane, asked.headline) {
		u.Fatalf("the question is cut:\n%s", screen)
	}
	if len(describe.Contenders(asked.finding)) < 2 { // The answer does not depend on the whole comparison.
		screen = u.size(80, 40).whileChoosing()
		lines = squeezedLines(screen)
		pane = strings.Join(lines[:38], " ")
		u.size(80, 24)
	}
	if strings.Contains(pane, "shows the rest") {
		u.Fatalf("the question is cut:\n%s", screen)
	}
	for _, a := range asked.answers {
		if !slices.Contains(lines, words.Join(" ", a.Row, a.consequence)) {
			u.Fatalf("answer %q does not take one line:\n%s", a.Row, screen)
		}
		isUnexplained := a.consequence == "" && a.Option.Choice != action.Later
		hidesDelete := a.section == deletes && !strings.Contains(a.consequence, "deletes")
		overwrites := a.Option.Effect.Has(words.TakesOverAs) || a.Option.Effect.Has(words.ThenUpdated)
		statesChange := slices.ContainsFunc([]string{"overwrites", "changes", "→"}, func(word string) bool {
			return strings.Contains(a.consequence, word)
		})
		if isUnexplained || hidesDelete || (overwrites && !statesChange) {
			u.Fatalf("answer %q does not say what it does:\n%s", a.Row, screen)
		}
	}
	for _, c := range describe.Contenders(asked.finding) {
		if end := c.Physical[len(c.Physical)-4:]; strings.Count(pane, end) != 1 {
			u.Fatalf("the ID that ends in %s is not shown once:\n%s", end, screen)
		}
	}
}

// distinctFindings judges every combination of a kind of type, up to two candidates, a history and an age. It returns one
// finding for each distinct question.
func distinctFindings(stack record.StackID) (findings []recovery.Finding) {
	seen := map[string]bool{}
	codes := func(list words.Messages) []words.Code {
		return lists.Map(list, func(m words.Message) words.Code { return m.Code })
	}
	for _, changes := range combinations(typeVariants, candidateVariants, historyVariants, ageVariants) {
		e := unansweredCreate(stack)
		for _, change := range changes {
			change(&e)
		}
		f := recovery.Judge(e)
		effects := lists.Map(f.Offered, func(o recovery.Option) []words.Code { return codes(o.Effect) })
		if question := fmt.Sprint(f.Row, codes(f.Why), effects, len(f.Candidates)); !seen[question] {
			seen[question] = true
			findings = append(findings, f)
		}
	}
	return findings
}

type variant func(*recovery.Evidence)

func combinations(dimensions ...[]variant) (all [][]variant) {
	if len(dimensions) == 0 {
		return [][]variant{nil}
	}
	for _, rest := range combinations(dimensions[1:]...) {
		for _, first := range dimensions[0] {
			all = append(all, append([]variant{first}, rest...))
		}
	}
	return all
}

func longParams(text string) value.Map {
	params := value.Map{}
	for _, name := range many(6, func(n string) string { return "MaximumBatchingWindowInSeconds" + n }) {
		params[name] = value.Of(strings.Repeat(text, 20))
	}
	return params
}

func longKey(n int) resource.Key {
	return resource.Key{"Id": fmt.Sprint("arn:aws:sqs:eu-west-1:123456789012:", strings.Repeat("Transcription", 6), "-zq", n)}
}

func unansweredCreate(stack record.StackID) recovery.Evidence {
	params := longParams("wanted")
	schema := &resource.Schema{Type: "AWS::SQS::Queue", Identity: resource.Assigned, Tags: resource.TagList, Key: []string{"Id"},
		Window: time.Minute, Deadlines: resource.Deadlines{Call: time.Minute}, DataBearing: true, Data: "stored objects",
		Params: lists.Map(params.Keys(), func(name string) resource.Field { return resource.Field{Name: name, Type: resource.TString} })}
	now := time.Now()
	intent := &record.Intent{Nonce: "sent", At: now, Params: params, Preflight: record.Preflight{At: now, Absent: true},
		Attempts: []record.Attempt{{N: 1, SentAt: now, Outcome: verdict.Sent}}}
	return recovery.Evidence{Schema: schema, StoreID: "here", Now: now, Looked: true, Searches: 2, Repeatable: true,
		Record: record.Record{Stack: stack, ID: "TranscriptionDeadLetters", Type: schema.Type, Gen: 2, Status: record.Creating, Intent: intent}}
}

func unchanged(*recovery.Evidence) {}

var typeVariants = []variant{
	unchanged,
	func(e *recovery.Evidence) {
		e.Schema.Identity = resource.Named
		e.Schema.Params = append(e.Schema.Params, resource.Field{Name: "Id", Type: resource.TString, Mode: resource.KeyParam})
	},
	func(e *recovery.Evidence) { e.Schema.Identity = resource.Upsert },
	func(e *recovery.Evidence) { e.Schema.Tags = resource.NoTags },
	func(e *recovery.Evidence) { e.Schema.HarmlessDuplicate = true },
	func(e *recovery.Evidence) { e.Schema.Params[0].Mode = resource.Immutable },
	func(e *recovery.Evidence) {
		e.Schema.TokenLife = 30 * time.Minute
		e.Record.Intent.Token = "token"
	},
}

var candidateVariants = func() []variant {
	variants := []variant{unchanged}
	for _, tags := range []resource.Tags{nil, {}, {resource.TagNonce: "sent"}, {resource.TagStore: "here"}, {resource.TagStore: "other"}} {
		variants = append(variants, found(tags, "wanted"), found(tags, "edited"), found(tags, "wanted", "wanted"),
			found(tags, "wanted", "edited"))
	}
	return variants
}()

// found adds a candidate for each text, which fills its properties.
func found(tags resource.Tags, texts ...string) variant {
	return func(e *recovery.Evidence) {
		owner := maps.Clone(tags)
		if owner[resource.TagStore] != "" {
			owner[resource.TagStack] = e.Record.Stack.String()
			owner[resource.TagResource] = e.Record.ID
		}
		for i, text := range texts {
			e.Candidates = append(e.Candidates, resource.Candidate{Observation: resource.Observation{Key: longKey(i), Owner: owner,
				Params: longParams(text), Identity: resource.Identity{UniqueID: fmt.Sprint(i)}, CreatedAt: e.Now}})
		}
	}
}

var firstIdentity = resource.Identity{UniqueID: "0"}

var historyVariants = []variant{
	unchanged,
	func(e *recovery.Evidence) { e.LookErr = &resource.Error{Kind: resource.AccessDenied} },
	func(e *recovery.Evidence) { e.Record.Intent.Attempts[0].Outcome = verdict.Rejected },
	func(e *recovery.Evidence) { e.Record.Intent.Attempts[0].Outcome = verdict.Exists },
	func(e *recovery.Evidence) { e.Record.Intent.Preflight.Identity = &firstIdentity },
	func(e *recovery.Evidence) { e.Record.Status = record.Acknowledged },
	func(e *recovery.Evidence) { e.Retired = []record.Record{{Identity: firstIdentity}} },
	func(e *recovery.Evidence) { e.Claims = map[string]record.Record{longKey(0)["Id"]: e.Record} },
	func(e *recovery.Evidence) { e.Repeatable = false },
	func(e *recovery.Evidence) { e.CapturesOther = true },
	func(e *recovery.Evidence) {
		e.Record.Status = record.Adopting
		e.Record.Identity = firstIdentity
	},
	requested(resource.Request{State: resource.RequestRunning}),
	requested(resource.Request{State: resource.RequestFailed, Key: longKey(0), Err: &resource.Error{Kind: resource.Uncertain,
		Code: "NotStabilized", Err: errors.New("the resource did not become ready within the time that its handler allows")}}),
	func(e *recovery.Evidence) {
		e.Record.Custom = &record.Custom{Request: record.Request{ID: "handled by Reclaim", Type: resource.CreateRequest}}
	},
	sentToHandler("", nil, nil),
	sentToHandler("delivered", nil, nil),
	sentToHandler("delivered", &resource.CustomAnswer{}, nil),
	sentToHandler("delivered", &resource.CustomAnswer{Failure: "no"}, nil),
	sentToHandler("delivered", nil, &resource.Error{Kind: resource.AccessDenied}),
}

func requested(status resource.Request) variant {
	return func(e *recovery.Evidence) {
		e.Requests = []recovery.Request{{Nonce: "sent", Name: "request-1", Request: status}}
	}
}

// sentToHandler makes the resource a custom one, with a typed ID so that it has the most answers.
func sentToHandler(delivery string, answer *resource.CustomAnswer, readErr error) variant {
	return func(e *recovery.Evidence) {
		e.Record.Custom = &record.Custom{}
		e.Record.SetRequest(record.Request{ID: "request-1", Type: resource.CreateRequest, Delivery: delivery,
			Properties: value.Map{resource.ServiceToken: value.Of("handler")},
			Bucket:     "reclaim-responses-123456789012-eu-west-1", Deadline: e.Now.Add(time.Minute), URLExpires: e.Now.Add(2 * time.Hour)})
		e.Entered = "typed"
		e.Reply.Answer = answer
		e.LookErr = readErr
	}
}

var ageVariants = []variant{
	unchanged,
	func(e *recovery.Evidence) { e.Now = e.Now.Add(90 * time.Second) },
	func(e *recovery.Evidence) { e.Now = e.Now.Add(time.Hour) },
}
