package cfn

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/lazy"
)

// "cdk gc" deletes every file and image in the bootstrap bucket and repository that no CloudFormation stack's template
// names. Reclaim deploys nothing through CloudFormation, so the collector would delete the image of a running ECS
// service. An asset list prevents that (S99). For the stack Shop, it is the CloudFormation stack reclaim-keep-Shop:
//
//	{"Description": "… 5f0c…", "Metadata": {"Assets": ["9a1b….zip", "77e2…"]},
//	 "Resources": {"List5f0c…": {"Type": "AWS::CloudFormation::WaitConditionHandle"}}}
//
// It has no BootstrapVersion parameter, so the collector reads it for every qualifier.

// AssetListPrefix starts the name of every asset list.
const AssetListPrefix = "reclaim-keep-"

// CloudFormation's limits for a stack's name, and for a template that a request contains.
const (
	maxStackName = 128
	maxListBytes = 51200
)

// AssetLists is what CloudFormation does for asset lists. Describe and DeleteStack are as in Service.
type AssetLists interface {
	Describe(ctx context.Context, stack string) (*Stack, error)
	Template(ctx context.Context, stack string) ([]byte, error)
	// CreateStack and UpdateStack return once CloudFormation has accepted the request. An update without a template keeps
	// the stack's own, and so changes nothing.
	CreateStack(ctx context.Context, name string, template []byte, tags map[string]string) error
	UpdateStack(ctx context.Context, id string, template []byte) error
	DeleteStack(ctx context.Context, id string) error
}

var notInStackName = lazy.Regexp(`[^-a-zA-Z0-9]`)

// AssetListName returns the name of a stack's asset list. If CloudFormation would refuse the stack's own name as a part
// of it, a hash keeps the result unique.
func AssetListName(stack string) string {
	name := AssetListPrefix + notInStackName().ReplaceAllString(stack, "-")
	if name == AssetListPrefix+stack && len(name) <= maxStackName {
		return name
	}
	sum := sha256.Sum256([]byte(stack))
	suffix := fmt.Sprintf("-%x", sum[:4])
	return name[:min(len(name), maxStackName-len(suffix))] + suffix
}

// IsAssetList reports whether the stack is an asset list, of any store. CloudFormation's listing of stacks has no tags,
// so only the name tells.
func (s *Stack) IsAssetList() bool { return strings.HasPrefix(s.Name, AssetListPrefix) }

// IsReadByCollector reports whether "cdk gc" keeps the assets that the stack's template names.
func (s *Stack) IsReadByCollector() bool {
	return s.Status != "CREATE_FAILED" && !s.InReview() && !strings.HasPrefix(s.Status, "DELETE_")
}

// IsOfStore reports whether one of the stores has tagged the stack.
func (s *Stack) IsOfStore(stores []string) bool {
	return slices.Contains(stores, s.Tags[resource.TagStore])
}

// An AssetList has the S3 keys and image tags of a stack's assets, newest first.
type AssetList []string

// NewAssetList returns a list of as many of the first keys as its template has room for.
func NewAssetList(keys []string) AssetList {
	room := maxListBytes - len(AssetList{}.Template())
	for i, key := range keys {
		room -= len(invariant.Must(json.Marshal(key))) + len(",")
		if room < 0 {
			return keys[:i]
		}
	}
	return keys
}

// ParseAssetList reads a list from its template.
func ParseAssetList(template []byte) (AssetList, error) {
	var parsed struct{ Metadata struct{ Assets AssetList } }
	if err := json.Unmarshal(template, &parsed); err != nil {
		return nil, fmt.Errorf("read the list's template: %w", err)
	}
	return parsed.Metadata.Assets, nil
}

// hash ignores the order of the keys, so that a rollback needs no update.
func (l AssetList) hash() string {
	sum := sha256.Sum256([]byte(strings.Join(slices.Sorted(slices.Values(l)), "\n")))
	return fmt.Sprintf("%x", sum[:8])
}

// description ends with the hash, so that DescribeStacks shows whether the list is current.
func (l AssetList) description() string {
	return "Reclaim lists assets here, so that cdk gc keeps them. This stack creates nothing. List " + l.hash()
}

// Template returns the list's template. The logical ID changes with the list, because CloudFormation refuses an update
// that changes only the template's Metadata.
func (l AssetList) Template() []byte {
	return invariant.Must(json.Marshal(map[string]any{
		"Description": l.description(),
		"Metadata":    map[string]any{"Assets": l},
		"Resources":   map[string]any{"List" + l.hash(): map[string]string{"Type": "AWS::CloudFormation::WaitConditionHandle"}},
	}))
}

// IsIn reports whether a stack has finished applying this list.
func (l AssetList) IsIn(s *Stack) bool { return s.Stable() && s.Description == l.description() }

// Covers reports whether the list has all the keys of another.
func (l AssetList) Covers(other AssetList) bool {
	sorted := slices.Sorted(slices.Values(l))
	return !slices.ContainsFunc(other, func(key string) bool {
		_, isListed := slices.BinarySearch(sorted, key)
		return !isListed
	})
}
