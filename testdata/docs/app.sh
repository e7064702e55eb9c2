# The reader's own template.
cat >app.yaml <<'END'
Parameters:
  Stage: {Type: String, Default: test}
Resources:
  Api:
    Type: AWS::ApiGatewayV2::Api
    Properties: {Name: !Ref AWS::StackName, ProtocolType: HTTP, Description: !Ref Stage}
END
