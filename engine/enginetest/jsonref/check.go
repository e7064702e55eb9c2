package jsonref

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// The objects whose members of type any are explained by the tables above the generated sections.
const (
	replyObject = "Reply"
	eventObject = "Event"
)

// CheckReply fails if what a command printed with --json is not as the page says.
func (p *Page) CheckReply(printed []byte) error { return p.checkJSON(printed, replyObject) }

// CheckEvent fails if a line of --events is not as the page says.
func (p *Page) CheckEvent(line []byte) error { return p.checkJSON(line, eventObject) }

func (p *Page) checkJSON(text []byte, object string) error {
	var v any
	if err := json.Unmarshal(text, &v); err != nil {
		return err
	}
	return p.check("", link(object), v)
}

// check compares the value at a path with a type as the page spells it.
func (p *Page) check(path, typ string, v any) error {
	typ, nullable := strings.CutSuffix(strings.TrimSuffix(typ, optional), orNull)
	item, isList := strings.CutPrefix(typ, listOf)
	entry, isMap := strings.CutPrefix(typ, mapOf)
	mayBeNull := nullable || isList || isMap
	if v == nil && mayBeNull {
		return nil
	}
	if typ == anyType || typ == valueType {
		return nil
	}
	switch v := v.(type) {
	case []any:
		if isList {
			return p.checkList(path, item, v)
		}
	case map[string]any:
		if isMap {
			return p.checkList(path, entry, slices.Collect(maps.Values(v)))
		}
		if object := find(p.objects, linked(typ)); object != nil && !isList {
			return p.checkObject(path, object, v)
		}
	default:
		if !isList && !isMap && p.isScalar(typ, v) {
			return nil
		}
	}
	return fmt.Errorf("%s is %v, but the page says %s", path, v, typ)
}

func (p *Page) isScalar(typ string, v any) bool {
	switch v := v.(type) {
	case bool:
		return typ == "boolean"
	case float64:
		return typ == "number" || typ == "nanoseconds"
	case string:
		if codes := find(p.codes, linked(typ)); codes != nil {
			return v == "" || codes.has(v)
		}
		if typ == "time" {
			_, err := time.Parse(time.RFC3339, v)
			return err == nil
		}
		return typ == "string" || typ == messageType
	}
	return false
}

func (p *Page) checkList(path, typ string, items []any) error {
	for _, item := range items {
		if err := p.check(path+"[]", typ, item); err != nil {
			return err
		}
	}
	return nil
}

func (p *Page) checkObject(path string, object *section, v map[string]any) error {
	types := p.members(object)
	for name := range v {
		if types[name] == "" {
			return fmt.Errorf("%s.%s is no member of %s", path, name, object.name)
		}
	}
	for name, typ := range types {
		member, present := v[name]
		if !present && !strings.HasSuffix(typ, optional) {
			return fmt.Errorf("%s.%s is missing, but not optional in %s", path, name, object.name)
		}
		if !present {
			continue
		}
		if err := p.check(path+"."+name, typ, member); err != nil {
			return err
		}
	}
	switch {
	case object.name == replyObject && v["result"] != nil:
		return p.checkVariant(path+".result", v["result"], fmt.Sprint(v["command"]), anyCommand)
	case object.name == eventObject:
		return p.checkVariant(path+".data", v["data"], fmt.Sprint(v["kind"]))
	}
	return nil
}

// members returns the types of an object's members. Its own hide those of embedded objects, as in encoding/json.
func (p *Page) members(object *section) map[string]string {
	object.resolving.Do(func() { object.types = p.resolveMembers(object) })
	return object.types
}

func (p *Page) resolveMembers(object *section) map[string]string {
	inherited := map[string]string{}
	own := map[string]string{}
	for _, r := range object.rows {
		if r.name == embedded {
			maps.Copy(inherited, p.members(find(p.objects, linked(r.typ))))
		} else {
			own[r.name] = r.typ
		}
	}
	maps.Copy(inherited, own)
	return inherited
}

// anyCommand labels the results that every command can have.
const anyCommand = "any command"

// checkVariant accepts a value that has the type of one of the rows with these labels, in the tables of results and of events.
func (p *Page) checkVariant(path string, v any, labels ...string) error {
	problems := []error{fmt.Errorf("%s fits nothing that the page lists for %q", path, labels[0])}
	for _, cells := range tableRows(p.head) {
		listed := strings.Split(strings.ReplaceAll(cells[0], "`", ""), ", ")
		if !slices.ContainsFunc(listed, func(label string) bool { return slices.Contains(labels, label) }) {
			continue
		}
		err := p.check(path, cells[1], v)
		if err == nil {
			return nil
		}
		problems = append(problems, err)
	}
	return errors.Join(problems...)
}
