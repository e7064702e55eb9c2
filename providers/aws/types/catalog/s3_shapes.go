package catalog

import (
	"strings"
	"time"

	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

// s3Renames maps property names to S3's element names.
var s3Renames = map[string]string{
	"Rules":              "Rule",
	"Rules.Id":           "ID",
	"TagFilters":         "Tag",
	"TagFilter":          "Tag",
	"AccelerationStatus": "Status",

	"ServerSideEncryptionConfiguration": "Rule",
	"ServerSideEncryptionByDefault":     "ApplyServerSideEncryptionByDefault",

	"CorsRules":      "CORSRule",
	"CorsRules.Id":   "ID",
	"AllowedHeaders": "AllowedHeader",
	"AllowedMethods": "AllowedMethod",
	"AllowedOrigins": "AllowedOrigin",
	"ExposedHeaders": "ExposeHeader",
	"MaxAge":         "MaxAgeSeconds",

	"ExpirationDate":                                "Expiration.Date",
	"ExpirationInDays":                              "Expiration.Days",
	"ExpiredObjectDeleteMarker":                     "Expiration.ExpiredObjectDeleteMarker",
	"Transitions":                                   "Transition",
	"TransitionDate":                                "Date",
	"TransitionInDays":                              "Days",
	"NoncurrentVersionTransitions":                  "NoncurrentVersionTransition",
	"NoncurrentVersionTransitions.TransitionInDays": "NoncurrentDays",
	// modernRule rewrites these two. They must not read the elements of the lists above.
	"Transition":                  "-",
	"NoncurrentVersionTransition": "-",

	"DestinationBucketName": "LoggingEnabled.TargetBucket",
	"LogFilePrefix":         "LoggingEnabled.TargetPrefix",
	"TargetObjectKeyFormat": "LoggingEnabled.TargetObjectKeyFormat",

	"LambdaConfigurations": "CloudFunctionConfiguration",
	"QueueConfigurations":  "QueueConfiguration",
	"TopicConfigurations":  "TopicConfiguration",
	"Function":             "CloudFunction",
	"S3Key.Rules":          "FilterRule",

	"ErrorDocument":        "ErrorDocument.Key",
	"IndexDocument":        "IndexDocument.Suffix",
	"RoutingRules":         "RoutingRules.RoutingRule",
	"RedirectRule":         "Redirect",
	"RoutingRuleCondition": "Condition",

	"DataExport.Destination":              "Destination.S3BucketDestination",
	"InventoryConfigurations.Destination": "Destination.S3BucketDestination",
	"BucketArn":                           "Bucket",
	"Enabled":                             "IsEnabled",
	"OptionalFields":                      "OptionalFields.Field",
	"ScheduleFrequency":                   "Schedule.Frequency",
	"Tierings":                            "Tiering",
}

func publicAccess(blocked bool) value.Map {
	v := value.Of(blocked)
	return value.Map{"BlockPublicAcls": v, "BlockPublicPolicy": v, "IgnorePublicAcls": v, "RestrictPublicBuckets": v}
}

// modernBucket rewrites params into the form that reads return.
func modernBucket(params value.Map) value.Map {
	params = native.Edit(params, "LifecycleConfiguration.Rules", modernRule)
	params = native.Edit(params, "NotificationConfiguration", func(m value.Map) value.Map {
		if native.Get(m, "EventBridgeConfiguration.EventBridgeEnabled").Reveal() == "false" {
			return m.Without("EventBridgeConfiguration")
		}
		return m
	})
	params = native.Edit(params, "LoggingConfiguration", func(m value.Map) value.Map {
		if len(m) == 0 { // Even an empty one makes the bucket log to itself, so it must not pass for none.
			return value.Map{"LogFilePrefix": value.Of("")}
		}
		return m
	})
	// A switch that is left out is off, although a new bucket has it on.
	return native.Edit(params, "PublicAccessBlockConfiguration", func(m value.Map) value.Map {
		return native.Join(publicAccess(false), m)
	})
}

// modernRule replaces deprecated properties of a lifecycle rule.
func modernRule(rule value.Map) value.Map {
	for _, old := range []string{"Transition", "NoncurrentVersionTransition"} {
		if wire.Set(rule[old]) {
			list := old + "s"
			items := append([]value.Value{rule[old]}, rule[list].Items()...)
			rule = rule.Without(old).With(list, value.ListOf(items...))
		}
	}
	if days := rule["NoncurrentVersionExpirationInDays"]; wire.Set(days) {
		rule = native.Put(rule.Without("NoncurrentVersionExpirationInDays"), "NoncurrentVersionExpiration.NoncurrentDays", days)
	}
	if rule.Text("ExpiredObjectDeleteMarker") == "false" { // S3 refuses it beside days or a date
		rule = rule.Without("ExpiredObjectDeleteMarker")
	}
	rule = midnight("ExpirationDate")(rule)
	return native.Edit(rule, "Transitions", midnight("TransitionDate"))
}

// midnight drops the milliseconds that S3 adds to a date.
func midnight(name string) func(value.Map) value.Map {
	return func(m value.Map) value.Map {
		if day := wire.Time(value.Of(m.Text(name))); !day.IsZero() {
			return m.With(name, value.Of(day.Format(time.RFC3339)))
		}
		return m
	}
}

// predicates are the conditions by which a rule chooses its objects.
var predicates = []string{"Prefix", "Tag", "ObjectSizeGreaterThan", "ObjectSizeLessThan", "AccessPointArn"}

// intoFilter moves a rule's conditions into its Filter, inside an And if there are several.
func intoFilter(rule value.Map) value.Map {
	filter := value.Map{}
	conditions := 0
	for _, name := range predicates {
		if v := rule[name]; !wire.Empty(v) {
			filter[name] = v
			conditions += len(api.Items(v))
		}
	}
	if conditions > 1 {
		filter = value.Map{"And": value.OfMap(filter)}
	}
	return rule.Without(predicates...).With("Filter", value.OfMap(filter))
}

// outOfFilter is the reverse of intoFilter.
func outOfFilter(rule value.Map) value.Map {
	flat := native.Join(rule, rule["Filter"].Fields())
	return native.Join(flat, native.Get(rule, "Filter.And").Fields())
}

// minimumSize moves the one lifecycle setting that is a header.
func minimumSize(r *api.Request) {
	const path = "LifecycleConfiguration.TransitionDefaultMinimumObjectSize"
	if size := native.Get(r.Members, path); size.IsSet() {
		r.Header["X-Amz-Transition-Default-Minimum-Object-Size"] = size.Reveal()
		r.Members = native.Put(r.Members, path, value.Value{})
	}
}

func sendLifecycle(m value.Map) value.Map { return native.Edit(m, "Rule", intoFilter) }

func lifecycleFromAPI(m value.Map) value.Map {
	m = native.Edit(m, "Rule", outOfFilter)
	m = native.Edit(m, "Rule.Expiration", midnight("Date"))
	return native.Edit(m, "Rule.Transition", midnight("Date"))
}

const inventoryTarget = "Destination.S3BucketDestination"

// sendListed converts one item of the params of addList for a request. listedFromAPI is its reverse.
func sendListed(m value.Map) value.Map {
	m = intoFilter(m)
	if wire.Empty(m["Filter"]) {
		m = m.Without("Filter")
	}
	return native.Edit(m, inventoryTarget, native.Rename("BucketAccountId", "AccountId"))
}

func listedFromAPI(m value.Map) value.Map {
	return native.Edit(outOfFilter(m), inventoryTarget, native.Rename("AccountId", "BucketAccountId"))
}

// sendLogging fills in what S3 requires and templates may leave out: a bucket logs to itself, without a prefix.
func sendLogging(r *api.Request) {
	bucket, _, _ := strings.Cut(strings.TrimPrefix(r.Path, "/"), "?")
	r.Members = native.Edit(r.Members, "LoggingConfiguration.LoggingEnabled", func(target value.Map) value.Map {
		return native.Join(value.Map{"TargetBucket": value.Of(bucket), "TargetPrefix": value.Of("")},
			native.Edit(target, "TargetObjectKeyFormat", emptyElement("SimplePrefix")))
	})
}

func loggingFromAPI(m value.Map) value.Map {
	return native.Edit(m, "LoggingEnabled.TargetObjectKeyFormat", emptyElement("SimplePrefix"))
}

// emptyElement empties an element whose presence alone turns something on.
func emptyElement(name string) func(value.Map) value.Map {
	return func(m value.Map) value.Map {
		if m[name].IsSet() {
			return m.With(name, noFields)
		}
		return m
	}
}

// notificationsFromAPI gives each event its own entry, as templates have it.
func notificationsFromAPI(m value.Map) value.Map {
	for _, kind := range []string{"CloudFunctionConfiguration", "QueueConfiguration", "TopicConfiguration"} {
		var entries []value.Value
		for _, entry := range api.Items(m[kind]) {
			for _, event := range api.Items(entry.Get("Event")) {
				entries = append(entries, value.OfMap(entry.Fields().With("Event", event)))
			}
		}
		if len(entries) > 0 {
			m = m.With(kind, value.ListOf(entries...))
		}
	}
	if m["EventBridgeConfiguration"].IsSet() {
		m = native.Put(m, "EventBridgeConfiguration.EventBridgeEnabled", value.Of(true))
	}
	return m
}

// sendReplication gives an empty prefix to each rule without a filter, because S3 requires one of the two.
func sendReplication(m value.Map) value.Map {
	return native.Edit(m, "Rule", func(rule value.Map) value.Map {
		if rule["Filter"].IsSet() {
			return rule
		}
		return native.Join(value.Map{"Prefix": value.Of("")}, rule)
	})
}
