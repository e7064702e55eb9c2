# A custom resource that publishes a page in the bucket "site". Its handler answers as AWS's module cfnresponse does: with one PUT that has
# an empty Content-Type. It works only on an emulator, since it does not sign its own calls.
#
# The handler notes each request under began/, and goes on once the test has put an object under go/.
Parameters:
  Text: {Type: String}
Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]
  Publisher:
    Type: AWS::Lambda::Function
    Properties:
      Role: !GetAtt Role.Arn
      Runtime: python3.12
      Handler: index.handler
      Timeout: 300
      Code:
        ZipFile: |
          import json, os, time, urllib.error, urllib.request, uuid

          def call(method, url, body=None):
              request = urllib.request.Request(url, body, {"Content-Type": ""}, method=method)
              urllib.request.urlopen(request).close()

          def site(key):
              return os.environ["AWS_ENDPOINT_URL"] + "/site/" + key

          def await_object(key):
              while True:
                  try:
                      return call("HEAD", site(key))
                  except urllib.error.HTTPError:
                      time.sleep(0.1)

          def work(kind, text):
              call("PUT", site(f"began/{kind}-{text}/{uuid.uuid4()}"), b"began")
              await_object(f"go/{kind}-{text}")
              if kind == "Delete":
                  call("DELETE", site("index.html"))
              elif text == "broken":
                  raise ValueError("this text is broken")
              else:
                  call("PUT", site("index.html"), text.encode())

          def handler(event, context):
              text = event["ResourceProperties"]["Text"]
              answer = {name: event[name] for name in ("StackId", "RequestId", "LogicalResourceId")}
              answer.update(PhysicalResourceId="site/index.html", NoEcho=False)
              try:
                  work(event["RequestType"], text)
                  answer.update(Status="SUCCESS", Reason="see " + context.log_stream_name, Data={"Published": "published " + text})
              except Exception as error:
                  answer.update(Status="FAILED", Reason=str(error), Data={})
              call("PUT", event["ResponseURL"], json.dumps(answer).encode())
  Page:
    Type: Custom::Page
    Properties: {ServiceToken: !GetAtt Publisher.Arn, ServiceTimeout: 900, Text: !Ref Text}
Outputs:
  Published: {Value: !GetAtt Page.Published}
