Parameters:
  WithBatch: {Type: String}
Conditions:
  HasBatch: !Equals [!Ref WithBatch, "yes"]
Resources:
  Web: {Type: AWS::ECS::Cluster}
  Batch: {Type: AWS::ECS::Cluster, Condition: HasBatch}
