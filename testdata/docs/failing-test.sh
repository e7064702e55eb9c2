# A deployed stack, and an edit that breaks it. The simulated cloud serves no API, so a stand-in for curl plays the shop.
cat >shop.yaml <<'END'
Resources:
  Jobs:
    Type: AWS::SQS::Queue
    Properties: {VisibilityTimeout: 30}
  Errors:
    Type: AWS::CloudWatch::Alarm
    Properties:
      {Namespace: Shop, MetricName: Errors, Statistic: Sum, Period: 60, EvaluationPeriods: 1, Threshold: 0,
       ComparisonOperator: GreaterThanThreshold}
Outputs:
  Url: {Value: "https://shop.example.com"}
END
mkdir "$HOME/bin"
cat >"$HOME/bin/curl" <<'END'
#!/bin/sh
case "$*" in *https://shop.example.com/*) ;; *) exit 3 ;; esac
grep -q 'VisibilityTimeout: 30' shop.yaml && echo '[{"sku": "smoke"}]' && exit
echo 'curl: (22) The requested URL returned error: 500' >&2
exit 22
END
chmod +x "$HOME/bin/curl"
PATH=$HOME/bin:$PATH
reclaim deploy shop --yes --scope 123456789012/eu-west-1
sed -i.old 's/VisibilityTimeout: 30/VisibilityTimeout: 1/' shop.yaml
