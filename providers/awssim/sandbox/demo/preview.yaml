Description: The preview of a pull request

Resources:
  PreviewApi:
    Type: AWS::ApiGatewayV2::Api
    Properties:
      Name: preview
      ProtocolType: HTTP
