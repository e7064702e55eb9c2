package resource

import (
	"context"
	"slices"
	"strings"
	"time"
)

// Alarm is the state of a CloudWatch alarm.
type Alarm struct {
	Name, ARN string
	Firing    bool
	Reason    string    // CloudWatch's explanation of the state
	Since     time.Time // when the state began
	// ByDesign is set if nobody is to act when the alarm fires: it only scales something, or its actions are turned off.
	// A deploy that lists the alarm still stops.
	ByDesign bool
	Function string // the physical ID of the AlarmFunctionType whose metric it watches, or ""
}

// AlarmFunctionType is the type of an Alarm's Function.
const AlarmFunctionType = "AWS::Lambda::Function"

// AlarmReader is a Cloud that can read CloudWatch alarms.
type AlarmReader interface {
	// Alarms returns the state of each named alarm, of any alarm type. It omits alarms that do not exist.
	Alarms(ctx context.Context, names []string) ([]Alarm, error)
}

// IsAlarm reports whether a resource type is a CloudWatch alarm. An alarm's physical ID is its name.
func IsAlarm(typ string) bool {
	return slices.Contains([]string{"AWS::CloudWatch::Alarm", "AWS::CloudWatch::CompositeAlarm", "AWS::CloudWatch::LogAlarm"}, typ)
}

// AlarmName extracts the name from an alarm's ARN. If text is not such an ARN, it returns text and false.
func AlarmName(text string) (name string, isARN bool) {
	parts := strings.SplitN(text, ":", 7)
	if len(parts) == 7 && parts[0] == "arn" && parts[2] == "cloudwatch" && parts[5] == "alarm" && parts[6] != "" {
		return parts[6], true
	}
	return text, false
}

// AlarmARN returns the ARN of an alarm in the scope.
func (s Scope) AlarmARN(name string) string {
	return strings.Join([]string{"arn", s.Partition, "cloudwatch", s.Region, s.Account, "alarm", name}, ":")
}

// AlarmScopeMismatch returns the part in which an alarm's ARN differs from the scope, and the scope's own value of it.
// Both are "" for a name, and for an ARN within the scope.
func (s Scope) AlarmScopeMismatch(text string) (part, own string) {
	_, isARN := AlarmName(text)
	switch parts := strings.Split(text, ":"); {
	case !isARN:
	case parts[3] != s.Region:
		return "region", s.Region
	case parts[4] != s.Account:
		return "account", s.Account
	case parts[1] != s.Partition:
		return "partition", s.Partition
	}
	return "", ""
}
