package awssim

import (
	"io"
	"net/http"
	"strings"
	"testing"
)

// The aws CLI and boto3 speak JSON to CloudWatch, and users fire an alarm with them.
func TestAlarmsAreServedInJSONToo(t *testing.T) {
	_, url := newCloud(t, Config{})
	const fire = `{"AlarmName":"errors","StateValue":"ALARM","StateReason":"x"}`
	for _, s := range []step{
		{"monitoring", "SetAlarmState", fire, 404, `"__type":"ResourceNotFound"`},
		{"monitoring", "PutMetricAlarm", `{"AlarmName":"errors"}`, 200, ""},
		{"monitoring", "SetAlarmState", fire, 200, ""},
		{"monitoring", "DescribeAlarms", `{"AlarmNames":["errors"]}`, 200, `"StateValue":"ALARM"`},
	} {
		header := map[string]string{"X-Amz-Target": "GraniteServiceVersion20100801." + s.ask}
		res, err := http.DefaultClient.Do(testRequest(t, http.MethodPost, url, s.service, s.body, header))
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(res.Body)
		res.Body.Close()
		if err != nil || res.StatusCode != s.status || !strings.Contains(string(body), s.says) {
			t.Fatalf("%s: %d %s, %v\nwant %d and %q", s.ask, res.StatusCode, body, err, s.status, s.says)
		}
	}
}
