Resources:
  Files: {Type: AWS::S3::Bucket, Properties: {BucketName: shop-files}}
  Jobs: {Type: AWS::SQS::Queue, Properties: {QueueName: shop-jobs}}
