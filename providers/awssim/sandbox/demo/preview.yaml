Description: The preview of a pull request

Resources:
  Logs:
    Type: AWS::Logs::LogGroup

  PreviewApi:
    Type: AWS::ApiGatewayV2::Api
    Properties:
      Name: preview
      ProtocolType: HTTP

  Worker:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal: {Service: lambda.amazonaws.com}
            Action: sts:AssumeRole
