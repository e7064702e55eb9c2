// Package cfn describes a CloudFormation stack that Reclaim imports, and decides whether that stack can be deleted
// without affecting its resources (S50).
//
// The package only reads: package deploy makes the calls that change something. Start with Read, and with
// ChangeSet.Check, which proves that the import's last step changes no resource. Receiver serves the export to
// CloudFormation, which package cfnexport plans. Reader serves package inspect, which also reads broken and deleted
// stacks. AssetLists serves the stacks that list assets for "cdk gc".
package cfn

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/words"
)

// NestedType is the resource type of a nested stack.
const NestedType = "AWS::CloudFormation::Stack"

// Stack is a stack as CloudFormation describes it.
type Stack struct {
	ID, Name                  string
	ParentID, RootID          string // of a nested stack
	Status, Reason            string
	Description               string
	Protected                 bool
	Parameters, Outputs, Tags map[string]string
	Resolved                  map[string]string // by parameter: what SSM had at the last deploy
	Exports                   []string
	Triggers                  []string      // the ARNs of the alarms that roll an update back
	MonitoringTime            time.Duration // for which they are watched after it

	// Inspect fills in the rest.
	Template  []byte              // after macros
	Resources map[string]Resource // by logical ID
	Importers map[string][]string // by export: the stacks that import it
	Policy    *Policy
	PolicyErr error // why the policy is unknown: the read was denied, or the answer makes no sense

	Path string // in Read's result: what the IDs of its resources begin with, such as "Network/"
}

// Resource is one resource of a Stack.
type Resource struct{ Type, Physical, Status string }

// Service is CloudFormation.
type Service interface {
	// Describe takes a name or an ID. It returns nil for a stack that does not exist or was deleted.
	Describe(ctx context.Context, stack string) (*Stack, error)
	Inspect(ctx context.Context, s *Stack) error
	// CreateChangeSet proposes another template with the present parameters, and returns the change set's ID.
	CreateChangeSet(ctx context.Context, s *Stack, name string, template []byte) (string, error)
	DescribeChangeSet(ctx context.Context, id string) (ChangeSet, error)
	ExecuteChangeSet(ctx context.Context, id string) error
	DeleteChangeSet(ctx context.Context, id string) error
	DeleteStack(ctx context.Context, id string) error
	Receiver
}

// Read returns a stack and its nested stacks, parents first. What Check refuses stops only an import's last step, so it passes here.
func Read(ctx context.Context, service Service, name string) ([]*Stack, error) {
	return read(ctx, service, name, "")
}

func read(ctx context.Context, service Service, name, path string) ([]*Stack, error) {
	s, err := service.Describe(ctx, name)
	switch {
	case err != nil:
		return nil, err
	case s == nil:
		return nil, words.ImportNoStack.With(name)
	case s.IsAssetList():
		return nil, words.AssetListIsNoApp.With(s.Name)
	case path == "" && s.ParentID != "":
		return nil, words.ImportNested.With(s.Name, NameOf(s.ParentID))
	case !s.Stable():
		return nil, words.ImportUnstable.With(s.Name, s.Status).AsRefusal()
	}
	if err := service.Inspect(ctx, s); err != nil {
		return nil, err
	}
	s.Path = path
	all := []*Stack{s}
	for _, id := range slices.Sorted(maps.Keys(s.Resources)) {
		if r := s.Resources[id]; r.Type == NestedType {
			nested, err := read(ctx, service, r.Physical, path+id+"/")
			if err != nil {
				return nil, err
			}
			all = append(all, nested...)
		}
	}
	return all, nil
}

// ReadRemaining is Read for a stack that an import has checked already. It takes the stacks in any state, and leaves out those that
// are gone or being deleted.
func ReadRemaining(ctx context.Context, service Service, name string) ([]*Stack, error) {
	return readRemaining(ctx, service, name, "")
}

func readRemaining(ctx context.Context, service Service, name, path string) ([]*Stack, error) {
	s, err := service.Describe(ctx, name)
	if err != nil || s == nil || s.IsBeingDeleted() {
		return nil, err
	}
	if err := service.Inspect(ctx, s); err != nil {
		return nil, err
	}
	s.Path = path
	all := []*Stack{s}
	for _, id := range slices.Sorted(maps.Keys(s.Resources)) {
		if r := s.Resources[id]; r.Type == NestedType && r.Physical != "" {
			nested, err := readRemaining(ctx, service, r.Physical, path+id+"/")
			if err != nil {
				return nil, err
			}
			all = append(all, nested...)
		}
	}
	return all, nil
}

// NameOf returns the name in a stack's ID. A name stays as it is.
func NameOf(stack string) string {
	if parts := strings.Split(stack, "/"); len(parts) == 3 {
		return parts[1]
	}
	return stack
}

// Stable reports whether the stack's resources are as its template says, and it can be updated.
func (s *Stack) Stable() bool {
	return slices.Contains([]string{"CREATE_COMPLETE", "UPDATE_COMPLETE", "UPDATE_ROLLBACK_COMPLETE", "IMPORT_COMPLETE",
		"IMPORT_ROLLBACK_COMPLETE"}, s.Status)
}

// RolledBack reports whether the stack's last update has failed, and was undone.
func (s *Stack) RolledBack() bool { return s.Status == "UPDATE_ROLLBACK_COMPLETE" }

// Deleted reports whether only the stack's history is left.
func (s *Stack) Deleted() bool { return s.Status == "DELETE_COMPLETE" }

// IsBeingDeleted reports whether CloudFormation has accepted the stack's delete, and not finished it.
func (s *Stack) IsBeingDeleted() bool { return s.Status == "DELETE_IN_PROGRESS" }

// Busy reports whether CloudFormation is working on the stack.
func (s *Stack) Busy() bool { return strings.HasSuffix(s.Status, "_IN_PROGRESS") }

// Check refuses a stack that CloudFormation would not delete.
func (s *Stack) Check() error {
	if s.Protected {
		return words.ImportProtected.With(s.Name).AsRefusal()
	}
	for _, export := range s.Exports {
		if users := s.Importers[export]; len(users) > 0 {
			return words.ImportExportUsed.With(export, strings.Join(users, ", ")).AsRefusal()
		}
	}
	return nil
}

// Digest changes when CloudFormation adds, removes or replaces a resource.
func (s *Stack) Digest() string {
	sum := sha256.New()
	for _, id := range slices.Sorted(maps.Keys(s.Resources)) {
		fmt.Fprintf(sum, "%q %q %q\n", id, s.Resources[id].Type, s.Resources[id].Physical)
	}
	return fmt.Sprintf("%x", sum.Sum(nil))
}
