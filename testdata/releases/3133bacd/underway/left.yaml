# The release exported this stack to CloudFormation.
Resources:
  Logs:
    Type: AWS::Logs::LogGroup
    Properties: {LogGroupName: /left}
