Parameters:
  Comment: {Type: String}
Conditions:
  HasSecret: !Not [!Equals [!Ref Comment, public]]
Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Principal: {Service: states.amazonaws.com}, Action: "sts:AssumeRole"}]
  Flow:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      RoleArn: !GetAtt Role.Arn
      DefinitionString: !Sub '{"Comment": "${Comment} ${!Word}", "StartAt": "End", "States": {"End": {"Type": "Succeed"}}}'
      DefinitionSubstitutions: {Word: !If [HasSecret, "{{resolve:secretsmanager:key}}", none]}
  Daily:
    Type: AWS::Events::Rule
    DependsOn: Flow
    Properties: {Description: !Ref Comment, ScheduleExpression: rate(1 day)}
