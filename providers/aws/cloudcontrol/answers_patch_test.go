package cloudcontrol

import (
	"encoding/json"
	"maps"
	"slices"
	"testing"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/registry"
)

// Cloud Control applies a patch to a read, and validates the result. So the result must not break the type's schema in a way that the
// template alone does not.
func TestAnswersStayValidWhenTheyArePatched(t *testing.T) {
	validators := map[string]*validator{}
	findings := map[string]map[string]string{} // by type and violation: the first property whose edit showed it
	edits := 0
	for _, a := range readAnswers(t, *answersFile) {
		typ, known := registry.Lookup(a.Type)
		if !known || !typ.Managed() {
			continue
		}
		c, err := newComparison(a)
		if err != nil { // TestAnswersAreComparedByWhatTheyMean reports it.
			continue
		}
		if validators[a.Type] == nil {
			validators[a.Type] = newValidator(t, typ)
			findings[a.Type] = map[string]string{}
		}
		for _, change := range c.edits(t) {
			b := (&provider{schema: c.schema, facts: typ}).build(change)
			if len(b.params) == 0 { // Nothing would be sent.
				continue
			}
			edits++
			ofTemplate := validators[a.Type].violations(t, value.OfMap(change.Desired).Plain())
			for _, violation := range validators[a.Type].violations(t, c.patched(t, b)) {
				if !slices.Contains(ofTemplate, violation) && findings[a.Type][violation] == "" {
					findings[a.Type][violation] = change.Write[0]
				}
			}
		}
	}
	explained := 0
	for _, typ := range slices.Sorted(maps.Keys(findings)) {
		for _, violation := range slices.Sorted(maps.Keys(findings[typ])) {
			if why := harmlessViolations[typ+" "+violation]; why != "" {
				explained++
				t.Logf("%s: %s: %s", typ, violation, why)
				continue
			}
			t.Errorf("INVALID after an edit of %s: %q", findings[typ][violation], typ+" "+violation)
		}
	}
	t.Logf("%d edits of %d types; %d violations are known to be harmless", edits, len(findings), explained)
	if edits == 0 {
		t.Error("no answer has a property to edit")
	}
}

// edits returns a change for each mutable property that the template declares or the read shows.
//
// Each change leads from a made-up value to the real one. The patched read therefore has only values that AWS has accepted or returned.
func (c *comparison) edits(t *testing.T) (changes []resource.Change) {
	t.Helper()
	declared := c.resolved()
	for i := range c.schema.Params {
		f := &c.schema.Params[i]
		before := c.observe(t, c.a.Live)
		read := before.Params[f.Name]
		scalars := leaves(read.Plain())
		if fixed(f) || (len(scalars) == 0 && !declared[f.Name].IsSet()) {
			continue
		}
		desired := declared
		if !declared[f.Name].IsSet() {
			desired = declared.With(f.Name, read)
		}
		earlier := value.Value{} // A value that no read shows is edited by adding it.
		if len(scalars) > 0 {
			earlier = value.Of(change(read.Plain(), scalars[0]))
			before.Params = before.Params.With(f.Name, earlier)
		}
		changes = append(changes, resource.Change{
			Key:      before.Key,
			Desired:  desired,
			Declared: desired,
			Recorded: declared.With(f.Name, earlier),
			Observed: before,
			Write:    []string{f.Name},
		})
	}
	return changes
}

func (c *comparison) observe(t *testing.T, live map[string]any) *resource.Observation {
	t.Helper()
	o, err := observe(c.schema, c.identifier(), marshal(t, live), time.Time{})
	if err != nil {
		t.Fatalf("%s: %v", c.a.Type, err)
	}
	return o
}

// patched returns the real read after a patch. The patch's tests are left out, since they expect the made-up value.
func (c *comparison) patched(t *testing.T, b *patch) (model any) {
	t.Helper()
	steps := slices.DeleteFunc(b.steps, func(s step) bool { return s.Op == "test" })
	document, err := jsonpatch.DecodePatch(marshal(t, steps))
	if err != nil {
		t.Fatal(err)
	}
	text, err := document.Apply(marshal(t, c.a.Live))
	if err != nil {
		t.Fatalf("%s: the patch for %s does not apply: %v", c.a.Type, b.params, err)
	}
	if err := json.Unmarshal(text, &model); err != nil {
		t.Fatal(err)
	}
	return model
}

func marshal(t *testing.T, v any) []byte {
	t.Helper()
	text, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// harmlessViolations explains the violations that need no change of the patch, by type and violation.
var harmlessViolations = map[string]string{
	"AWS::AutoScaling::AutoScalingGroup Tags has the unknown ResourceId":                             ofTheHandler,
	"AWS::AutoScaling::AutoScalingGroup Tags has the unknown ResourceType":                           ofTheHandler,
	"AWS::CloudFront::Distribution has the unknown Staging":                                          notOfCloudControl,
	"AWS::EC2::Instance NetworkInterfaces has both AssociateCarrierIpAddress and NetworkInterfaceId": createOnly,
	"AWS::EC2::Instance NetworkInterfaces has both AssociatePublicIpAddress and NetworkInterfaceId":  createOnly,
	"AWS::EC2::Instance has both NetworkInterfaces and SubnetId":                                     createOnly,
	"AWS::EC2::SecurityGroupIngress has both SourceSecurityGroupId and SourceSecurityGroupName":      nativeType,
	"AWS::EC2::Subnet has both AvailabilityZone and AvailabilityZoneId":                              nativeType,
	"AWS::ElasticLoadBalancingV2::TrustStore has the unknown CaCertificatesBundleSha256":             notOfCloudControl,
	"AWS::Events::Rule has the unknown Id":                                                           nativeType,
	"AWS::Lambda::Function has the unknown CodeSha256":                                               nativeType,
	"AWS::Scheduler::Schedule has the unknown ActionAfterCompletion":                                 nativeType,
	"AWS::StepFunctions::StateMachine LoggingConfiguration has the unknown CreatedAt":                notOfCloudControl,
	"AWS::StepFunctions::StateMachine has the unknown CreationDate":                                  notOfCloudControl,
	"AWS::StepFunctions::StateMachine has the unknown RevisionId":                                    notOfCloudControl,
}

const (
	nativeType        = "Reclaim updates this type through its own service, without a patch"
	createOnly        = "both properties are create-only, so no patch may remove one"
	notOfCloudControl = "only one recording has the member, which its tool or its author seems to have added"
	ofTheHandler      = "every recorded read has the member, and no report says that an update rejects it (not confirmed)"
)
