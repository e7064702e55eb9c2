# notes.yaml.expanded is what aws-sam-translator 1.110.0 made of this template and src/. Without it, the simulated cloud runs the translator.
Transform: AWS::Serverless-2016-10-31
Resources:
  Table:
    Type: AWS::Serverless::SimpleTable
  Notes:
    Type: AWS::Serverless::Function
    Properties:
      CodeUri: src
      Handler: index.handler
      Runtime: nodejs22.x
      Environment: {Variables: {TABLE: !Ref Table}}
      Events:
        Get: {Type: HttpApi, Properties: {Method: GET, Path: "/notes/{id}"}}
Outputs:
  Url: {Value: !GetAtt ServerlessHttpApi.ApiEndpoint}
