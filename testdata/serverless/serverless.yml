# The service that state.json describes. The tests never run the framework: a stand-in fills in that file's %WORDS%.
service: kiosk
plugins: [serverless-offline, ./plugins/stamp]
custom:
  unused: ${ssm:/kiosk/unused}
  tags: &tags {team: retail}
provider:
  name: aws
  runtime: nodejs22.x
  region: eu-west-1
  stackTags: *tags
  tracing: {apiGateway: true}
  stackParameters: [{ParameterKey: Till, ParameterValue: '${ssm:/kiosk/till}'}]
  stackPolicy:
    - {Effect: Allow, Principal: '*', Action: 'Update:*', Resource: '*'}
    - {Effect: Deny, Principal: '*', Action: 'Update:Replace', Resource: LogicalResourceId/Sales}
  environment:
    GREETING: welcome
    MAILER: ${ssm:/kiosk/mailer}
    SALES: !Ref Sales
    TILL: !Ref Till
functions:
  sell:
    handler: index.sell
    description: sells through ${ssm:/kiosk/mailer}
    events: [{http: POST /}]
resources:
  Parameters:
    Till: {Type: String}
  Resources:
    Sales: {Type: 'AWS::SQS::Queue', Properties: {QueueName: 'sales-${sls:stage}'}}
