package recovery

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// searcher makes the reads for one record and logs their results.
type searcher struct {
	resource.Reader
	e              *Evidence
	extra          []resource.Key // more keys to read: typed IDs and stray acknowledgements
	foundByRequest bool           // the status of our request named the created object, and it exists, so no search is needed
}

// run makes all reads of a search. It verifies the client last, because "not found" is valid only if the credentials
// were still for the right account (S2).
func (s *searcher) run(ctx context.Context) {
	s.e.Looked = true
	if m := s.key().Machine(); m != "" && m != s.Cloud.Machine() {
		s.e.Wrong = words.CheckOtherMachine.With(m, s.Cloud.Machine()).String()
		return
	}
	for _, step := range []func(context.Context) error{s.byRequest, s.byKey, s.bySearch, s.bySecondSearch, s.byExtraKeys, s.Verify} {
		err := step(ctx)
		if place, elsewhere := errors.AsType[*resource.WrongScope](err); elsewhere {
			s.e.Wrong = place.Error()
			return
		}
		s.e.LookErr = err
		if err != nil || s.e.running() != nil {
			return
		}
	}
}

// key returns the object's key from the record or its intent, or nil if only the cloud knows it.
func (s *searcher) key() resource.Key {
	r := &s.e.Record
	if len(r.Key) > 0 {
		return r.Key
	}
	if r.Intent == nil {
		return nil
	}
	if len(r.Intent.Key) > 0 {
		return r.Intent.Key
	}
	key, _ := s.e.Schema.KeyOf(r.Intent.Params, s.Cloud.Machine())
	return key
}

func (s *searcher) byKey(ctx context.Context) error {
	if key := s.key(); s.e.Schema.Complete(key) && !s.e.has(key) {
		return s.read(ctx, key)
	}
	return nil
}

// bySearch searches for the object if the service assigns the ID, or if the service responded "already exists" and
// nothing is at our spelling of the key.
func (s *searcher) bySearch(ctx context.Context) error {
	respelled := len(s.e.Candidates) == 0 && answeredExists(s.e.Record.Intent) != nil
	_, canSearch := s.Provider.(resource.Finder)
	keyIsEnough := s.e.Schema.KeyByParams() && !respelled
	if !canSearch || s.foundByRequest || keyIsEnough {
		return nil
	}
	s.e.Searches++
	for _, q := range s.queries() {
		a := s.Find(ctx, q)
		what := "nothing found"
		if len(a.Found) > 0 {
			what = words.Plural(len(a.Found), "object", "objects")
		} else if a.Err == nil {
			a.At = s.e.Now
		}
		what += s.criteria(q)
		s.e.Unread = append(s.e.Unread, a.Unread...)
		if len(a.Unread) > 0 {
			what = words.CheckLeftUnread.With(what, words.Plural(len(a.Unread), "other", "others")).String()
		}
		if a.Partial != nil {
			s.e.Partial = true
			what = words.CheckPartial.With(what, a.Partial).String()
		}
		if err := s.record(a, what); err != nil {
			return err
		}
	}
	return nil
}

// bySecondSearch repeats the search if an empty result would allow a retry that the service would not refuse as a
// duplicate. The second search may reach another of the service's replicas, with newer data.
func (s *searcher) bySecondSearch(ctx context.Context) error {
	r := &s.e.Record
	unanswered := r.Status == record.Creating && r.Intent != nil && r.Intent.Unanswered()
	if !unanswered || !s.e.Schema.HarmlessDuplicate || slices.ContainsFunc(s.e.Candidates, func(c resource.Candidate) bool { return c.ByNonce }) {
		return nil
	}
	return s.bySearch(ctx)
}

// criteria says what a search looked for, such as " by tags, settings".
func (s *searcher) criteria(q resource.Query) string {
	var by []string
	if s.e.Schema.Taggable() && q.Nonce != "" {
		by = append(by, "one-time tag "+shortNonce(q.Nonce))
	}
	if s.e.Schema.Taggable() && q.Resource != "" {
		by = append(by, "tags")
	}
	if len(q.Like) > 0 {
		by = append(by, "settings")
	}
	return strings.TrimSuffix(" by "+strings.Join(by, ", "), " by ")
}

// answeredExists returns the first attempt that got the response "already exists", or nil.
func answeredExists(in *record.Intent) *record.Attempt {
	for i := 0; in != nil && i < len(in.Attempts); i++ {
		if in.Attempts[i].Outcome == verdict.Exists {
			return &in.Attempts[i]
		}
	}
	return nil
}

// place returns the known parts of the object's address.
func (s *searcher) place() resource.Key {
	r := &s.e.Record
	params := r.Params
	if r.Intent != nil && r.Intent.Params != nil {
		params = r.Intent.Params
	}
	place := s.e.Schema.Place(params)
	for name, text := range s.key() {
		if s.e.Schema.Param(name) != nil {
			place[name] = text
		}
	}
	return place
}

// queries returns one query for each nonce that the resource ever sent. The first also matches tags and params.
func (s *searcher) queries() []resource.Query {
	r := &s.e.Record
	first := resource.Query{Stack: r.Stack.String(), Resource: resource.TagValueOf(r.ID), Key: s.place()}
	if r.Intent != nil {
		first.Nonce = r.Intent.Nonce
		first.Like = r.Intent.Params
		first.Older = r.Intent.Preflight.Existing
	}
	var earlier []resource.Query
	for _, f := range r.Former {
		if len(f.Attempts) == 0 || f.MaybeExecuted() { // A tombstone keeps the nonces without their attempts.
			earlier = append(earlier, resource.Query{Nonce: f.Nonce, Older: f.Preflight.Existing})
		}
	}
	for _, t := range s.e.Tombstones {
		for _, nonce := range t.Nonces {
			earlier = append(earlier, resource.Query{Nonce: nonce})
		}
	}
	out := []resource.Query{first}
	place := first.Key
	if len(s.e.Place) > 0 { // Only the later queries are narrowed, because an object can outlive its parent.
		place = s.e.Place
	}
	for _, next := range earlier {
		asked := slices.ContainsFunc(out, func(q resource.Query) bool { return q.Nonce == next.Nonce })
		if next.Nonce != "" && !asked && s.e.Schema.Taggable() {
			next.Key = place
			out = append(out, next)
		}
	}
	return out
}

// byExtraKeys reads the keys that the user typed or that stray acknowledgements name.
func (s *searcher) byExtraKeys(ctx context.Context) error {
	for _, stray := range s.e.Stray {
		if s.e.Schema.Complete(stray.Key) {
			s.extra = append(s.extra, stray.Key)
		}
	}
	for _, key := range s.extra {
		if s.e.has(key) {
			continue
		}
		if err := s.read(ctx, key); err != nil {
			return err
		}
	}
	return nil
}

// byRequest asks for the status of asynchronous creates, and reads the objects that they name.
func (s *searcher) byRequest(ctx context.Context) error {
	r := &s.e.Record
	for _, in := range r.Intents() {
		name := in.Request()
		if name == "" || !in.MaybeExecuted() {
			continue
		}
		//seed:request-status
		status, err := s.Request(ctx, name)
		// The service may quote a secret, and we have only its hash, so the text cannot be searched for it (S32).
		if value.OfMap(in.Params).HasSecret() {
			status.Err = resource.Unquoted(status.Err)
		}
		look := record.Look{Call: "request status", At: status.ServedAt, Result: cmp.Or(string(status.State), "not known")}
		if err != nil {
			look.Result = string(resource.KindOf(err))
		}
		s.e.Looks = append(s.e.Looks, look)
		if err != nil {
			return err
		}
		s.e.Requests = append(s.e.Requests, Request{in.Nonce, name, status})
		if key := status.Key; s.e.Schema.Complete(key) && !s.e.has(key) {
			if err := s.read(ctx, key); err != nil {
				return err
			}
			current := r.Intent != nil && in.Nonce == r.Intent.Nonce
			if current && status.State == resource.RequestDone && s.e.has(key) {
				s.foundByRequest = true
			}
		}
	}
	return nil
}

// read reads one key, and adds the result to the evidence.
func (s *searcher) read(ctx context.Context, key resource.Key) error {
	a := s.Read(ctx, key)
	what := words.CheckAbsent
	if len(a.Found) > 0 {
		what = words.CheckPresent
	}
	return s.record(a, what.With(s.e.Schema.Physical(key)).String())
}

// record keeps a read's candidates and logs its result.
func (s *searcher) record(a resource.ReadResult, result string) error {
	if a.Err != nil {
		result = string(resource.KindOf(a.Err))
	}
	s.e.Looks = append(s.e.Looks, record.Look{Call: a.Call, At: a.At, Result: result})
	for _, c := range a.Found {
		s.add(c)
	}
	return a.Err
}

// add keeps a candidate, merging duplicates.
func (s *searcher) add(c resource.Candidate) {
	for i := range s.e.Candidates {
		have := &s.e.Candidates[i]
		if have.Key.Equal(c.Key) {
			have.ByNonce = have.ByNonce || c.ByNonce
			have.ByTags = have.ByTags || c.ByTags
			have.ByKey = have.ByKey || c.ByKey
			have.ByName = have.ByName || c.ByName
			return
		}
	}
	s.e.Candidates = append(s.e.Candidates, c)
}
