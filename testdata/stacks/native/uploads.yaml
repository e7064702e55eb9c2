Description: Uploads to a bucket reach a function through a queue.
Resources:
  Uploads:
    Type: AWS::S3::Bucket
    DependsOn: MayQueue
    Properties:
      VersioningConfiguration: {Status: Enabled}
      PublicAccessBlockConfiguration: {BlockPublicAcls: true, IgnorePublicAcls: true}
      BucketEncryption:
        ServerSideEncryptionConfiguration: [{ServerSideEncryptionByDefault: {SSEAlgorithm: AES256}}]
      CorsConfiguration:
        CorsRules: [{AllowedMethods: [GET, PUT], AllowedOrigins: ["https://shop.example"], MaxAge: 600}]
      LifecycleConfiguration:
        Rules:
          - {Id: drafts, Status: Enabled, Prefix: drafts/, ExpirationInDays: 30, NoncurrentVersionExpirationInDays: 7}
          - {Id: archive, Status: Enabled, Transitions: [{StorageClass: GLACIER, TransitionInDays: 90}]}
      NotificationConfiguration:
        QueueConfigurations:
          - Event: s3:ObjectCreated:*
            Queue: !GetAtt Work.Arn
            Filter: {S3Key: {Rules: [{Name: suffix, Value: .png}]}}
      WebsiteConfiguration: {IndexDocument: index.html}
      Tags: [{Key: team, Value: media}]
  OnlyTLS:
    Type: AWS::S3::BucketPolicy
    Properties:
      Bucket: !Ref Uploads
      PolicyDocument:
        Version: "2012-10-17"
        Statement:
          - {Effect: Deny, Principal: "*", Action: "s3:*", Resource: !Sub "${Uploads.Arn}/*", Condition: {Bool: {"aws:SecureTransport": "false"}}}
  Work:
    Type: AWS::SQS::Queue
    Properties: {VisibilityTimeout: 120}
  Audit:
    Type: AWS::SQS::Queue
  MayQueue:
    Type: AWS::SQS::QueuePolicy
    Properties:
      Queues: [!Ref Work, !Ref Audit]
      PolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal: {Service: s3.amazonaws.com}
            Action: sqs:SendMessage
            Resource: !GetAtt Work.Arn
            Condition: {StringEquals: {"aws:SourceAccount": !Ref "AWS::AccountId"}}
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]
      Policies:
        - PolicyName: read-work # Lambda checks these permissions when it creates the mapping, even a disabled one.
          PolicyDocument:
            Version: "2012-10-17"
            Statement:
              - Effect: Allow
                Action: ["sqs:ReceiveMessage", "sqs:DeleteMessage", "sqs:GetQueueAttributes"]
                Resource: !GetAtt Work.Arn
  Resize:
    Type: AWS::Lambda::Function
    Properties:
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.handler
      Code: {ZipFile: "def handler(event, context): pass"}
  Feed:
    Type: AWS::Lambda::EventSourceMapping
    Properties: {FunctionName: !Ref Resize, EventSourceArn: !GetAtt Work.Arn, BatchSize: 5, Enabled: false}
Outputs:
  Site: {Value: !GetAtt Uploads.WebsiteURL}
