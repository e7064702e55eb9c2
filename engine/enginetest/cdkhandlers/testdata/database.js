// An app with a looked-up VPC and hosted zone, and a database whose password rotates.
const { App, Stack, aws_ec2: ec2, aws_rds: rds, aws_route53: route53 } = require('aws-cdk-lib');

const app = new App({ context: require('aws-cdk-lib/recommended-feature-flags.json') });
const stack = new Stack(app, 'Shop', { env: { account: '123456789012', region: 'eu-west-1' } });
const database = new rds.DatabaseInstance(stack, 'Orders', {
  engine: rds.DatabaseInstanceEngine.POSTGRES,
  vpc: ec2.Vpc.fromLookup(stack, 'Vpc', { isDefault: true }),
  vpcSubnets: { subnetType: ec2.SubnetType.PUBLIC },
});
database.addRotationSingleUser();
new route53.CnameRecord(stack, 'Name', {
  zone: route53.HostedZone.fromLookup(stack, 'Zone', { domainName: 'example.org' }),
  recordName: 'orders',
  domainName: database.dbInstanceEndpointAddress,
});
