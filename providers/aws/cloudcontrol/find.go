package cloudcontrol

import (
	"context"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/inventory"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

const (
	parallelReads = 8
	// A quick search reads every object of a list up to this length, so that the plan can name look-alikes.
	shortList = 5
	// The same where the tagging API cannot say which objects are the stack's.
	shortListUnindexed = 50
)

// Find implements resource.Finder. A list reliably has only identifiers, and an account may have thousands of other people's objects.
// So it reads only those that may be the one sought, and returns the others as Unread.
func (p *provider) Find(ctx context.Context, q resource.Query) ([]resource.Candidate, error) {
	l, err := p.listFor(ctx, q)
	if err != nil {
		return nil, err
	}
	s := &search{provider: p, query: q}
	entries := slices.DeleteFunc(slices.Clone(l.entries), s.excluded())
	s.choose(ctx, len(entries))

	results := make([]*resource.Candidate, len(entries))
	group, reads := errgroup.WithContext(ctx)
	group.SetLimit(parallelReads)
	for i, e := range entries {
		group.Go(func() (err error) {
			results[i], err = s.examine(reads, e)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	var found []resource.Candidate
	for _, c := range results {
		if c != nil {
			found = append(found, *c)
		}
	}
	if l.partial != nil {
		return found, l.partial
	}
	return found, nil
}

// search is one call of Find.
type search struct {
	*provider
	query   resource.Query
	readAll bool
	tagged  []string // ARNs that the tagging API lists with the tags sought
}

// excluded returns a test for the entries that the query itself rules out.
func (s *search) excluded() func(entry) bool {
	older := map[string]bool{}
	for _, identifier := range s.query.Older {
		older[identifier] = true
	}
	return func(e entry) bool {
		if older[e.identifier] {
			return !s.listedWithName(e) // its name may have been freed and used again
		}
		return !strings.Contains(e.identifier, s.query.Part)
	}
}

// choose decides which of so many listed objects are read.
func (s *search) choose(ctx context.Context, listed int) {
	thorough := s.query.Memo == nil
	// Where a read fetches a secret, a search by our tags reads only what the tagging API lists as ours.
	byTags := s.query.Part == "" && (s.query.Stack != "" || s.query.Nonce != "")
	private := s.readsSecrets() && byTags
	s.readAll = !private && (thorough || listed <= shortList)
	if s.readAll || listed == 0 || !s.schema.Taggable() {
		return
	}
	var indexed bool
	s.tagged, indexed = s.askTagging(ctx)
	s.readAll = !indexed && !private && listed <= shortListUnindexed
}

// readsSecrets reports whether a read of a taggable type fetches a secret. Other people's are never read.
func (s *search) readsSecrets() bool {
	returned := func(f resource.Field) bool { return f.Sensitive && !f.WriteOnly }
	fetches := slices.Contains(s.facts.Handlers["read"].Permissions, SecretValueAction)
	return s.schema.Taggable() && (fetches || slices.ContainsFunc(s.schema.Params, returned))
}

// askTagging returns the ARNs with the tags sought. It reports false if the tagging API cannot tell.
func (s *search) askTagging(ctx context.Context) (arns []string, ok bool) {
	if s.schema.Space != resource.PerRegion { // the API covers one region
		return nil, false
	}
	tag := resource.TagStack
	text := s.query.Stack
	if text == "" {
		tag = resource.TagNonce
		text = s.query.Nonce
	}
	type answer struct {
		listed []resource.Listed
		ok     bool
	}
	a, _ := resource.Recall(s.query.Memo, "tagged "+text, func() (answer, error) {
		listed, err := inventory.Tagged(ctx, s.session, tag, text)
		return answer{listed, err == nil}, nil // a failure is kept too, since a deploy needs no right to ask
	})
	for _, l := range a.listed {
		if s.query.Resource == "" || l.Resource == s.query.Resource {
			arns = append(arns, l.ARN)
		}
	}
	return arns, a.ok
}

// examine returns the candidate that an entry stands for, or nil if a read shows that it is none.
func (s *search) examine(ctx context.Context, e entry) (*resource.Candidate, error) {
	tagged := s.listedAsTagged(e)
	hasSameName := s.listedWithName(e) && !s.readsSecrets()
	if !s.readAll && !tagged && !hasSameName {
		return s.unread(e), nil
	}
	c, err := s.read(ctx, e)
	if lasting(err) && !tagged { // EC2, for one, lists each VPC's main route table association and refuses to read it
		return s.unread(e), nil
	}
	return c, err
}

// read reads a listed object. An earlier search's read will do, unless it showed our tags: the engine acts on those.
func (s *search) read(ctx context.Context, e entry) (*resource.Candidate, error) {
	fresh := false
	get := func() (*resource.Observation, error) {
		fresh = true
		o, err := s.get(ctx, e.identifier)
		return o, session.SkipGone(err)
	}
	o, err := resource.Recall(s.query.Memo, "read "+s.schema.Type+" "+e.identifier, get)
	if c := s.match(o); c != nil && c.ByTags && !fresh {
		o, err = get()
	}
	return s.match(o), err
}

// match returns the candidate for an object, or nil if the query does not ask for it.
func (s *search) match(o *resource.Observation) *resource.Candidate {
	if o == nil {
		return nil
	}
	c := &resource.Candidate{Observation: *o}
	c.ByNonce, c.ByTags = session.Match(s.query, o.Owner)
	for param, name := range s.names() {
		c.ByName = c.ByName || o.Params.Text(param) == name
	}
	sibling := !s.schema.Taggable() && s.schema.Identity == resource.Assigned // the engine compares each with the create
	recognised := c.ByNonce || c.ByTags || c.ByName
	if recognised || sibling || s.query.Part != "" {
		return c
	}
	return nil
}

// unread returns the candidate for an object that was only listed, or nil if its identifier cannot be one of this type.
func (s *search) unread(e entry) *resource.Candidate {
	key, err := parseIdentifier(s.schema, e.identifier, e.properties)
	if err != nil {
		return nil
	}
	return &resource.Candidate{Observation: resource.Observation{Key: key}, Unread: true}
}

// listedAsTagged reports whether an ARN from the tagging API ends as a part of the entry's identifier does.
func (s *search) listedAsTagged(e entry) bool {
	for part := range strings.SplitSeq(e.identifier, "|") {
		// An ARN is compared whole, since its end may be a mere revision, as in task-definition/web:1.
		whole := strings.HasPrefix(part, "arn:")
		names := func(arn string) bool { return arn == part || (!whole && lastSegment(arn) == lastSegment(part)) }
		if slices.ContainsFunc(s.tagged, names) {
			return true
		}
	}
	return false
}

// listedWithName reports whether the list shows the template's name, as a property or within the identifier.
func (s *search) listedWithName(e entry) bool {
	for param, name := range s.names() {
		if e.properties.Text(param) == name || slices.Contains(segments(e.identifier), name) {
			return true
		}
	}
	return false
}

// names returns, by param, the name that the template gives to a taggable object with an assigned ID.
// Another object may have it too, and the plan mentions that.
func (s *search) names() map[string]string {
	if s.schema.Identity != resource.Assigned || !s.schema.Taggable() {
		return nil
	}
	names := map[string]string{}
	own := lastSegment(s.schema.Type) + "Name"
	for param, v := range s.query.Like {
		if strings.HasSuffix(param, "Name") && strings.HasSuffix(own, param) && wire.Set(v) {
			names[param] = v.Reveal()
		}
	}
	return names
}
