Parameters:
  Delay: {Type: Number}
Resources:
  Jobs:
    Type: AWS::SQS::Queue
    Properties: {QueueName: jobs, VisibilityTimeout: 30, DelaySeconds: !Ref Delay}
