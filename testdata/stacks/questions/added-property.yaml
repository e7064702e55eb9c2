Description: A user pool whose next release adds properties, and is rolled back. See added-property.yaml.edits.

Resources:
  Users:
    Type: AWS::Cognito::UserPool
    Properties:
      UserPoolTier: LITE
      AdminCreateUserConfig: {AllowAdminCreateUserOnly: true}
