Description: A custom resource whose inline handler responds through the module cfnresponse.

Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]
      ManagedPolicyArns: [!Sub "arn:${AWS::Partition}:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole"]
  Handler:
    Type: AWS::Lambda::Function
    Properties:
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.handler
      Timeout: 60
      Code:
        ZipFile: |
          import cfnresponse

          def handler(event, context):
              text = event["ResourceProperties"]["Text"]
              cfnresponse.send(event, context, cfnresponse.SUCCESS, {"Echo": event["RequestType"] + " " + text})
  Echo:
    Type: Custom::Echo
    Properties: {ServiceToken: !GetAtt Handler.Arn, ServiceTimeout: 120, Text: hello}
