# The bad release also adds a queue, whose delete needs the approval for data loss.
Parameters:
  Release: {Type: String}
Conditions:
  HasQueue: !Not [!Equals [!Ref Release, good]]
Resources:
  Mode:
    Type: AWS::SSM::Parameter
    Properties: {Name: /mode, Type: String, Value: !Ref Release}
  Jobs: {Type: AWS::SQS::Queue, Condition: HasQueue}
