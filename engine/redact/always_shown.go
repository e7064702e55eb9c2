package redact

import (
	"net/netip"
	"regexp"
	"slices"
	"strings"

	"reclaim/engine/support/lazy"
)

// An approver cannot judge a plan without certain values, so those show even if their words are not public.

var (
	arn   = lazy.Regexp(`\barn:aws[a-z-]*:[a-z0-9*-]+:[a-z0-9*-]*:[a-z0-9*]*:[\w/:.*+=@$!-]+`)
	awsID = lazy.Regexp(`\b(?:(?:acl|ami|cgw|dopt|eigw|eipalloc|eipassoc|eni|fs|fsap|fsmt|i|igw|lt|nat|pcx|pl|rtb|` +
		`rtbassoc|sg|sgr|snap|subnet|tgw|tgw-attach|tgw-rtb|vgw|vol|vpc|vpce|vpce-svc|vpn)-` +
		`(?:[0-9a-f]{17}|[0-9a-f]{8})|A(?:ROA|IDA)[A-Z0-9]{17})\b`)
	ecrImage     = lazy.Regexp(`\b\d{12}\.dkr\.ecr\.[a-z0-9-]+\.amazonaws\.com(?:\.cn)?/[\w./:@-]+`)
	possibleCIDR = lazy.Regexp(`[0-9A-Fa-f:.]+/\d{1,3}\b`)
)

// withoutIdentifiers removes the ARNs, AWS IDs, ECR images and CIDRs from a text. No key has one of those shapes.
func withoutIdentifiers(text string) string {
	for _, identifier := range []*regexp.Regexp{arn(), awsID(), ecrImage()} {
		text = identifier.ReplaceAllLiteralString(text, " ")
	}
	return possibleCIDR().ReplaceAllStringFunc(text, func(found string) string {
		_, err := netip.ParsePrefix(found)
		if err != nil {
			return found
		}
		return " "
	})
}

// shownProperties lists the values that are recognized by their property, because a key can have the same shape. The
// first pattern matches the end of a place, and the second matches the value.
var shownProperties = []struct{ place, shape func() *regexp.Regexp }{
	{lazy.Regexp(`Port(s|Range)?$`), lazy.Regexp(`^-?\d{1,5}(-\d{1,5})?$`)},
	{lazy.Regexp(`Protocol$`), lazy.Regexp(`^(?i:tcp|udp|icmp(v6)?|-?\d{1,3})$`)},
	{lazy.Regexp(`Image(Uri|Id|Identifier)?$`), lazy.Regexp(`^[\w.-]+(:\d+)?[\w./-]*(:[\w.-]+)?(@sha256:\w+)?$`)},
	{lazy.Regexp(`(Instance|Node)(Types?|Class)$`), lazy.Regexp(`^[a-z0-9-]+(\.[a-z0-9-]+)+$`)},
	{lazy.Regexp(`Sha256$|^(Code|Content)\.S3(Key|ObjectVersion)$`), lazy.Regexp(`^\S+$`)},
	{lazy.Regexp(`(?i)(Account|Owner)(Ids?)?$|^Principal$`), lazy.Regexp(`^\d{12}$`)},
	{lazy.Regexp(`(?i)Org(anization)?Id$`), lazy.Regexp(`^o-[a-z0-9]{10,32}$`)},
	{lazy.Regexp(`(?i)Kms\w*KeyId$`), lazy.Regexp(`^(alias/[\w/-]+|[0-9a-f-]{36}|mrk-[0-9a-f]{32})$`)},
	{lazy.Regexp(`(HostedZone|Api|UserPool|Distribution|Deployment|Authorizer)Id$`), lazy.Regexp(`^[\w-]{6,32}$`)},
	{lazy.Regexp(`(?i)SourceIp$`), lazy.Regexp(`^[0-9a-fA-F]*[.:][0-9a-fA-F.:]+$`)},
	{lazy.Regexp(`^Principal$`), lazy.Regexp(`^[a-z0-9.-]+\.amazonaws\.com$`)},
	{lazy.Regexp(`^Action$`), lazy.Regexp(`^[a-z0-9-]+:[A-Za-z*]+$`)},
	{lazy.Regexp(`(^|\.)Version$`), lazy.Regexp(`^20(08|12)-10-17$`)},
	{lazy.Regexp(`(Policy|Index|Attribute)Name$`), lazy.Regexp(`^\S+$`)},
}

// policyElements are the members of a statement that show. Of a Condition, only the keys show.
var policyElements = []string{"Sid", "Effect", "Action", "NotAction", "Principal", "NotPrincipal", "Resource", "NotResource"}

// nameMembers are the members that have the name in a pair such as {Name: STAGE, Value: prod}.
var nameMembers = []string{"Name", "Key", "name", "key", "HeaderName", "OptionName", "ParameterKey", "ParameterName"}

// place has the names of the members that lead to a value, without the positions in lists.
type place []string

func (p place) child(name string) place { return append(slices.Clip(p), name) }

func (p place) alwaysShows(text string) bool {
	statement := slices.Index(p, "Statement")
	if statement >= 0 && statement+1 < len(p) && slices.Contains(policyElements, p[statement+1]) {
		return true
	}
	if slices.Contains(p, "Variables") { // The user chooses these names, so they say nothing about the value.
		return false
	}
	path := strings.Join(p, ".")
	for _, property := range shownProperties {
		if property.place().MatchString(path) && property.shape().MatchString(text) {
			return true
		}
	}
	return false
}
