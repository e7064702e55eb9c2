# Values that this version records in another form than an earlier release did.
Parameters:
  Office: {Type: String, NoEcho: true}
  Gateway: {Type: String, AllowedValues: [first, second], Default: first}
  Protocol: {Type: String, Default: "6"}
Conditions:
  IsFirst: !Equals [!Ref Gateway, first]
Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {Service: scheduler.amazonaws.com}, Action: "sts:AssumeRole"}]
  Queue: {Type: AWS::SQS::Queue}
  Nightly:
    Type: AWS::Scheduler::Schedule
    Properties:
      ScheduleExpression: rate(1 day)
      StartDate: "2090-01-31T12:00:00Z"
      FlexibleTimeWindow: {Mode: "OFF"}
      Target: {Arn: !GetAtt Queue.Arn, RoleArn: !GetAtt Role.Arn}

  Vpc:
    Type: AWS::EC2::VPC
    Properties: {CidrBlock: 10.9.0.0/16}
  First: {Type: AWS::EC2::InternetGateway}
  Second: {Type: AWS::EC2::InternetGateway}
  Attachment:
    Type: AWS::EC2::VPCGatewayAttachment
    Properties: {VpcId: !Ref Vpc, InternetGatewayId: !If [IsFirst, !Ref First, !Ref Second]}
  Address:
    Type: AWS::EC2::EIP
    Properties: {Domain: standard}

  Web:
    Type: AWS::EC2::SecurityGroup
    Properties:
      VpcId: !Ref Vpc
      GroupDescription: web
      SecurityGroupIngress:
        - {IpProtocol: !Ref Protocol, FromPort: 443, ToPort: 443, CidrIp: 10.9.0.0/16}
        - {IpProtocol: "6", FromPort: 22, ToPort: 22, CidrIp: !Ref Office}
        - {IpProtocol: TCP, FromPort: 80, ToPort: 80, CidrIp: 10.9.0.7/16}
      SecurityGroupEgress:
        - {IpProtocol: "-1", FromPort: 0, ToPort: 65535, CidrIp: 10.9.0.0/16}
  Database: # A read shows its own rule and the separate ones.
    Type: AWS::EC2::SecurityGroup
    Properties:
      VpcId: !Ref Vpc
      GroupDescription: database
      SecurityGroupIngress: [{IpProtocol: 6, FromPort: 5432, ToPort: 5432, CidrIp: 10.9.1.0/24}]
  FromWeb:
    Type: AWS::EC2::SecurityGroupIngress
    Properties: {GroupId: !Ref Database, IpProtocol: "6", FromPort: 5432, ToPort: 5432, SourceSecurityGroupId: !Ref Web}
  ToNetwork:
    Type: AWS::EC2::SecurityGroupEgress
    Properties: {GroupId: !Ref Database, IpProtocol: "-1", FromPort: 0, ToPort: 0, CidrIp: 10.9.0.7/16}
