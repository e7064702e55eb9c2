package e2e

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"reclaim/engine/event"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/providers/awssim"
	application "reclaim/ui/app"
	"reclaim/ui/cli"
	"reclaim/ui/tui/app"
	"reclaim/ui/tui/recorded"
)

// stage is where a story happens: the program itself, in this process, and the simulated cloud. Only the clock is its own: it stands still until
// something takes time, so that days pass at once.
type stage struct {
	t         *testing.T
	dir, home string // the story's folder, and the package's
	cloud     *awssim.Server
	front     string                // its URL
	runs      int                   // commands so far
	dead      map[int]bool          // by process ID
	printed   string                // by all commands
	lines     []recorded.Line       // what the interface was told
	spoil     func(b []byte) []byte // what becomes of the cloud's answers on the way
	ids       []string              // that the cloud has given

	expires time.Time // of the credentials; zero: never
	mu      sync.Mutex
	now     time.Time
	quick   bool // requests take no time
	turns   []turn
	late    []later
}

// turn makes creates that go out at once do so in one order: a resource is looked at once the create before it is under way.
type turn struct {
	look, create string
	arrived      bool
}

// later makes a request wait until the runs have left so many events of a kind: what needs no request happens before this one then, and not
// perhaps.
type later struct {
	request, event string
	count          int
}

// Events, as texts that their lines hold.
const (
	looks   = `"phase":"look"`
	creates = `"phase":"create"`
	settles = `"kind":"settled"`
)

// after makes the next request that holds a text wait for so many more events.
func (s *stage) after(more int, event, request string) {
	count := s.spooled(event) + more
	s.mu.Lock()
	defer s.mu.Unlock()
	s.late = append(s.late, later{request, event, count})
}

const simulated = "sim-story"

// requestTime is what each request to the cloud takes.
const requestTime = 40 * time.Millisecond

func newStage(t *testing.T) *stage {
	s := &stage{t: t, dir: t.TempDir(), dead: map[int]bool{}}
	var err error
	if s.home, err = os.Getwd(); err != nil {
		t.Fatal(err)
	}
	t.Chdir(s.dir)
	if err := os.Mkdir("cloud", 0o700); err != nil {
		t.Fatal(err)
	}
	s.open()
	t.Cleanup(func() { s.cloud.Close() })
	front := httptest.NewServer(http.HandlerFunc(s.serve))
	t.Cleanup(front.Close)
	t.Cleanup(front.CloseClientConnections)
	s.front = front.URL
	for k, v := range map[string]string{"AWS_ENDPOINT_URL": front.URL, "AWS_ACCESS_KEY_ID": "simulated", "AWS_SECRET_ACCESS_KEY": "simulated",
		"AWS_REGION": "eu-west-1", "AWS_EC2_METADATA_DISABLED": "true", "HOME": s.dir, "CI": ""} {
		t.Setenv(k, v)
	}
	return s
}

// open starts the cloud from its state file.
func (s *stage) open() {
	cloud, err := awssim.New(awssim.Config{ID: simulated, Now: s.Now, StateFile: filepath.Join(s.dir, "cloud", "state.json")})
	if err != nil {
		s.t.Fatal(err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.cloud = cloud
}

// Now is the story's clock.
func (s *stage) Now() time.Time { s.mu.Lock(); defer s.mu.Unlock(); return s.now }

// Sleep takes no time of those who wait for the test.
func (s *stage) Sleep(ctx context.Context, d time.Duration) error { s.pass(d); return ctx.Err() }

// inNoTime lets requests take none until the function that it returns is called.
func (s *stage) inNoTime() func() {
	s.mu.Lock()
	defer s.mu.Unlock()
	before := s.quick
	s.quick = true
	return func() { s.mu.Lock(); defer s.mu.Unlock(); s.quick = before }
}

// dies is the end of a process, as those see it who ask whether it is alive.
func (s *stage) dies(pid int) { s.mu.Lock(); defer s.mu.Unlock(); s.dead[pid] = true }

func (s *stage) pass(d time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.now = s.now.Add(max(d, 0))
}

// at lets time pass until a day and a time of the year of the story.
func (s *stage) at(when string) {
	s.t.Helper()
	at, err := time.Parse("2006 Jan 2 15:04:05", "2026 "+when)
	if err != nil || at.Before(s.Now()) {
		s.t.Fatalf("it is %s, and %s is to come: %v", s.Now(), when, err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.now = at
}

// serve is the cloud as the program reaches it.
func (s *stage) serve(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	s.await(fmt.Sprintf("%s %s %s %s", r.Method, r.URL.Path, r.Header.Get("X-Amz-Target"), body))
	s.mu.Lock()
	quick, spoil, cloud := s.quick, s.spoil, s.cloud
	s.mu.Unlock()
	if !quick {
		s.pass(requestTime)
	}
	if spoil == nil {
		cloud.ServeHTTP(w, r)
		return
	}
	answer := httptest.NewRecorder()
	cloud.ServeHTTP(answer, r)
	for k, v := range answer.Header() {
		w.Header()[k] = v
	}
	w.WriteHeader(answer.Code)
	w.Write(spoil(answer.Body.Bytes()))
}

// await lets a look go on when its turn has come.
func (s *stage) await(request string) {
	s.mu.Lock()
	if i := slices.IndexFunc(s.late, func(l later) bool { return strings.Contains(request, l.request) }); i >= 0 {
		late := s.late[i]
		s.late = slices.Delete(s.late, i, i+1)
		s.mu.Unlock()
		for s.spooled(late.event) < late.count {
			time.Sleep(time.Millisecond)
		}
		s.mu.Lock()
	}
	at := slices.IndexFunc(s.turns, func(t turn) bool { return strings.Contains(request, t.look) })
	if at >= 0 {
		s.turns[at].arrived = true
	}
	s.mu.Unlock()
	for at >= 0 && !s.mayGo(at) {
		time.Sleep(time.Millisecond)
	}
}

func (s *stage) mayGo(at int) bool {
	s.mu.Lock()
	turns := slices.Clone(s.turns)
	s.mu.Unlock() // the cloud asks for the time while it has its own lock
	return !slices.ContainsFunc(turns, func(t turn) bool { return !t.arrived }) && (at == 0 || s.waits(turns[at-1].create))
}

// waits reports whether an operation was carried out and its answer is held back.
func (s *stage) waits(operation string) bool {
	s.mu.Lock()
	cloud := s.cloud
	s.mu.Unlock()
	return slices.ContainsFunc(cloud.Log(), func(r awssim.Request) bool { return r.Operation == operation && r.Fault == awssim.AnsweredLate })
}

// spooled counts a text in the events that all runs have left.
func (s *stage) spooled(text string) int {
	n := 0
	files, _ := filepath.Glob(filepath.Join(s.dir, ".reclaim", "*", "e-*.ndjson"))
	for _, f := range files {
		b, _ := os.ReadFile(f)
		n += bytes.Count(b, []byte(text))
	}
	return n
}

// shownTypes are the types that screens are drawn with: a new type of the program changes none of them.
var shownTypes = []string{"AWS::ApiGatewayV2::Api", "AWS::DynamoDB::Table", "AWS::IAM::Role", "AWS::Logs::LogGroup", "Std::FS::File"}

// program is the program as somebody runs it: "ops@ci-7".
func (s *stage) program(who string, pid int) (*cli.App, *strings.Builder) {
	a, out, _ := inDir(s.dir)
	a.Stderr, a.Clock = out, s
	user, host, _ := strings.Cut(who, "@")
	a.Owner = func() record.Owner { return record.Owner{User: user, Host: host, PID: pid} }
	a.Alive = func(o record.Owner) resource.Tri {
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.dead[o.PID] {
			return resource.No
		}
		return resource.Yes
	}
	open := a.OpenCloud
	a.OpenCloud = func(ctx context.Context, c application.CloudConfig, types []string) (resource.Cloud, error) {
		cloud, err := open(ctx, c, types)
		if err == nil && !s.expires.IsZero() {
			cloud = expiring{cloud, s.expires}
		}
		return cloud, err
	}
	a.MachineID = func() string { return "51ab70c2d9e84f16" }
	a.Types.Names = func() []string { return shownTypes }
	return a, out
}

// expiring is a cloud whose credentials run out.
type expiring struct {
	resource.Cloud
	at time.Time
}

func (e expiring) Expires(context.Context) (time.Time, bool) { return e.at, true }
func (e expiring) Renew() string                             { return "aws sso login" }

// run runs a command line to its end.
func (s *stage) run(who string, code int, line string) string {
	s.t.Helper()
	s.runs++
	a, out := s.program(who, 20000+s.runs)
	if got := a.Run(s.t.Context(), strings.Fields(line)); got != code {
		s.t.Fatalf("%s: exit %d, want %d\n%s", line, got, code, out)
	}
	s.knows()
	s.printed += out.String()
	return out.String()
}

// knows keeps the IDs that the cloud has given: they look like words.
func (s *stage) knows() {
	for _, a := range s.cloud.State().Apis {
		ids := []string{a.ID}
		for _, i := range a.Integrations {
			ids = append(ids, i.ID)
		}
		for _, id := range ids {
			if !slices.Contains(s.ids, id) {
				s.ids = append(s.ids, id)
			}
		}
	}
}

// stranger does something in the same cloud.
func (s *stage) stranger(a awssim.Action) {
	s.t.Helper()
	if err := s.cloud.Do(a); err != nil {
		s.t.Fatal(err)
	}
	s.knows()
}

// branch lets something happen and then puts everything back as it was.
func (s *stage) branch(do func()) {
	s.t.Helper()
	kept, now := s.t.TempDir(), s.Now()
	folders := []string{".reclaim", "cloud"}
	for _, f := range folders {
		if err := os.CopyFS(filepath.Join(kept, f), os.DirFS(filepath.Join(s.dir, f))); err != nil {
			s.t.Fatal(err)
		}
	}
	before := s.cloud
	s.open()
	do()
	s.cloud.Close()
	for _, f := range folders {
		if err := os.RemoveAll(filepath.Join(s.dir, f)); err != nil {
			s.t.Fatal(err)
		}
		if err := os.CopyFS(filepath.Join(s.dir, f), os.DirFS(filepath.Join(kept, f))); err != nil {
			s.t.Fatal(err)
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.cloud, s.now = before, now
}

// told is an interface that was opened: it asks, and keeps the answers.
type told struct {
	*stage
	ctx    context.Context
	b      app.Backend
	moment string
}

// opens opens the interface, at a moment that tests call by its name, and asks in its place.
func (s *stage) opens(moment string, ask func(*told)) {
	s.t.Helper()
	a, out := s.program("ops@bastion", 51102)
	null, err := os.Open(os.DevNull)
	if err != nil {
		s.t.Fatal(err)
	}
	defer null.Close()
	a.Stdin, a.Stdout, a.Terminal = null, null, cli.Terminal{In: true, Out: true}
	a.Interface = func(ctx context.Context, b app.Backend, _ app.Options) error {
		ask(&told{s, ctx, b, moment})
		return nil
	}
	if code := a.Run(s.t.Context(), []string{}); code != 0 {
		s.t.Fatalf("exit %d\n%s", code, out)
	}
}

// tell asks the backend something and keeps the answer.
func (s *told) tell(method string, with ...any) *recorded.Line {
	s.t.Helper()
	at := s.Now()
	l, err := recorded.Ask(s.ctx, s.b, method, with...)
	if err != nil {
		s.t.Fatal(err)
	}
	l.Moment, l.At = s.moment, at
	l.Events = inOrder(l.Events)
	if method == "Recorded" {
		if l.Answer, err = json.Marshal(inOrder(said[[]event.Envelope](s, &l))); err != nil {
			s.t.Fatal(err)
		}
	}
	for i := len(s.lines) - 1; i >= 0; i-- {
		if before := &s.lines[i]; before.Ask == l.Ask && reflect.DeepEqual(before.With, l.With) {
			if bytes.Equal(before.Answer, l.Answer) && before.Error == l.Error && len(l.Events) == 0 {
				return &l // as it was told before
			}
			break
		}
	}
	s.lines = append(s.lines, l)
	return &l
}

// inOrder are events of which those of the same moment are in the order of the resources that they are about: the program works on several at once.
func inOrder(events []event.Envelope) []event.Envelope {
	place := map[string]int{}
	if len(events) > 0 {
		for i, it := range events[0].Event.(event.Began).Items {
			place[it.ID] = i
		}
	}
	of := func(e event.Envelope) int {
		id := reflect.ValueOf(e.Event).FieldByName("ID")
		if !id.IsValid() {
			return -1
		}
		return place[id.String()]
	}
	for from, to := 0, 0; from < len(events); from = to {
		for to = from + 1; to < len(events) && events[to].At.Equal(events[from].At) && of(events[to]) >= 0 && of(events[from]) >= 0; to++ {
		}
		slices.SortStableFunc(events[from:to], func(a, b event.Envelope) int { return cmp.Compare(of(a), of(b)) })
	}
	for i := range events {
		events[i].N = uint64(i + 1)
	}
	return events
}

// random is what is another one each time: IDs, names and sums, whole or shortened.
var random = regexp.MustCompile(`\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b|\b[0-9a-f]{4}…[0-9a-f]{2}\b|[A-Za-z]-[0-9a-f]{8}\b|\b[0-9a-f]{8,}\b|\bAROA[A-Z0-9]{17}\b`)

// steady makes a text the same each time that the story is told: what is random has a name by its turn, the folder is /srv/shop, and the cloud
// counts as the real one.
func (s *stage) steady(text string) string {
	text = strings.NewReplacer(s.dir, "/srv/shop", s.front+"/v2/apis", "https://apigateway.eu-west-1.amazonaws.com/v2/apis",
		`,"endpoint":"`+simulated+`"`, "", "+"+simulated, "", simulated, "").Replace(text)
	text = regexp.MustCompile(`"2026-(0[4-9]|1[0-2])-[^"]*Z"`).ReplaceAllString(text, `"2026-03-01T14:02:00Z"`) // of a file, whose clock is this machine's
	text = regexp.MustCompile(`\d{8}T\d{6}\.\d{3}\.backup`).ReplaceAllString(text, "20260301T140500.000.backup")
	names := map[string]string{}
	name := func(of string) string {
		if names[of] == "" {
			sum := sha256.Sum256(fmt.Append(nil, "reclaim ", len(names)))
			digits := hex.EncodeToString(sum[:])
			if rest, ok := strings.CutPrefix(of, "AROA"); ok {
				digits = "AROA" + strings.ToUpper(digits[:len(rest)])
			}
			names[of] = digits[:len(of)]
			if strings.Count(of, "-") == 4 {
				names[of] = strings.Join([]string{digits[:8], digits[8:12], digits[12:16], digits[16:20], digits[20:32]}, "-")
			}
		}
		return names[of]
	}
	for _, id := range s.ids {
		text = strings.ReplaceAll(text, id, name(id))
	}
	var whole []string
	for _, of := range random.FindAllString(text, -1) {
		if len(of) >= 16 && !slices.Contains(whole, of) {
			whole = append(whole, of)
		}
	}
	replaced := func(of string) string {
		head, tail, short := strings.Cut(of, "…")
		for _, w := range whole {
			switch {
			case short && strings.HasPrefix(w, head) && strings.HasSuffix(w, tail):
				n := name(w)
				return n[:4] + "…" + n[len(n)-2:]
			case !short && strings.HasPrefix(w, of):
				return name(w)[:len(of)]
			}
		}
		if of[1] == '-' {
			return of[:2] + name(of[2:])
		}
		return of
	}
	random.ReplaceAllStringFunc(s.printed, replaced) // first, so that another question changes no name
	return random.ReplaceAllStringFunc(text, replaced)
}

// said is what a line says.
func said[T any](s *told, l *recorded.Line) T {
	s.t.Helper()
	v, err := recorded.Answer[T](l)
	if err != nil {
		s.t.Fatalf("%s: %v", l.Ask, err)
	}
	return v
}

// keeps compares what was told with a file, or writes it there with RECLAIM_RECORD=1.
func (s *stage) keeps(path, text string) {
	s.t.Helper()
	path = filepath.Join(s.home, path)
	if os.Getenv("RECLAIM_RECORD") == "1" {
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			s.t.Fatal(err)
		}
		return
	}
	b, err := os.ReadFile(path)
	if err != nil {
		s.t.Fatal(err)
	}
	if string(b) == text {
		return
	}
	at := 0
	for at < min(len(b), len(text)) && b[at] == text[at] {
		at++
	}
	around := func(of string) string { return of[max(0, min(at, len(of))-200):min(at+100, len(of))] }
	s.t.Fatalf("the interface is told something else than %s says, from line %d on; make record writes it anew\ngot  …%s…\nwant …%s…", path, strings.Count(text[:at], "\n")+1,
		around(text), around(string(b)))
}
