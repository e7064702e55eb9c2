package dynamodb

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

const recoveryPath = "ContinuousBackupsDescription.PointInTimeRecoveryDescription"

var (
	describeTTL = native.Op{
		Name:  "DescribeTimeToLive",
		In:    "TimeToLiveDescription",
		Needs: "TimeToLiveDescription.TimeToLiveStatus",
	}
	describeInsights = native.Op{Name: "DescribeContributorInsights", Needs: "ContributorInsightsStatus", Optional: true}
	describeKinesis  = native.Op{
		Name:     "DescribeKinesisStreamingDestination",
		Items:    "KinesisDataStreamDestinations",
		Optional: true,
	}
)

var parts = []native.Part{
	{
		Op:     describeTTL,
		Params: []string{timeToLive},
		Store: func(o *resource.Observation, m value.Map) {
			o.Params[timeToLive] = toggled("Enabled", m["TimeToLiveStatus"], "AttributeName", m["AttributeName"])
		},
	},
	{Op: native.Op{Name: "DescribeContinuousBackups", Needs: recoveryPath}, Params: []string{backups}, Store: storeBackups},
	{
		Op:     describeInsights,
		Params: []string{insights},
		Store: func(o *resource.Observation, m value.Map) {
			o.Params[insights] = insightsOf(m)
		},
	},
	{Op: describeKinesis, Params: []string{kinesis}, Store: storeKinesis, Settles: true},
}

// partsOf reads the policies of the table and its stream, and the contributor insights of each index.
func partsOf(o *resource.Observation) []native.Part {
	all := []native.Part{policyPart(policy, policy, o.Output["Arn"])}
	if arn := o.Output["StreamArn"]; arn.IsSet() {
		all = append(all, policyPart(stream, streamPolicy, arn))
	}
	for i, index := range o.Params[indexes].Items() {
		op := describeInsights
		name := index.Get("IndexName")
		op.Members = func(m value.Map) value.Map { return m.With("IndexName", name) }
		store := func(o *resource.Observation, m value.Map) {
			o.Params[indexes].Items()[i] = value.OfMap(index.Fields().With(insights, insightsOf(m)))
		}
		all = append(all, native.Part{Op: op, Params: []string{indexes}, Path: insightsPath(name.Reveal()), Store: store})
	}
	return all
}

const streamPolicy = stream + "." + policy

func insightsPath(index string) value.Path {
	return value.Path(indexes).Item("IndexName", index).Child(insights)
}

// policyPart reads the resource policy of the table or of its stream into path.
func policyPart(param string, path value.Path, arn value.Value) native.Part {
	op := native.Op{
		Name:    "GetResourcePolicy",
		Needs:   "Policy",
		None:    []string{"PolicyNotFoundException"},
		Members: func(value.Map) value.Map { return value.Map{"ResourceArn": arn} },
	}
	return native.Part{
		Op:     op,
		Params: []string{param},
		Path:   path,
		Store: func(o *resource.Observation, m value.Map) {
			if doc := wire.Parsed(m["Policy"]); doc.Kind() == value.Object {
				o.Params = native.Put(o.Params, string(path)+".PolicyDocument", doc)
			} else if doc.IsSet() {
				o.Gaps[path] = resource.Gap{Kind: resource.GapUndecodable, Reason: "not a JSON document"}
			}
		},
	}
}

// toggled reads a feature with one setting. One that is being turned on or off counts as done.
func toggled(flag string, status value.Value, setting string, v value.Value) value.Value {
	if status.Reveal() != "ENABLED" && status.Reveal() != "ENABLING" {
		return wire.Object(flag, false)
	}
	return value.OfMap(wire.Compact(value.Map{flag: value.Of(true), setting: v}))
}

func insightsOf(m value.Map) value.Value {
	return toggled("Enabled", m["ContributorInsightsStatus"], "Mode", m["ContributorInsightsMode"])
}

func storeBackups(o *resource.Observation, answer value.Map) {
	m := native.Get(answer, recoveryPath).Fields()
	o.Params[backups] = toggled(backupsOn, m["PointInTimeRecoveryStatus"], "RecoveryPeriodInDays", m["RecoveryPeriodInDays"])
}

// storeKinesis keeps the one Kinesis stream that a template can name. With several, the param cannot be compared.
func storeKinesis(o *resource.Observation, answer value.Map) {
	changing := destinations(answer, "ENABLING", "DISABLING", "UPDATING")
	if o.Ready && len(changing) > 0 {
		o.Ready = false
		o.NotReady = "its Kinesis stream is " + changing[0].Text("DestinationStatus")
	}
	active := destinations(answer, "ACTIVE", "ENABLING", "UPDATING")
	switch {
	case len(active) > 1:
		why := fmt.Sprintf("the table writes to %d Kinesis streams, but a template can name only one; disable the others", len(active))
		o.Gaps[kinesis] = resource.Gap{Kind: resource.GapDenied, Reason: why}
	case len(active) == 1:
		o.Params[kinesis] = value.OfMap(wire.Compact(wire.Pick(active[0], []string{"StreamArn", precision})))
	}
}

// destinations returns the Kinesis streams that have one of the statuses.
func destinations(answer value.Map, statuses ...string) (found []value.Map) {
	for _, d := range answer[describeKinesis.Items].Items() {
		if slices.Contains(statuses, d.Fields().Text("DestinationStatus")) {
			found = append(found, d.Fields())
		}
	}
	return found
}

// unavailable allows for a new stream, whose policy cannot be read at first although the table is ACTIVE.
func unavailable(part value.Path, err error) string {
	if session.Gone(err) && part == streamPolicy {
		return "the stream is not visible yet"
	}
	return ""
}

// fromAPI gives a table's description the shape of a template.
func fromAPI(m value.Map) value.Map {
	mode := cmp.Or(m["BillingModeSummary"].Fields().Text(billing), provisioned) // no summary: it was never on demand
	m["Arn"] = m["TableArn"]
	m[billing] = value.Of(mode)
	m["TableClass"] = m["TableClassSummary"].Get("TableClass")
	if seconds, err := strconv.ParseFloat(m.Text("CreationDateTime"), 64); err == nil {
		m["CreationDateTime"] = value.Of(int64(seconds * 1000)) // truncated, as in the identities of existing stores
	}
	if sse := m["SSEDescription"].Fields(); sse != nil && !strings.HasPrefix(sse.Text("Status"), "DISABL") {
		m[encryption] = value.OfMap(value.Map{
			"SSEEnabled":     value.Of(true),
			"SSEType":        sse["SSEType"],
			"KMSMasterKeyId": sse["KMSMasterKeyArn"],
		})
	}
	m["StreamArn"] = m["LatestStreamArn"]
	if !on(m[stream], "StreamEnabled") { // the ARN stays when the stream is turned off
		m = m.Without(stream, "StreamArn")
	}
	deleting := func(index value.Value) bool { return index.Fields().Text("IndexStatus") == "DELETING" }
	m[indexes] = value.Of(slices.DeleteFunc(slices.Clone(m[indexes].Items()), deleting))
	if mode != provisioned { // DynamoDB shows zeros
		m = native.Edit(m.Without(capacity), indexes, func(index value.Map) value.Map { return index.Without(capacity) })
	}
	return withoutEmpty(m)
}

// withoutEmpty drops the empty members of a table and its indexes. DynamoDB refuses them.
func withoutEmpty(m value.Map) value.Map {
	m = native.Edit(m, indexes, bareIndex)
	m = native.Edit(m, localIndexes, bareIndex)
	return wire.Compact(m)
}

// bareIndex is an index as CreateTable and UpdateTable take it.
func bareIndex(index value.Map) value.Map {
	return native.Edit(wire.Compact(index).Without(insights), "Projection", wire.Compact)
}

// ready reports whether the table, its indexes and its encryption have all finished changing.
func ready(answer value.Map) (bool, string) {
	if status := answer.Text("TableStatus"); status != "ACTIVE" {
		return false, "the table is " + status
	}
	for _, index := range answer[indexes].Items() {
		if status := index.Fields().Text("IndexStatus"); status != "ACTIVE" && status != "" {
			return false, "index " + index.Fields().Text("IndexName") + " is " + status
		}
	}
	if answer["SSEDescription"].Fields().Text("Status") == "UPDATING" {
		return false, "its encryption is UPDATING"
	}
	return true, ""
}

// adjust adds what a read says about a table besides its params.
func adjust(o *resource.Observation, answer value.Map) {
	countItems(o, answer)
	o.Backfilling = backfillingIndex(answer)
}

// backfillingIndex returns the name of an index that is being built, if the table is otherwise ready.
func backfillingIndex(answer value.Map) string {
	all := answer[indexes].Items()
	at := slices.IndexFunc(all, func(index value.Value) bool { return index.Fields().Text("IndexStatus") == "CREATING" })
	if at < 0 {
		return ""
	}
	others := slices.Concat(all[:at], all[at+1:])
	if isReady, _ := ready(answer.With(indexes, value.ListOf(others...))); !isReady {
		return ""
	}
	return all[at].Fields().Text("IndexName")
}

// countItems notes how many items the table holds, for the warning before a delete.
func countItems(o *resource.Observation, answer value.Map) {
	if n, _ := answer["ItemCount"].Int(); n != 0 { // a count of zero may be older than the first item
		o.Contents = answer.Text("ItemCount")
	}
}
