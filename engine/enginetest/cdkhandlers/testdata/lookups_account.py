"""Creates the VPCs, hosted zones and key that lookups.js looks up, in the emulator at AWS_ENDPOINT_URL."""
import itertools
import os
import pathlib

import boto3

ec2, kms, route53 = (boto3.client(name, endpoint_url=os.environ["AWS_ENDPOINT_URL"]) for name in ("ec2", "kms", "route53"))
region = ec2.meta.region_name
ranges = (f"10.0.{n}.0/24" for n in itertools.count())


def tag(resource, tags):
    if tags:
        ec2.create_tags(Resources=[resource], Tags=[{"Key": key, "Value": text} for key, text in tags.items()])
    return resource


def add_vpc(**tags):
    return tag(ec2.create_vpc(CidrBlock="10.0.0.0/16")["Vpc"]["VpcId"], tags)


def add_subnet(vpc, zone, tags=None, destination="0.0.0.0/0", **target):
    """With a target, the subnet gets its own route table."""
    subnet = ec2.create_subnet(VpcId=vpc, AvailabilityZone=region + zone, CidrBlock=next(ranges))["Subnet"]["SubnetId"]
    if target:
        table = ec2.create_route_table(VpcId=vpc)["RouteTable"]["RouteTableId"]
        ec2.associate_route_table(RouteTableId=table, SubnetId=subnet)
        ec2.create_route(RouteTableId=table, DestinationCidrBlock=destination, **target)
    return tag(subnet, tags)


add_vpc(Name="empty")

tagged = add_vpc(Name="tagged")
for zone in "cab":
    for name, kind in ("web", "Private"), ("edge", "Public"), ("app", "Private"), ("data", "Isolated"):
        add_subnet(tagged, zone, {"aws-cdk:subnet-name": name, "aws-cdk:subnet-type": kind, "tier": kind.lower()})
vpn = ec2.create_vpn_gateway(Type="ipsec.1")["VpnGateway"]["VpnGatewayId"]
ec2.attach_vpn_gateway(VpcId=tagged, VpnGatewayId=vpn)

untagged = add_vpc()
pathlib.Path("untagged-vpc.txt").write_text(untagged)
internet = ec2.create_internet_gateway()["InternetGateway"]["InternetGatewayId"]
ec2.attach_internet_gateway(VpcId=untagged, InternetGatewayId=internet)
public = add_subnet(untagged, "b", GatewayId=internet)
nat = ec2.create_nat_gateway(SubnetId=public, ConnectivityType="private")["NatGateway"]["NatGatewayId"]
transit = ec2.create_transit_gateway()["TransitGateway"]["TransitGatewayId"]
main = ec2.describe_route_tables(Filters=[{"Name": "vpc-id", "Values": [untagged]}, {"Name": "association.main", "Values": ["true"]}])
ec2.create_route(RouteTableId=main["RouteTables"][0]["RouteTableId"], DestinationCidrBlock="0.0.0.0/0", NatGatewayId=nat)
add_subnet(untagged, "c")
add_subnet(untagged, "a", NatGatewayId=nat)
add_subnet(untagged, "a", TransitGatewayId=transit)
add_subnet(untagged, "a", destination="192.0.2.0/24", GatewayId=internet)
add_subnet(untagged, "b", destination="192.0.2.0/24", NatGatewayId=nat)
add_subnet(untagged, "a", GatewayId=vpn)
ec2.modify_subnet_attribute(SubnetId=add_subnet(untagged, "c"), MapPublicIpOnLaunch={"Value": True})

for name in "example.org", "shop.example.org":
    route53.create_hosted_zone(Name=name, CallerReference=name)
for vpc in tagged, untagged:
    route53.create_hosted_zone(Name="example.org", CallerReference=vpc, HostedZoneConfig={"PrivateZone": True},
                               VPC={"VPCId": vpc, "VPCRegion": region})

kms.create_alias(AliasName="alias/shop", TargetKeyId=kms.create_key()["KeyMetadata"]["KeyId"])
