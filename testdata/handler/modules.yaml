# Inline handlers that respond through the modules cfnresponse and cfn-response, in each of the usual styles.
Parameters:
  Text: {Type: String}
Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]
  PythonHandler:
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: python
      Environment: {Variables: {TEXT: !Ref Text}} # Each change starts a new log stream, and so changes the default ID.
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.handler
      Timeout: 60
      Code:
        ZipFile: |
          import cfnresponse

          def handler(event, context):
              text = event["ResourceProperties"]["Text"]
              if text == "invalid":
                  cfnresponse.send(event, context, cfnresponse.FAILED, {}, physicalResourceId="fixed", reason="text rejected")
              else:
                  cfnresponse.send(event, context, cfnresponse.SUCCESS, {"Echo": event["RequestType"] + " " + text})
  AsyncHandler:
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: async
      Role: !GetAtt Role.Arn
      Runtime: nodejs22.x
      Handler: index.handler
      Timeout: 60
      Code:
        ZipFile: |
          const { send, SUCCESS } = require('cfn-response');
          exports.handler = async (event, { logStreamName }) => { // Newer runtimes have no context.done.
            const Echo = `${event.RequestType} ${event.ResourceProperties.Text}`;
            await send(event, { logStreamName }, SUCCESS, { Echo }, 'fixed');
          };
  CallbackHandler:
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: callback
      Environment: {Variables: {TEXT: !Ref Text}}
      Role: !GetAtt Role.Arn
      Runtime: nodejs22.x
      Handler: index.handler
      Timeout: 60
      Code:
        ZipFile: |
          const response = require('./cfn-response');
          exports.handler = (event, context) => {
            const Echo = `${event.RequestType} ${event.ResourceProperties.Text}`;
            response.send(event, context, response.SUCCESS, { Echo });
          };
  Python:
    Type: Custom::Echo
    Properties: {ServiceToken: !GetAtt PythonHandler.Arn, ServiceTimeout: 120, Text: !Ref Text}
  Async:
    Type: Custom::Echo
    Properties: {ServiceToken: !GetAtt AsyncHandler.Arn, ServiceTimeout: 120, Text: !Ref Text}
  Callback:
    Type: Custom::Echo
    Properties: {ServiceToken: !GetAtt CallbackHandler.Arn, ServiceTimeout: 120, Text: !Ref Text}
Outputs:
  Echoes: {Value: !Sub "${Python.Echo}, ${Async.Echo}, ${Callback.Echo}"}
