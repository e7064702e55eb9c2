package template

import (
	"cmp"
	"encoding/hex"
	"slices"
	"strings"

	"reclaim/engine/words"
)

// This file prepares a SAM template for CloudFormation's transform, as "sam package" would; see macro.go. The transform
// accepts no local paths. So "CodeUri: src/" becomes the S3 URL to which the deploy will upload that folder, and a
// nested template's path is disguised as a URL until the result comes back. Start at prepareSAM.

const (
	samMacro  = "AWS::Serverless-2016-10-31"
	samPrefix = "AWS::Serverless::"
)

// localTemplateURL carries the path of a nested template through CloudFormation, which takes only URLs. Nothing reads from it.
const localTemplateURL = "https://s3.amazonaws.com/reclaim_local/"

// prepareSAM replaces the local paths and the applications of a template that goes to CloudFormation.
func (p *parser) prepareSAM(root *node) {
	p.checkMappedCode(root)
	for _, global := range root.get("Globals").members() {
		p.localCode(samPrefix+global.key, global)
	}
	root.get("Resources").walk(func(n *node) { // resources may stand inside loops
		typ := n.get("Type")
		props := n.get("Properties")
		if typ == nil {
			return
		}
		p.checkSAMSpelling(typ)
		if typ.text == samPrefix+"HttpApi" {
			p.inlineDefinition(props.get("DefinitionUri"))
		}
		if takesWholeFolder(root, n) {
			props.set("CodeUri", typ.member("", "."))
		}
		p.localCode(typ.text, props)
		switch typ.text {
		case stackType:
			hidePath(props.get("TemplateURL"))
		case samPrefix + "Application":
			hidePath(props.get("Location"))
			p.hideApplication(props.get("Location"))
		case samPrefix + "Function":
			p.checkImage(n)
		}
	})
}

// checkMappedCode refuses the local paths that sam build has moved out of an Fn::ForEach, into a mapping such as
// SAMCodeUriJobs: {mail: {CodeUri: JobMail}}. Nothing would upload that code. sam package replaces the paths with URLs.
func (p *parser) checkMappedCode(root *node) {
	for _, n := range root.find("Mappings.*.*.*") {
		mapping := n.up.up.key
		if strings.HasPrefix(mapping, "SAM"+n.key) && isCodeProperty(n.key) && isLocalPath(n) {
			p.refuse(n, "uploading the local code of resources in Fn::ForEach is", words.HintSAMPackage)
		}
	}
}

// isCodeProperty reports whether any type takes a local path in a property of this name.
func isCodeProperty(name string) bool {
	for _, properties := range codeProperties {
		if slices.ContainsFunc(properties, func(c codeProperty) bool { return c.path == name }) {
			return true
		}
	}
	return false
}

// checkSAMSpelling reports a near miss of one of SAM's types. Any other unknown type is left to the transform, which may be newer.
func (p *parser) checkSAMSpelling(typ *node) {
	kind, isSAM := strings.CutPrefix(typ.text, samPrefix)
	if !isSAM {
		return
	}
	near := Nearest(kind, append(keys(samBaseTypes), "Application", "Connector"))
	if near != "" && near != kind {
		p.fail(typ, words.HintDidYouMean.With(samPrefix+near).String(), words.UnknownType.With(quote(typ.text)))
	}
}

// takesWholeFolder reports whether a resource is a function that names no code. The SAM CLI gives it the template's folder.
func takesWholeFolder(root, resource *node) bool {
	isFunction := resource.get("Type").is(samPrefix + "Function")
	return isFunction && !hasCode(resource.get("Properties")) && !hasCode(root.get("Globals").get("Function"))
}

func hasCode(props *node) bool {
	return cmp.Or(props.get("CodeUri"), props.get("InlineCode"), props.get("ImageUri")) != nil || props.get("PackageType").is("Image")
}

// inlineDefinition turns an HTTP API's DefinitionUri into a DefinitionBody, since Reclaim creates the routes itself.
func (p *parser) inlineDefinition(uri *node) {
	if uri == nil || !uri.isText() {
		return
	}
	call := uri.with(opObject, uri.member("Name", includeMacro))
	call.set("Parameters", uri.with(opObject, uri.member("Location", uri.text)))
	uri.key = "DefinitionBody"
	uri.become(opObject)
	p.include(uri, call)
}

// checkImage refuses a function whose image still has to be built or pushed.
func (p *parser) checkImage(n *node) {
	metadata := n.get("Metadata")
	image := n.get("Properties").get("ImageUri")
	unpublished := image == nil || (image.isText() && !strings.Contains(image.text, ".ecr."))
	if file := metadata.get("Dockerfile"); file != nil && unpublished {
		p.refuse(file, "building the images of a SAM template is", words.HintSAMPackage)
	}
}

// hidePath disguises the local path of a nested template as a URL, so that it survives the expansion.
func hidePath(n *node) {
	if n != nil && n.isText() && !strings.Contains(n.text, "://") {
		n.text = localTemplateURL + hex.EncodeToString([]byte(n.text))
	}
}

// restoreApplications undoes hidePath.
func restoreApplications(root *node) {
	for _, n := range root.find("Resources.*.Properties.TemplateURL") {
		encoded, hidden := strings.CutPrefix(n.text, localTemplateURL)
		if path, err := hex.DecodeString(encoded); hidden && err == nil {
			n.text = string(path)
		}
	}
}

// withoutSAM leaves the plain resources of a template, which can be checked offline.
func withoutSAM(root *node) {
	restoreApplications(root)
	root.get("Resources").walk(func(n *node) {
		n.remove(func(m *node) bool { return m.get("Type") != nil && strings.HasPrefix(m.get("Type").text, samPrefix) })
	})
	for _, n := range root.get("Resources").members() {
		n.remove(func(m *node) bool { return m.key == "Connectors" })
	}
}

// samBaseTypes has the main type that each of SAM's expands to. An application is a nested stack, which is no resource of its own.
var samBaseTypes = map[string]string{
	"Api":          "AWS::ApiGateway::RestApi",
	"Function":     "AWS::Lambda::Function",
	"GraphQLApi":   "AWS::AppSync::GraphQLApi",
	"HttpApi":      "AWS::ApiGatewayV2::Api",
	"LayerVersion": "AWS::Lambda::LayerVersion",
	"SimpleTable":  "AWS::DynamoDB::Table",
	"StateMachine": "AWS::StepFunctions::StateMachine",
}

// CheckNotSAMType refuses one of SAM's types where the type of a planned resource is meant, and says what to write instead.
func CheckNotSAMType(typ string) error {
	kind, isSAM := strings.CutPrefix(typ, samPrefix)
	switch base := samBaseTypes[kind]; {
	case !isSAM:
		return nil
	case base != "":
		return words.SAMTypeExpandsTo.With(typ, base)
	}
	return words.SAMTypeExpands.With(typ)
}
