# Sessions has left and is retained. Its user has switched to the new, empty Logins.
Parameters:
  Version: {Type: String, AllowedValues: ["3", "4", "5"]}
Conditions:
  Is5: !Equals [!Ref Version, "5"]
Resources:
  Logins:
    Type: AWS::DynamoDB::Table
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: login, AttributeType: S}]
      KeySchema: [{AttributeName: login, KeyType: HASH}]
  Tables:
    Type: AWS::SSM::Parameter
    Properties:
      Type: StringList
      Value: !Join [",", [!ImportValue orders, !ImportValue carts, !Ref Logins]]
  Release:
    Type: AWS::SSM::Parameter
    Properties: {Type: String, Value: !Ref Version}
  Topic:
    Type: AWS::SSM::Parameter
    Condition: Is5
    Properties: {Type: String, Value: !ImportValue events}
