// An app whose first stack creates what a later stack looks up. Its stages are in two accounts. It has the feature
// flags that "cdk init" sets, with which error annotations also appear in the validation report.
const cdk = require('aws-cdk-lib');
const { aws_ec2: ec2, aws_kms: kms, aws_route53: route53, aws_ssm: ssm } = cdk;

const app = new cdk.App({ context: require('aws-cdk-lib/recommended-feature-flags.json') });
const set = (stack, name, value) => new ssm.CfnParameter(stack, name, { type: 'String', name, value });

function defineStage(name, account) {
  const stage = new cdk.Stage(app, name, { env: { account, region: 'eu-west-1' } });
  const shared = new cdk.Stack(stage, 'Shared');
  new ec2.CfnVPC(shared, 'Vpc', { cidrBlock: '10.0.0.0/16', tags: [{ key: 'Name', value: 'main' }] });
  new route53.PublicHostedZone(shared, 'Zone', { zoneName: 'example.org' });
  new kms.Key(shared, 'Key', { alias: 'shop' });
  set(shared, 'mode', 'live');
  set(shared, 'peers', '["a"]');

  const borrower = new cdk.Stack(stage, 'Borrower');
  const reader = new cdk.Stack(stage, 'Reader');
  set(borrower, 'vpc', ec2.Vpc.fromLookup(reader, 'Vpc', { vpcName: 'main' }).vpcId);
  set(reader, 'zone', route53.HostedZone.fromLookup(reader, 'Zone', { domainName: 'example.org' }).hostedZoneId);
  set(reader, 'key', kms.Key.fromLookup(reader, 'Key', { aliasName: 'alias/shop' }).keyId);
  set(reader, 'allowed', ssm.StringParameter.valueFromLookup(reader, 'peers', '[]'));
  const isLive = ssm.StringParameter.valueFromLookup(reader, 'mode') === 'live';

  set(new cdk.Stack(reader, 'Inner'), 'alarms', isLive ? 'on' : 'off');
  set(new cdk.Stack(stage, 'Branch'), 'backups', isLive ? 'on' : 'off');
  return reader;
}

const production = defineStage('Prod', '210987654321');
set(production, 'image', ec2.MachineImage.lookup({ name: 'web' }).getImage(production).imageId);
set(production, 'place', production.availabilityZones[0]);
defineStage('Beta', '123456789012');
