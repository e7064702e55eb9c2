// An app that looks up what lookups_account.py creates.
const { App, Stack, aws_ec2: { Vpc }, aws_kms: { Key }, aws_route53: { HostedZone } } = require('aws-cdk-lib');

const stack = new Stack(new App(), 'Lookups', { env: { account: '123456789012', region: 'eu-west-1' } });
Vpc.fromLookup(stack, 'Default', { isDefault: true });
Vpc.fromLookup(stack, 'Abroad', { isDefault: true, region: 'us-east-1' });
Vpc.fromLookup(stack, 'Tagged', { vpcName: 'tagged' });
Vpc.fromLookup(stack, 'ByTier', { vpcName: 'tagged', subnetGroupNameTag: 'tier', returnVpnGateways: false });
Vpc.fromLookup(stack, 'Empty', { tags: { Name: 'empty' } });
const vpcId = require('fs').readFileSync('untagged-vpc.txt', 'utf8');
Vpc.fromLookup(stack, 'Untagged', { vpcId });
HostedZone.fromLookup(stack, 'Public', { domainName: 'example.org' });
HostedZone.fromLookup(stack, 'Private', { domainName: 'example.org.', privateZone: true, vpcId });
Key.fromLookup(stack, 'Key', { aliasName: 'alias/shop' });
Key.fromLookup(stack, 'NoKey', { aliasName: 'alias/none', returnDummyKeyOnMissing: true });
