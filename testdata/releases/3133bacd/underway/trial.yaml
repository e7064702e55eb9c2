# The release took this stack on trial while it had only Logs, deployed this template, and planned other Days.
Parameters:
  Days: {Type: Number, Default: 14}
Resources:
  Logs:
    Type: AWS::Logs::LogGroup
    Properties: {LogGroupName: /trial, RetentionInDays: !Ref Days}
  Added:
    Type: AWS::SNS::Topic
