# A deploy is killed while it has the lock: in its second read, the first after the plan. RUN is its ID.
curl -fsS -d '{"operation": "GetApi", "skip": 1, "kind": "answered-late", "delay": "1h"}' $AWS_ENDPOINT_URL/_sim/faults
reclaim deploy app.yaml --stack orders-prod --parameters Stage=new --yes --scope 123456789012/eu-west-1 >job.log 2>&1 &
until curl -fsS $AWS_ENDPOINT_URL/_sim/log | grep -q answered-late; do sleep 0.1; done
kill -9 $!
wait
RUN=$(reclaim lock show orders-prod | grep -oE '\be-[0-9a-f]{8}' | head -1)
test -n "$RUN"
