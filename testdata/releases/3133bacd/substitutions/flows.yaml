Parameters:
  Comment: {Type: String}
  Key: {Type: String, NoEcho: true}
Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Principal: {Service: states.amazonaws.com}, Action: "sts:AssumeRole"}]
  Plain:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      RoleArn: !GetAtt Role.Arn
      DefinitionString: !Sub '{"Comment": "${Comment} ${!Word}", "StartAt": "End", "States": {"End": {"Type": "Succeed"}}}'
      DefinitionSubstitutions: {Word: public}
  Referenced:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      RoleArn: !GetAtt Role.Arn
      DefinitionString: !Sub '{"Comment": "${Comment} ${!Word}", "StartAt": "End", "States": {"End": {"Type": "Succeed"}}}'
      DefinitionSubstitutions: {Word: "{{resolve:secretsmanager:key}}"}
  Passed:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      RoleArn: !GetAtt Role.Arn
      DefinitionString: !Sub '{"Comment": "${Comment} ${!Word}", "StartAt": "End", "States": {"End": {"Type": "Succeed"}}}'
      DefinitionSubstitutions: {Word: !Ref Key}
  SameText:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      RoleArn: !GetAtt Role.Arn
      DefinitionString: '{"Comment": "${Word} ${Comment}", "StartAt": "End", "States": {"End": {"Type": "Succeed"}}}'
      DefinitionSubstitutions: {Word: "{{resolve:secretsmanager:key}}", Comment: !Ref Comment}
