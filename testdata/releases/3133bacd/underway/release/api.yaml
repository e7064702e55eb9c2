Resources:
  Address:
    Type: AWS::SSM::Parameter
    Properties: {Name: /api/queue, Type: String, Value: !ImportValue queue}
