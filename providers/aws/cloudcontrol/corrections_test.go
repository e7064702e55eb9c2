package cloudcontrol

import (
	"cmp"
	"errors"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// refusedPatch is an edit of one param, and AWS's answers to its tries.
type refusedPatch struct {
	typ, write, declared, read string
	restored                   string // what the engine adds to the declared values
	laterRead                  string // what the reads after the first one show instead
	isSomebodys                bool   // the undeclared values were set outside the template
	refusals                   []*resource.Error
	has, lacks                 string // paths of the model that the last try sends
}

func rejected(messages ...string) (refusals []*resource.Error) {
	for _, message := range messages {
		refusals = append(refusals, &resource.Error{Kind: resource.Rejected, Code: "InvalidRequest", Err: errors.New(message)})
	}
	return refusals
}

func notUpdatable(message string) []*resource.Error {
	return []*resource.Error{{Kind: resource.NeedsReplacement, Code: "NotUpdatable", Err: errors.New(message)}}
}

// lastTry returns the patch that follows the refusals.
func (r refusedPatch) lastTry(t *testing.T) *patch {
	t.Helper()
	p := offline(r.typ)
	read := func(text string) *resource.Observation {
		all := paramsFrom(t, text)
		unlisted := unlistedIn(p.schema, all)
		return &resource.Observation{Params: all.Without(unlisted.Keys()...), Unlisted: unlisted}
	}
	c := resource.Change{
		Write:              []string{r.write},
		Declared:           paramsFrom(t, r.declared),
		Desired:            paramsFrom(t, r.declared),
		Observed:           read(r.read),
		IsSetOnlyByService: func(value.Path) bool { return !r.isSomebodys },
	}
	for name, v := range paramsFrom(t, cmp.Or(r.restored, "{}")) {
		c.Desired[name] = v
		c.Write = append(c.Write, name)
	}
	b := p.build(c)
	c.Observed = read(cmp.Or(r.laterRead, r.read))
	for _, refusal := range r.refusals {
		if next, isNew := b.corrected(refusal); isNew {
			b = p.buildWith(c, next)
		}
	}
	return b
}

// check compares the model that the last try sends with has and lacks.
func (r refusedPatch) check(t *testing.T, name string) {
	t.Helper()
	model := r.lastTry(t).model
	for path := range strings.FieldsSeq(r.has) {
		if len(model.AllAt(value.Path(path))) == 0 {
			t.Errorf("%s: the last try lacks %s: %s", name, path, model)
		}
	}
	for path := range strings.FieldsSeq(r.lacks) {
		if len(model.AllAt(value.Path(path))) > 0 {
			t.Errorf("%s: the last try has %s: %s", name, path, model)
		}
	}
}

func TestARefusalReversesOnlyTheGuessThatItPointsAt(t *testing.T) {
	database := func(r refusedPatch) refusedPatch {
		r.typ, r.write, r.declared = "RDS::DBInstance", "DBInstanceClass", `{"DBInstanceClass":"b","MultiAZ":true,"ApplyImmediately":true}`
		r.read = `{"DBInstanceClass":"a","MultiAZ":true,"DBName":"shop","Iops":3000,"StorageThroughput":125,"Port":"1","LicenseModel":"x",
			"NetworkType":"IPV4","AssociatedRoles":[{"RoleArn":"r"}],"ProcessorFeatures":[],"Newer":[],"NewerSetting":"on"}`
		return r
	}
	hook := &resource.Error{Kind: resource.Rejected, Code: "InvalidRequest", Err: hookError{errors.New("Iops is too high")}}
	for name, r := range map[string]refusedPatch{
		"empty values go, also those that the schema lacks": database(refusedPatch{lacks: "ProcessorFeatures Newer", has: "NewerSetting"}),
		"a named empty value stays": database(refusedPatch{
			refusals: rejected("Updates are not allowed for ProcessorFeatures"), has: "ProcessorFeatures", lacks: "Newer",
		}),
		"a create-only member that the schema lacks stays": database(refusedPatch{
			refusals: notUpdatable("createOnlyProperties [/properties/Newer] cannot be updated"), has: "Newer ApplyImmediately",
		}),
		"NotUpdatable ends the repeats":  database(refusedPatch{refusals: notUpdatable("Iops"), lacks: "ApplyImmediately", has: "Iops"}),
		"a named repeated value stays":   database(refusedPatch{refusals: rejected("ApplyImmediately"), has: "ApplyImmediately"}),
		"one named value goes at a time": database(refusedPatch{refusals: rejected("IOPS or storage throughput"), lacks: "Iops", has: "StorageThroughput"}),
		"four corrections are the limit": database(refusedPatch{
			refusals: rejected("Iops", "StorageThroughput", "Port", "LicenseModel", "NetworkType"), lacks: "Iops LicenseModel", has: "NetworkType",
		}),
		"declared, create-only, shared and unknown values stay": database(refusedPatch{
			refusals: rejected("MultiAZ DBName AssociatedRoles RoleArn NewerSetting"), has: "MultiAZ DBName AssociatedRoles NewerSetting",
		}),
		"somebody's value stays":         database(refusedPatch{refusals: rejected("Iops"), isSomebodys: true, has: "Iops"}),
		"a value that has changed stays": database(refusedPatch{refusals: rejected("Iops"), laterRead: `{"Iops":9000}`, has: "Iops"}),
		"a hook is not evaded":           database(refusedPatch{refusals: []*resource.Error{hook}, has: "Iops"}),
		"a restored value goes": database(refusedPatch{
			refusals: rejected("Iops"), restored: `{"Iops":1000}`, isSomebodys: true, lacks: "Iops",
		}),
		"the innermost member goes from every item": {
			typ: "Lambda::EventSourceMapping", write: "BatchSize", declared: `{"BatchSize":2}`,
			read:     `{"FilterCriteria":{"Filters":[{"Pattern":"a"},{"Pattern":"b"}]}}`,
			refusals: rejected("Value at 'filterCriteria.filters.1.member.pattern' failed to satisfy constraint"),
			has:      "FilterCriteria.Filters[1]", lacks: "FilterCriteria.Filters.Pattern",
		},
		"a member that one item declares stays in all": {
			typ: "Lambda::EventSourceMapping", write: "BatchSize", declared: `{"BatchSize":2,"FilterCriteria":{"Filters":[{},{"Pattern":"b"}]}}`,
			read:     `{"FilterCriteria":{"Filters":[{"Pattern":"b"},{"Pattern":"a"}]}}`,
			refusals: rejected("Pattern"), has: "FilterCriteria.Filters[0].Pattern",
		},
	} {
		r.check(t, name)
	}
}
