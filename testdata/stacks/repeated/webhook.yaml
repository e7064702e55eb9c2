Description: Once the subscription is confirmed, a read of the topic returns the subscription's endpoint.

Resources:
  Outages:
    Type: AWS::SNS::Topic

  Webhook:
    Type: AWS::SNS::Subscription
    Properties:
      TopicArn: !Ref Outages
      Protocol: https
      Endpoint: https://chat.example.com/hooks/
