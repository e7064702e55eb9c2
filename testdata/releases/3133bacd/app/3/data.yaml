# Version 4 updates the queue. Version 5 adds a topic, which api imports.
Parameters:
  Version: {Type: String, AllowedValues: ["3", "4", "5"]}
Conditions:
  Is3: !Equals [!Ref Version, "3"]
  Is5: !Equals [!Ref Version, "5"]
Resources:
  Purchases:
    Type: AWS::DynamoDB::Table
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: order, AttributeType: S}]
      KeySchema: [{AttributeName: order, KeyType: HASH}]
  Carts:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: cart, AttributeType: S}]
      KeySchema: [{AttributeName: cart, KeyType: HASH}]
  Jobs:
    Type: AWS::SQS::Queue
    Properties:
      VisibilityTimeout: !If [Is3, 30, 60]
  Events:
    Type: AWS::SNS::Topic
    Condition: Is5
Outputs:
  Orders: {Value: !Ref Purchases, Export: {Name: orders}}
  Carts: {Value: !Ref Carts, Export: {Name: carts}}
  Events: {Condition: Is5, Value: !Ref Events, Export: {Name: events}}
