stacks:
  vault:
    template: vault.yaml
    protect: true
    never:
      update: [Motto]
      replace: [AWS::DynamoDB::Table]
      delete: [Keys]
    alarms: [Errors]
    alarm-time: 1s
