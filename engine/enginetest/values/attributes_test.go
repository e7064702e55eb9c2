//go:build long

package values

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/providers/awssim"
)

const launchTemplate = `
  Template:
    Type: AWS::EC2::LaunchTemplate
    Properties:
      LaunchTemplateData: {ImageId: ami-11111111111111111, InstanceType: %s}`

const versions = launchTemplate + `
  Group:
    Type: AWS::AutoScaling::AutoScalingGroup
    Properties:
      MinSize: "1"
      MaxSize: "2"
      AvailabilityZones: [eu-west-1a]
      LaunchTemplate: {LaunchTemplateId: !Ref Template, Version: !GetAtt Template.LatestVersionNumber}
  Default: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !GetAtt Template.DefaultVersionNumber}}
  ID: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Ref Template}}
Outputs:
  Latest: {Value: !GetAtt Template.LatestVersionNumber}`

// S65
func TestDependentsFollowAMovedAttributeInTheSameRun(t *testing.T) {
	withStack(t, func(s *stack) {
		s.deploy(fmt.Sprintf(versions, "t3.micro"))
		change := s.plan(fmt.Sprintf(versions, "t3.small"))
		s.wantAction(change, "ID", action.Noop)
		for id, want := range map[string]string{"Group": "Template.LatestVersionNumber", "Default": "Template.DefaultVersionNumber"} {
			if it := s.wantAction(change, id, action.Update); !slices.Equal(it.MayFollow, []string{want}) {
				s.Errorf("%s may follow %q, want %s", id, it.MayFollow, want)
			}
		}
		result := s.apply(change)
		s.wantResult(result, "Default", event.Unchanged)
		template := s.object("AWS::EC2::LaunchTemplate").ID
		s.wantProperty("AWS::AutoScaling::AutoScalingGroup", "LaunchTemplate", "map[LaunchTemplateId:"+template+" Version:2]")
		if got := result.Outputs[0].Value.Reveal(); got != "2" {
			s.Errorf("the output is %s", got)
		}
	})
}

func TestAnAttributeThatMovesByItselfIsAChangeOnlyIfItIsUsed(t *testing.T) {
	withStack(t, func(s *stack) {
		template := fmt.Sprintf(launchTemplate, "t3.micro")
		s.write("reclaim.yaml", "ignore: {Template: LaunchTemplateData}")
		s.deploy(template)
		s.move("AWS::EC2::LaunchTemplate", "LaunchTemplateData", map[string]any{"InstanceType": "t3.large"}) // which no read returns
		s.wantProperty("AWS::EC2::LaunchTemplate", "LatestVersionNumber", "2")
		s.wantAction(s.plan(template), "Template", action.Noop)

		result := s.deploy(template + "\nOutputs: {Latest: {Value: !GetAtt Template.LatestVersionNumber}}")
		if got := result.Outputs[0].Value.Reveal(); got != "2" {
			s.Errorf("the output is %s", got)
		}
	})
}

const (
	network = `
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}`
	block = `
  Block: {Type: AWS::EC2::VPCCidrBlock, Properties: {VpcId: !Ref Vpc, AmazonProvidedIpv6CidrBlock: true}}`
	subnet = `
  Between: {Type: AWS::SQS::Queue, DependsOn: Block}
  Subnet:
    Type: AWS::EC2::Subnet
    DependsOn: Between
    Properties:
      VpcId: !Ref Vpc
      CidrBlock: 10.0.0.0/24
      Ipv6CidrBlock: !Select [0, !Cidr [!Select [0, !GetAtt Vpc.Ipv6CidrBlocks], 4, 64]]`
	blocksOutput = `
Outputs:
  Blocks: {Value: !Join [",", !GetAtt Vpc.Ipv6CidrBlocks]}`
)

// S45
func TestAnAttributeIsReadAgainAfterTheResourceThatFillsItIn(t *testing.T) {
	t.Run("first deploy", func(t *testing.T) {
		withStack(t, func(s *stack) { s.deploy(network + block + subnet) })
	})
	t.Run("later", func(t *testing.T) {
		withStack(t, func(s *stack) {
			s.deploy(network)
			s.deploy(network + block + subnet)
		})
	})
}

// S12
func TestAFilledAttributeIsReadUntilItShowsTheFiller(t *testing.T) {
	const second = `
  Second: {Type: AWS::EC2::VPCCidrBlock, Properties: {VpcId: !Ref Vpc, AmazonProvidedIpv6CidrBlock: true}}`
	withStack(t, func(s *stack) {
		s.deploy(network)
		s.cloud.AddFault(awssim.Fault{Operation: "DescribeVpcs", Kind: awssim.Lag, Delay: 5 * time.Second, Times: -1})
		began := time.Now()
		result := s.deploy(network + block + second + subnet + blocksOutput)
		if got := result.Outputs[0].Value.Reveal(); strings.Count(got, "/56") != 2 {
			s.Errorf("the output is %q, want both ranges", got)
		}
		for _, r := range s.cloud.Log() {
			if waited := r.At.Sub(began); r.Operation == "CreateSubnet" && waited >= 30*time.Second {
				s.Errorf("the subnet waited %s, although the reads caught up sooner", waited)
			}
		}
	})
}

func TestAFilledAttributeThatCannotBeReadAgainIsNotUsed(t *testing.T) {
	withStack(t, func(s *stack) {
		const list = `
  List: {Type: AWS::SSM::Parameter, DependsOn: Block, Properties: {Type: String, Value: !Join [",", !GetAtt Vpc.Ipv6CidrBlocks]}}`
		const second = `
  Second: {Type: AWS::EC2::VPCCidrBlock, Properties: {VpcId: !Ref Vpc, AmazonProvidedIpv6CidrBlock: true}}`
		s.deploy(network + second + blocksOutput)
		change := s.plan(network + second + block + list)
		s.cloud.AddFault(awssim.Fault{Operation: "DescribeVpcs", Kind: awssim.Denied, Times: -1})
		result := s.run(change)
		s.wantResult(result, "Block", event.Done)
		s.wantResult(result, "List", event.Failed)
	})
}

func TestAnOutputFollowsTheRemovalOfAFiller(t *testing.T) {
	withStack(t, func(s *stack) {
		const second = `
  Second: {Type: AWS::EC2::VPCCidrBlock, Properties: {VpcId: !Ref Vpc, AmazonProvidedIpv6CidrBlock: true}}`
		two := s.deploy(network + block + second + blocksOutput).Outputs[0].Value.Reveal()
		one := s.deploy(network + block + blocksOutput).Outputs[0].Value.Reveal()
		if len(one) == 0 || len(one) >= len(two) {
			s.Errorf("the output was %q with two blocks, and is %q with one", two, one)
		}
	})
}

const capitals = `
  Subnets:
    Type: AWS::RDS::DBSubnetGroup
    Properties: {DBSubnetGroupName: OrdersNet, DBSubnetGroupDescription: orders, SubnetIds: [subnet-11111111, subnet-22222222]}
  Name: {Type: AWS::SNS::Topic, DependsOn: Subnets, Properties: {DisplayName: %[1]s}}
  Task:
    Type: AWS::ECS::TaskDefinition
    DependsOn: Subnets
    Properties:
      Family: %[1]s
      ContainerDefinitions: [{Name: web, Image: %[2]s}]`

func TestRefGivesWhatAWSReported(t *testing.T) {
	withStack(t, func(s *stack) {
		s.deploy(fmt.Sprintf(capitals, "!Ref Subnets", "web"))
		s.wantProperty("AWS::ECS::TaskDefinition", "Family", "ordersnet")
	})
}

// The first template sends what an earlier release sent for the second.
func TestACorrectedRefIsUpdatedButReplacesNothing(t *testing.T) {
	withStack(t, func(s *stack) {
		s.deploy(fmt.Sprintf(capitals, "OrdersNet", "web"))
		change := s.plan(fmt.Sprintf(capitals, "!Ref Subnets", "web"))
		s.wantAction(change, "Name", action.Update)
		s.wantAction(change, "Task", action.Noop)
		s.apply(change)
		s.wantProperty("AWS::SNS::Topic", "DisplayName", "ordersnet")
		s.wantProperty("AWS::ECS::TaskDefinition", "Family", "OrdersNet")

		s.deploy(fmt.Sprintf(capitals, "!Ref Subnets", "newer"))
		s.wantProperty("AWS::ECS::TaskDefinition", "Family", "ordersnet")
	})
}

func TestARefThatGaveTheWholeKeyReplacesNothing(t *testing.T) {
	const template = `
  Api: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop}}
  Path: {Type: AWS::ApiGateway::Resource, Properties: {RestApiId: !Ref Api, ParentId: !GetAtt Api.RootResourceId, PathPart: orders}}
  Task:
    Type: AWS::ECS::TaskDefinition
    Properties:
      ContainerDefinitions: [{Name: web, Image: web, Command: [{"Fn::Base64": !Sub "%s"}]}]`
	withStack(t, func(s *stack) {
		s.deploy(fmt.Sprintf(template, "serve ${Api} ${Api}|${Path}"))
		s.wantAction(s.plan(fmt.Sprintf(template, "serve ${Api} ${Path}")), "Task", action.Noop)
		s.wantAction(s.plan(fmt.Sprintf(template, "work ${Api} ${Path}")), "Task", action.Replace)
	})
}
