package trace

import (
	"net/url"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
)

// What stands in a trace in place of content.
const (
	leftOut = "(left out)"
	hidden  = "(hidden)"
)

// longestText keeps inline code and the like from filling the file.
const longestText = 8 << 10

var (
	// secretBearing matches the operations, and the types of a generic operation, whose purpose is to carry a secret or free text.
	secretBearing = lazy.Regexp(`Secret|Password|AccessKey|ApiKey|LoginProfile|Credential|Token|KeyPair|Parameters?$|` +
		`^(Invoke|Publish)$|LogEvents|Template|Stacks?$|ChangeSet`)
	// dataNaming matches the operations that count or delete what a resource holds. Keys and names there are data, such as customers' names.
	dataNaming = lazy.Regexp(`^(ListObjectVersions|ListMultipartUploads|DeleteObjects?|Scan|DescribeLogStreams|DescribeImages|ListImages)$`)
	// secretMember matches the members that may hold a secret, even in an object that Reclaim does not manage.
	secretMember = lazy.Regexp(`(?i)secret|password|passphrase|credential|private_?key|api_?key|(auth|access|refresh|session|source|security)_?token|` +
		`^token$|variables|^environment$|^userdata$|^zipfile$|^presharedkey$|^headervalue$`)
	// stateMember matches the members whose values are words of the service.
	stateMember = lazy.Regexp(`(Status|ErrorCode|^TypeName|^Operation)$`)
	signedURL   = lazy.Regexp(`(?i)X-Amz-(Signature|Security-Token|Credential)|[?&]Signature=`)
	pathPart    = lazy.Regexp(`[^/?&=]+`)
)

// documentMembers hold a resource's properties as JSON in a text.
var documentMembers = map[string]bool{"DesiredState": true, "Properties": true, "ResourceModel": true, "PatchDocument": true}

// A filter decides what a trace may show (S32).
//
// A stack's secret can come back in any answer: a role's read has the policies that other resources put there. Nor can it be found by its value,
// because a record has only its hash. So the filter shows texts freely only once it has seen stacks, and none of them has a secret. Otherwise it
// shows only the texts that those stacks have in the open anyway.
type filter struct {
	seenStack, seenSecret bool
	open                  map[string]bool
}

// strict reports whether only the texts in open may be shown.
func (f *filter) strict() bool { return f.seenSecret || !f.seenStack }

// notice learns from a stack's values whether it has secrets, and which texts it has in the open.
func (f *filter) notice(all []value.Map) {
	if f.open == nil {
		f.open = map[string]bool{}
	}
	for _, m := range all {
		v := value.OfMap(m)
		if v.HasSecret() || v.HasHash() || v.AwaitsReference() {
			f.seenSecret = true
		}
		v.Walk("", func(_ value.Path, part value.Value) bool {
			if text, plain := part.Str(); plain {
				f.open[text] = true
			}
			return true
		})
	}
}

// addContent adds to a line what may be shown of a call's texts.
func (f *filter) addContent(line *callLine, c Call) {
	typ := c.Request.Fields().Text("TypeName") + c.Answer.Get("ProgressEvent").Fields().Text("TypeName")
	bearsSecrets := secretBearing().MatchString(c.Operation) || secretBearing().MatchString(typ)
	if bearsSecrets || dataNaming().MatchString(c.Operation) {
		line.Request = leftOut
		line.Answer = leftOut
		if c.Operation == "DescribeChangeSet" && !c.Answer.IsNil() {
			line.Answer = summarizeChangeSet(c.Answer.Fields())
		}
		return
	}
	if c.Message != "" {
		line.Message = f.text(c.Message)
	}
	line.Path = f.path(c.Path)
	line.Request = f.value("", c.Request)
	line.Answer = f.value("", c.Answer)
}

// value returns what may be shown of the value of a member.
func (f *filter) value(member string, v value.Value) any {
	switch {
	case v.IsNil():
		return nil
	case v.Sensitive(), secretMember().MatchString(member):
		return hidden
	case v.Kind() == value.List:
		items := make([]any, len(v.Items()))
		for i, item := range v.Items() {
			items[i] = f.value(member, item)
		}
		return items
	case v.Kind() == value.Object:
		return f.object(member, v.Fields())
	case stateMember().MatchString(member):
		return v.Plain()
	}
	if documentMembers[member] {
		if document, err := value.ParseJSON([]byte(v.Reveal())); err == nil {
			return f.value("", document)
		}
	}
	if shown := f.text(v.Reveal()); shown != v.Reveal() {
		return shown
	}
	return v.Plain()
}

func (f *filter) object(member string, members value.Map) map[string]any {
	// In a map of tags the names are the user's texts too.
	namesAreTexts := strings.HasSuffix(strings.ToLower(member), "tags") && !members["Key"].IsSet()
	out := map[string]any{}
	for name, v := range members {
		switch {
		case v.IsNil():
		case namesAreTexts:
			out[f.text(name)] = f.value("", v)
		case name == "value" && members["op"].IsSet(): // a JSON Patch names the member in its path
			out[name] = f.value(members.Text("path"), v)
		default:
			out[name] = f.value(name, v)
		}
	}
	return out
}

func (f *filter) text(text string) string {
	switch {
	case text == "":
		return text
	case f.strict() && !f.open[text], signedURL().MatchString(text):
		return hidden
	case len(text) > longestText:
		return strings.ToValidUTF8(text[:longestText], "") + "…"
	}
	return text
}

func (f *filter) path(path string) string {
	return pathPart().ReplaceAllStringFunc(path, func(part string) string {
		text, err := url.PathUnescape(part)
		if err != nil || f.text(text) != text {
			return hidden
		}
		return part
	})
}
