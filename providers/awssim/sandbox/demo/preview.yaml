Description: The preview of a pull request

Resources:
  PreviewAlerts:
    Type: AWS::SNS::Topic

  PreviewApi:
    Type: AWS::ApiGatewayV2::Api
    DependsOn: PreviewAlerts
    Properties:
      Name: preview
      ProtocolType: HTTP
