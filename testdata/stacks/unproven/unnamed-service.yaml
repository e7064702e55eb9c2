Description: Resources that Reclaim names in their create requests. The service runs no task, so it costs nothing.

Resources:
  Cluster:
    Type: AWS::ECS::Cluster

  Task:
    Type: AWS::ECS::TaskDefinition
    Properties:
      ContainerDefinitions:
        - {Name: idle, Image: public.ecr.aws/docker/library/busybox:stable, Memory: 32, Essential: true}

  Service:
    Type: AWS::ECS::Service
    Properties: {Cluster: !Ref Cluster, TaskDefinition: !Ref Task, LaunchType: EC2, DesiredCount: 0}

  Targets:
    Type: AWS::ElasticLoadBalancingV2::TargetGroup
    Properties: {TargetType: lambda}
