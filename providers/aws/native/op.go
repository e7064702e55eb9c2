package native

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/aws/smithy-go/encoding/httpbinding"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// Op is one operation of the service.
type Op struct {
	Name         string
	Method, Path string // REST: "GET", "/v2/apis/{ApiId}"
	// By is the output that names the object in a write or delete, in place of the key's last part. It comes from the read before the call.
	By string
	// Fill completes the params right before the call. It may read or wait.
	Fill func(ctx context.Context, params value.Map) (value.Map, error)
	// Members changes the members before they are sent. Request then sets what members cannot say: headers, an XML body.
	Members func(value.Map) value.Map
	Request func(*api.Request)
	// In is the member of the response that holds the object, Items the one that holds a list. A response without it is invalid.
	// A list that is null is empty, because some services return null for every unset member.
	In, Items string
	// Pick takes the object out of a response; nil means that it is not on this page.
	Pick func(answer, address value.Map) value.Map
	// Token and Next name the page token in request and response; both default to NextToken. For a client token, see Schema.TokenLife.
	Token, Next string
	// None are error codes that mean "there is none": an empty response to a read, success for a removal.
	None []string
	// Needs is the dotted path of a member without which a read's response is invalid. Name only a member that has a value
	// in every state of the object. That the API model calls a member required does not show this.
	Needs string
	// Check finds failures inside a successful response.
	Check func(sent, answer value.Map, reply session.Reply) error
	// Then finishes an operation that the service only began, and returns the response that stands for it.
	Then func(ctx context.Context, answer value.Map) (value.Map, error)
	// Optional marks a read that emulators may lack. Their server errors are not retried.
	Optional bool
}

// at fills params into the path, and returns those that are not in it.
func (op Op) at(params value.Map) (path string, rest value.Map) {
	path = op.Path
	for name, v := range params {
		if place := "{" + name + "}"; strings.Contains(path, place) {
			path = strings.ReplaceAll(path, place, httpbinding.EscapePath(v.Reveal(), true))
			params = params.Without(name)
		}
	}
	return path, params
}

// complete returns all params of a call, and refuses those that are only known as a hash.
// Each call of a table passes through here before its values turn into text, so no hash is ever sent.
func (op Op) complete(ctx context.Context, params value.Map) (value.Map, error) {
	if err := wire.Whole(op.Name, params); err != nil || op.Fill == nil {
		return params, err
	}
	params, err := op.Fill(ctx, params)
	if err != nil {
		return nil, err
	}
	return params, wire.Whole(op.Name, params)
}

// object extracts the object from a response, or nil.
func (op Op) object(answer, address value.Map) value.Map {
	if op.In != "" {
		answer = answer[op.In].Fields()
	}
	if op.Pick != nil {
		return op.Pick(answer, address)
	}
	return answer
}

// address returns the members by which operations name the object at key.
func (t *Type) address(ctx context.Context, key resource.Key) (value.Map, error) {
	if t.Address == nil {
		return KeyParams(key), nil
	}
	return t.Address(ctx, KeyParams(key))
}

// addressFor is the address for a call that changes the object that was just read.
func (t *Type) addressFor(ctx context.Context, op Op, key resource.Key, read *resource.Observation) (value.Map, error) {
	at, err := t.address(ctx, key)
	switch {
	case err != nil || op.By == "":
		return at, err
	case wire.Empty(read.Output[op.By]):
		return nil, session.Invalid(op.Name, "the read before it returned no "+op.By)
	}
	return at.Without(t.id()).With(op.By, read.Output[op.By]), nil
}

// call sends one request and validates the response. once turns retries off (S10, S20).
func (t *Type) call(ctx context.Context, op Op, params value.Map, once bool) (value.Map, session.Reply, error) {
	// The first try of an optional read has no retries, because an emulator that lacks it would fail them all.
	answer, reply, err := t.send(ctx, op, params, once || op.Optional)
	transient := resource.Is(err, resource.Throttled) || resource.Is(err, resource.Uncertain)
	if op.Optional && transient && !session.Unserved(err) {
		answer, reply, err = t.send(ctx, op, params, once)
	}
	switch {
	case slices.Contains(op.None, session.Typed(err).Code):
		return value.Map{}, reply, nil
	case err != nil:
	case op.Needs != "" && wire.Empty(Get(answer, op.Needs)):
		err = session.Invalid(op.Name, "the response has no "+op.Needs)
	case op.Check != nil:
		err = op.Check(params, answer, reply)
	case op.Then != nil:
		answer, err = op.Then(ctx, answer)
	}
	return answer, reply, err
}

// send builds the request of an operation and sends it. Its error quotes no secret.
func (t *Type) send(ctx context.Context, op Op, params value.Map, once bool) (value.Map, session.Reply, error) {
	params, err := op.complete(ctx, params)
	if err != nil {
		return nil, session.Reply{}, err
	}
	path, rest := op.at(params)
	r := api.Request{Operation: op.Name, Method: op.Method, Path: path, Members: t.members(rest), Once: once}
	if op.Members != nil {
		r.Members = op.Members(r.Members)
	}
	if op.Request != nil {
		op.Request(&r)
	}
	answer, reply, err := t.Client.Call(ctx, r)
	return answer, reply, wire.Conceal(err, params)
}

// sendOnce sends a request without retries (S10, S20).
func sendOnce(ctx context.Context, c *api.Client, r api.Request) (session.Reply, error) {
	r.Once = true
	_, reply, err := c.Call(ctx, r)
	return reply, err
}

// pages visits each page of a read until visit is done.
func (t *Type) pages(ctx context.Context, op Op, in value.Map, visit func(value.Map, session.Reply) (done bool, err error)) error {
	name := cmp.Or(op.Token, "NextToken")
	return session.Pages(op.Name, name, in, func(in value.Map) (string, error) {
		answer, reply, err := t.call(ctx, op, in, false)
		if err != nil {
			return "", err
		}
		if op.Items != "" && answer[op.Items].Kind() == value.Null {
			answer = answer.With(op.Items, value.ListOf())
		}
		if needed := cmp.Or(op.In, op.Items); needed != "" && !wire.Set(answer[needed]) {
			return "", session.Invalid(op.Name, "the response has no "+needed)
		}
		if done, err := visit(answer, reply); done || err != nil {
			return "", err
		}
		next := answer.Text(t.spell(cmp.Or(op.Next, name)))
		if next == "" && answer["IsTruncated"].IsTrue() {
			return "", session.Invalid(op.Name, "there is another page, but no token to ask for it")
		}
		return next, nil
	})
}

// one reads until a page has the object.
func (t *Type) one(ctx context.Context, op Op, at value.Map) (object value.Map, last session.Reply, err error) {
	found := false
	err = t.pages(ctx, op, at, func(answer value.Map, reply session.Reply) (bool, error) {
		object = op.object(answer, at)
		last = reply
		found = object != nil || op.Pick == nil
		return found, nil
	})
	if err == nil && !found {
		err = MissingAt(last.ServedAt, op.Name, "the response does not list it")
	}
	return object, last, err
}

// All sends a read and joins the lists of all its pages.
func (t *Type) All(ctx context.Context, op Op, at value.Map) (value.Map, error) {
	all := value.Map{}
	err := t.pages(ctx, op, at, func(answer value.Map, _ session.Reply) (bool, error) {
		for name, v := range op.object(answer, at) {
			if v.Kind() == value.List || all[name].Kind() == value.List {
				v = value.ListOf(slices.Concat(api.Items(all[name]), api.Items(v))...)
			}
			all[name] = v
		}
		return false, nil
	})
	return all, err
}

// Rename returns a Members function that renames one member.
func Rename(from, to string) func(value.Map) value.Map {
	return func(m value.Map) value.Map { return m.Without(from).With(to, m[from]) }
}

// First returns the first item of a list that fits, or nil if none does.
func First(list value.Value, fits func(value.Map) bool) value.Map {
	for _, item := range api.Items(list) {
		if fits(item.Fields()) {
			return item.Fields()
		}
	}
	return nil
}
