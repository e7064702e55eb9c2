Description: The checkout of a shop

Resources:
  Carts:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: carts
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: session, AttributeType: S}]
      KeySchema: [{AttributeName: session, KeyType: HASH}]

  PayKey:
    Type: AWS::SecretsManager::Secret
    Properties:
      GenerateSecretString: {ExcludePunctuation: true}

  ChargeRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal: {Service: lambda.amazonaws.com}
            Action: sts:AssumeRole

  Charge:
    Type: AWS::Lambda::Function
    Properties:
      Role: !GetAtt ChargeRole.Arn
      Runtime: python3.13
      Handler: index.charge
      MemorySize: 128
      Timeout: 3
      RecursiveLoop: Terminate
      Environment:
        Variables:
          PAY_KEY: !Sub "{{resolve:secretsmanager:${PayKey}}}"
      Code:
        ZipFile: |
          def charge(cart, context):
              return sum(cart["prices"])

  Receipts:
    Type: AWS::SQS::Queue
    Properties:
      VisibilityTimeout: 120

  CheckoutApi:
    Type: AWS::ApiGatewayV2::Api
    DependsOn: [Charge, Receipts]
    Properties:
      Name: checkout
      ProtocolType: HTTP
      CorsConfiguration:
        AllowOrigins: ["https://a.example"]
        AllowMethods: [POST]

  CheckoutApiLogs:
    Type: AWS::Logs::LogGroup
    Properties:
      RetentionInDays: 30

  CheckoutStage:
    Type: AWS::ApiGatewayV2::Stage
    Properties:
      ApiId: !Ref CheckoutApi
      StageName: live
