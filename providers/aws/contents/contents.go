// Package contents counts the data in buckets, tables, log groups, image repositories and queues.
//
// A count of zero permits a delete without an approval for data, so it must be a proof (S25). For example, DynamoDB
// updates a table's ItemCount about every six hours, and a table that got its first item an hour ago still reports 0.
// Only a consistent scan shows that item. docs/dev/aws.md has the source of each rule.
//
// The responses may contain object keys, stream names and item keys. None leaves this package, and package trace omits them.
package contents

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/logevents"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/s3"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// A counter counts the data of one type, given an object's physical ID.
type counter struct {
	unit  string
	count func(ctx context.Context, s *session.Session, physical string) (resource.DataCount, error)
}

const (
	tableType    = "AWS::DynamoDB::Table"
	queueType    = "AWS::SQS::Queue"
	logGroupType = "AWS::Logs::LogGroup"
)

var counters = map[string]counter{
	"AWS::DynamoDB::GlobalTable": {"item", countItems},
	tableType:                    {"item", countItems},
	"AWS::ECR::Repository":       {"image", countImages},
	logGroupType:                 {"stream", countStreams},
	"AWS::S3::Bucket":            {"version", countBucket},
	queueType:                    {"message", countMessages},
}

// timeLimit keeps a count that gets no response from holding up a list of orphans.
const timeLimit = 30 * time.Second

// Count returns what an object holds, or the zero value if its type cannot be counted. After any error, the state is unknown.
func Count(ctx context.Context, s *session.Session, typ, physical string) resource.DataCount {
	c, isCountable := counters[typ]
	if !isCountable {
		return resource.DataCount{}
	}
	h, err := c.count(ctx, s, physical)
	if err != nil {
		h = resource.DataCount{State: resource.ContentsUnknown, Why: err.Error()}
	}
	h.Unit = cmp.Or(h.Unit, c.unit)
	hasNoMessage := typ == queueType && err == nil && h.Count == 0
	h.ShowsNoUse = typ == logGroupType || hasNoMessage
	return h
}

// errIncomplete is for a response that lacks what was asked for. A missing list must not pass for an empty one.
var errIncomplete = errors.New("the response is incomplete")

// call sends a read, and fails unless the response has the member that is wanted.
func call(ctx context.Context, c *api.Client, operation string, members value.Map, wanted string) (value.Map, error) {
	response, _, err := c.Call(ctx, api.Request{Operation: operation, Members: members, Timeout: timeLimit})
	if err == nil && !wire.Set(response[wanted]) {
		err = errIncomplete
	}
	return response, err
}

// ofPage returns the holding for the first page of a list. Even an empty page proves nothing if another follows.
func ofPage(entries int, hasMore bool) resource.DataCount {
	h := resource.DataCount{State: resource.ContainsData, Count: int64(entries)}
	switch {
	case hasMore:
		h.Precision = resource.LowerBound
	case entries == 0:
		h.State = resource.ContainsNothing
	}
	return h
}

// latest returns the latest time that the entries of a list have in a member.
func latest(entries []value.Value, member string) (last time.Time) {
	for _, entry := range entries {
		if at := wire.Time(entry.Get(member)); at.After(last) {
			last = at
		}
	}
	return last
}

// countBucket counts versions and delete markers, either of which makes S3 refuse to delete the bucket. If there are
// none, it counts unfinished multipart uploads, whose parts S3 would delete with the bucket.
func countBucket(ctx context.Context, s *session.Session, bucket string) (resource.DataCount, error) {
	ctx, cancel := context.WithTimeout(ctx, timeLimit)
	defer cancel()
	client := s3.Open(s)
	page, err := client.FirstVersions(ctx, bucket)
	if err != nil {
		return resource.DataCount{}, err
	}
	versions, err := ofS3Page(page, slices.Concat(api.Items(page["Version"]), api.Items(page["DeleteMarker"])), "LastModified")
	if err != nil || !versions.IsEmpty() {
		return versions, err
	}
	page, err = client.FirstUploads(ctx, bucket)
	if err != nil {
		return resource.DataCount{}, err
	}
	uploads, err := ofS3Page(page, api.Items(page["Upload"]), "Initiated")
	if !uploads.IsEmpty() {
		uploads.Unit = "unfinished upload"
	}
	uploads.MayBeWebsite = uploads.IsEmpty() && !client.LacksWebsite(ctx, bucket)
	return uploads, err
}

// ofS3Page returns the holding for the entries of the first page of one of S3's lists. written names their time.
func ofS3Page(page value.Map, entries []value.Value, written string) (resource.DataCount, error) {
	if !wire.Set(page["IsTruncated"]) {
		return resource.DataCount{}, errIncomplete
	}
	hasMore := page["IsTruncated"].IsTrue()
	h := ofPage(len(entries), hasMore)
	if !hasMore { // The list is sorted by key, so a later page may have a later write.
		h.LastWrite = latest(entries, written)
	}
	return h, nil
}

// scanLimit keeps the scan of a table that has just been filled cheap.
const scanLimit = 25

func countItems(ctx context.Context, s *session.Session, name string) (resource.DataCount, error) {
	client := api.Open(s, native.Types[tableType].Service)
	request := value.Map{"TableName": value.Of(name)}
	described, err := call(ctx, client, "DescribeTable", request, "Table")
	if err != nil {
		return resource.DataCount{}, err
	}
	table := described["Table"].Fields()
	if estimate, _ := table["ItemCount"].Int(); estimate > 0 {
		return resource.DataCount{State: resource.ContainsData, Count: estimate, Precision: resource.Estimated}, nil
	}
	request = request.With("Select", value.Of("COUNT")).With("ConsistentRead", value.Of(true)).With("Limit", value.Of(scanLimit))
	page, err := call(ctx, client, "Scan", request, "Count")
	if err != nil {
		return resource.DataCount{}, err
	}
	items, isNumber := page["Count"].Int()
	if !isNumber {
		return resource.DataCount{}, errIncomplete
	}
	h := ofPage(int(items), !wire.Empty(page["LastEvaluatedKey"]))
	isElsewhere := func(replica value.Value) bool { return replica.Fields().Text("RegionName") != s.Region() }
	if h.IsEmpty() && slices.ContainsFunc(table["Replicas"].Items(), isElsewhere) {
		return resource.DataCount{}, words.ReplicaMayHaveItems.With()
	}
	return h, nil
}

// countStreams asks for the streams with the latest events first, so that the first page shows the last write.
func countStreams(ctx context.Context, s *session.Session, group string) (resource.DataCount, error) {
	request := value.Map{"logGroupName": value.Of(group), "orderBy": value.Of("LastEventTime"), "descending": value.Of(true)}
	page, err := call(ctx, api.Open(s, logevents.Service), "DescribeLogStreams", request, "logStreams")
	streams := page["logStreams"].Items()
	h := ofPage(len(streams), page.Text("nextToken") != "")
	h.LastWrite = latest(streams, "lastIngestionTime")
	return h, err
}

// countImages includes archived images, which ECR omits by default.
func countImages(ctx context.Context, s *session.Session, repository string) (resource.DataCount, error) {
	request := value.Map{"repositoryName": value.Of(repository), "filter": wire.Object("imageStatus", "ANY")}
	page, err := call(ctx, api.Open(s, api.ECR), "DescribeImages", request, "imageDetails")
	images := page["imageDetails"].Items()
	hasMore := page.Text("nextToken") != ""
	h := ofPage(len(images), hasMore)
	if !hasMore {
		h.LastWrite = latest(images, "imagePushedAt")
	}
	return h, err
}

// countMessages never reports an empty queue, because SQS's counts must stay at zero for several minutes to mean that.
func countMessages(ctx context.Context, s *session.Session, url string) (resource.DataCount, error) {
	request := value.Map{"QueueUrl": value.Of(url), "AttributeNames": value.Of(wire.MessageCounts())}
	response, err := call(ctx, api.Open(s, native.Types[queueType].Service), "GetQueueAttributes", request, "Attributes")
	return resource.DataCount{State: resource.ContainsData, Count: wire.Messages(response["Attributes"].Fields()), Precision: resource.Estimated}, err
}
