Parameters:
  Name: {Type: String}
Resources:
  Queue:
    Type: AWS::SQS::Queue
    Properties: {QueueName: !Ref Name}
Outputs:
  Queue: {Value: !GetAtt Queue.QueueName, Export: {Name: queue}}
