package cli

import (
	"errors"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"reclaim/engine/resource"
)

// waitFlags are those that deploy and destroy share.
func (s *session) waitFlags(f *pflag.FlagSet, o *runFlags) {
	f.BoolVar(&o.FullWait, "full-wait", false, "also wait until every change is visible")
	f.Func("timeout", "how long to wait for a type: `TYPE=DURATION`", func(text string) error {
		typ, duration, _ := strings.Cut(text, "=")
		d, err := time.ParseDuration(duration)
		if err != nil || d <= 0 {
			return errors.New("expected TYPE=DURATION, such as AWS::ECS::Service=20m")
		}
		if _, ok := s.Types.Lookup(typ); !ok {
			return s.Types.NotFound(typ)
		}
		if s.app.Timeouts == nil {
			s.app.Timeouts = map[string]time.Duration{}
		}
		s.app.Timeouts[typ] = d
		return nil
	})
}

// waitJSON is a row of `types --waits --json`.
type waitJSON struct {
	Type string `json:"type"`
	resource.Wait
	Deadline       string `json:"deadline"` // a Go duration
	DeleteDeadline string `json:"deleteDeadline"`
}

// listWaits shows the slow types, or those that a word finds.
func (s *session) listWaits(word string) error {
	names := s.Types.Slow()
	if word != "" {
		one, others := s.Types.Find(word)
		names = append([]string{one}, others...)
	}
	var rows []waitJSON
	list := s.Types.Schemas(names)
	for _, sc := range list {
		rows = append(rows, waitJSON{sc.Type, s.Types.Wait(sc.Type), sc.Deadlines.Settle.String(), sc.Deadlines.Delete.String()})
	}
	if len(rows) == 0 {
		return s.Types.NotFound(word)
	}
	s.rep.result, s.rep.text = rows, s.page().Waits(list, s.Types.Wait)
	return nil
}
