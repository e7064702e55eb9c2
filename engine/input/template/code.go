package template

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/asset"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// This file replaces local paths with S3 locations, as "aws cloudformation package" does. For example, a function's
// "Code: ./dist" becomes {S3Bucket: …, S3Key: HASH.zip}, where HASH is that of the folder's content. Edited code
// therefore changes the property. The folder is listed in Graph.Assets, and the deploy uploads it. Start at localCode.

// codeProperty is a property that may name a local path in place of an object in S3, as for "aws cloudformation package".
type codeProperty struct {
	path        string // below Properties; * is every member
	zip         bool
	bucket, key string // the members that name the object; empty where it is an s3:// URL
}

var codeProperties = map[string][]codeProperty{
	"AWS::Serverless::Function":        {{path: "CodeUri", zip: true}},
	"AWS::Serverless::LayerVersion":    {{path: "ContentUri", zip: true}},
	"AWS::Serverless::Api":             {{path: "DefinitionUri"}},
	"AWS::Serverless::StateMachine":    {{path: "DefinitionUri"}},
	"AWS::Serverless::GraphQLApi":      {{path: "SchemaUri"}, {path: "Functions.*.CodeUri"}, {path: "Resolvers.*.*.CodeUri"}},
	"AWS::Lambda::Function":            {{"Code", true, "S3Bucket", "S3Key"}},
	"AWS::Lambda::LayerVersion":        {{"Content", true, "S3Bucket", "S3Key"}},
	"AWS::ApiGateway::RestApi":         {{"BodyS3Location", false, "Bucket", "Key"}},
	"AWS::StepFunctions::StateMachine": {{"DefinitionS3Location", false, "Bucket", "Key"}},

	"AWS::AppSync::GraphQLSchema":         {{path: "DefinitionS3Location"}},
	"AWS::AppSync::Resolver":              resolverCode,
	"AWS::AppSync::FunctionConfiguration": resolverCode,
}

var resolverCode = []codeProperty{
	{path: "CodeS3Location"}, {path: "RequestMappingTemplateS3Location"}, {path: "ResponseMappingTemplateS3Location"},
}

// localCode replaces the local paths in a resource's properties by the objects that the deploy will upload.
func (p *parser) localCode(typ string, props *node) {
	for _, c := range codeProperties[typ] {
		for _, n := range props.find(c.path) {
			switch {
			case !isLocalPath(n):
			case p.binder == nil:
				p.late = true
			case !p.binder.remote():
				p.upload(n, c)
			}
		}
	}
}

// isLocalPath reports whether a property is a text that is neither a URL nor a dynamic reference.
func isLocalPath(n *node) bool {
	if !n.isText() || n.text == "" {
		return false
	}
	return !strings.Contains(n.text, "://") && !strings.Contains(n.text, "{{resolve:")
}

// upload notes a local path as an asset, and makes the property name the object that it will be.
func (p *parser) upload(n *node, c codeProperty) {
	name := codeKey(p.binder.prefix, n.text, c.zip)
	if stored := p.binder.Source; stored != nil {
		c.point(n, asset.Bucket(p.binder.Scope), stored.Code[name])
		return
	}
	a, err := p.binder.localAsset(n.text, c.zip)
	if err != nil {
		p.fail(n, words.HintRelativePaths, words.CodeUnreadable.With(quote(n.text), printable(err.Error())))
	}
	if a.Hash == "" {
		n.unread(n.text)
		return
	}
	p.binder.assets = append(p.binder.assets, a)
	p.binder.sources = append(p.binder.sources, a.Hash)
	p.binder.read.code[name] = a.Key
	c.point(n, a.Store, a.Key)
}

// point makes a property name an object in S3.
func (c codeProperty) point(n *node, bucket, key string) {
	if c.bucket == "" {
		n.kind = value.String
		n.text = "s3://" + bucket + "/" + key
		return
	}
	n.become(opObject, n.member(c.bucket, bucket), n.member(c.key, key))
}

// localAsset describes a local path. Offline it only checks that the path exists.
func (b *binder) localAsset(path string, zip bool) (asset.Asset, error) {
	a := asset.Asset{Name: path, Path: b.localPath(path), Store: asset.Bucket(b.Scope), Region: b.Scope.Region}
	if earlier, ok := b.Earlier.assetAt(a.Path, zip); ok {
		return earlier, nil
	}
	info, err := os.Stat(a.Path)
	if err == nil && info.IsDir() && !zip {
		err = words.AssetNotAFile.With(path)
	}
	if err != nil || b.Scope.Region == "" {
		return a, err
	}
	if b.sums[a.Path].Hash == "" {
		b.sums[a.Path], err = asset.SumOf(a.Path)
	}
	a.Sum = b.sums[a.Path]
	a.Key = b.sums[a.Path].Hash
	a.Zip = zip && (info.IsDir() || !isArchive(path))
	if a.Zip {
		a.Key += ".zip"
	}
	return a, err
}

// assetAt returns the graph's local code at a path. g may be nil.
func (g *Graph) assetAt(path string, zip bool) (_ asset.Asset, ok bool) {
	if g == nil {
		return asset.Asset{}, false
	}
	for _, a := range g.Assets {
		if a.Path == path && (a.Zip == zip || isArchive(path)) {
			return a, true
		}
	}
	return asset.Asset{}, false
}

func isArchive(path string) bool {
	return slices.Contains([]string{".zip", ".jar"}, filepath.Ext(path))
}

// member makes a text member for n, at n's position.
func (n *node) member(key, text string) *node {
	return &node{kind: value.String, key: key, text: text, line: n.line, col: n.col, up: n}
}

// find returns the nodes at a dotted path, in which * is every member.
func (n *node) find(path string) []*node {
	if path == "" {
		return []*node{n}
	}
	var out []*node
	name, rest, _ := strings.Cut(path, ".")
	for _, m := range n.members() {
		if name == "*" || name == m.key {
			out = append(out, m.find(rest)...)
		}
	}
	return out
}
