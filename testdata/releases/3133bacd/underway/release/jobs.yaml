Resources:
  Page:
    Type: AWS::SNS::Topic
    Properties: {TopicName: page, DisplayName: !ImportValue queue}
