# A stack that CloudFormation manages.
curl -fsS -d '{"op": "CreateStack", "params": {"StackName": "shop",
  "TemplateBody": "{\"Resources\": {\"Logs\": {\"Type\": \"AWS::Logs::LogGroup\"}}}"}}' $AWS_ENDPOINT_URL/_sim/actions
