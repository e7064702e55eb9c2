package awssim

import (
	"cmp"
	_ "embed"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"reclaim/providers/awssim/models"
)

// LimitsHeader is in every response of a cloud that has AWS's rate limits, so that a client paces its calls as it does on AWS.
const LimitsHeader = "X-Reclaim-Sim-Limits"

//go:embed timing.txt
var timingText string

// timingTable is timing.txt, which explains its lines.
type timingTable struct {
	handlers map[string]time.Duration
	changes  map[string]time.Duration
	quotas   map[string]rateLimit
	work     map[string]workTime
	rates    []rateLimit
}

type workTime struct{ likeAWS, quick time.Duration }

type rateLimit struct {
	service, calls string
	perSecond      float64
	burst          int
}

var timing = sync.OnceValue(func() *timingTable {
	table := &timingTable{handlers: map[string]time.Duration{}, changes: map[string]time.Duration{},
		quotas: map[string]rateLimit{}, work: map[string]workTime{}}
	for line := range strings.Lines(timingText) {
		words := strings.Fields(line)
		if len(words) == 0 || strings.HasPrefix(line, "#") {
			continue
		}
		if err := table.add(words); err != nil {
			panic(fmt.Sprintf("awssim: timing.txt: %s: %v", words, err)) // a test reads it whole
		}
	}
	return table
})

func (t *timingTable) add(words []string) error {
	switch kind := words[0]; {
	case kind == "handler" && len(words) == 3:
		d, err := time.ParseDuration(words[2])
		t.handlers[words[1]] = d
		return err
	case kind == "change" && len(words) == 3:
		d, err := time.ParseDuration(words[2])
		t.changes[words[1]] = d
		return err
	case kind == "quota" && len(words) == 4:
		count, countErr := strconv.Atoi(words[2])
		period, periodErr := time.ParseDuration(words[3])
		t.quotas[words[1]] = rateLimit{service: restAPILimit.service, calls: words[1], perSecond: float64(count) / period.Seconds(), burst: count}
		return errors.Join(countErr, periodErr)
	case kind == "work" && len(words) == 4:
		likeAWS, err := time.ParseDuration(words[2])
		quick, quickErr := time.ParseDuration(words[3])
		t.work[words[1]] = workTime{likeAWS, quick}
		return errors.Join(err, quickErr)
	case kind == "rate" && len(words) == 5:
		limit := rateLimit{service: words[1], calls: words[2]}
		_, err := fmt.Sscan(words[3]+" "+words[4], &limit.perSecond, &limit.burst)
		t.rates = append(t.rates, limit)
		return err
	}
	return errors.New("no such kind of line")
}

// HandlerTime returns how long a create through Cloud Control takes with Config.LikeAWS, before Config.Scale.
func HandlerTime(typeName string) time.Duration {
	return cmp.Or(timing().handlers[typeName], otherHandlerTime(typeName))
}

func otherHandlerTime(typeName string) time.Duration {
	return timing().handlers["other"] * time.Duration(models.Of(typeName).Slow)
}

// WorkTime returns how long the work of that name in timing.txt takes with Config.LikeAWS, before Config.Scale.
func WorkTime(name string) time.Duration { return workNamed(name).likeAWS }

func workNamed(name string) workTime {
	work, ok := timing().work[name]
	if !ok {
		panic("awssim: timing.txt has no work named " + name)
	}
	return work
}

// takes returns how long the work of that name in timing.txt takes in this cloud.
func (s *Server) takes(name string) time.Duration {
	if s.cfg.LikeAWS {
		return s.scaled(workNamed(name).likeAWS)
	}
	return s.scaled(workNamed(name).quick)
}

// requestTimes returns how long a Cloud Control request waits for its handler, and how long that then runs.
func (s *Server) requestTimes(r *ResourceRequest) (pending, running time.Duration) {
	if !s.cfg.LikeAWS {
		return s.scaled(pendingTime), s.scaled(handlerTime * time.Duration(models.Of(r.Type).Slow))
	}
	whole := cmp.Or(timing().changes[r.Type], otherHandlerTime(r.Type))
	if r.Operation == "CREATE" {
		whole = HandlerTime(r.Type)
	}
	start := min(timing().handlers["start"], whole)
	return s.scaled(start), s.scaled(whole - start)
}

// bucket names a token bucket.
type bucket struct{ account, region, service, calls string }

// overLimit takes a token for a request, and reports whether there was none. The caller holds the lock.
func (s *Server) overLimit(x *exchange) bool {
	if !s.cfg.LikeAWS {
		return false
	}
	each := "each-read"
	if x.op.changing() {
		each = "each-change"
	}
	rates := timing().rates
	i := slices.IndexFunc(rates, func(l rateLimit) bool {
		return l.service == x.call.service && slices.Contains([]string{x.op.name, each, "all"}, l.calls)
	})
	if i < 0 {
		return false
	}
	limit := rates[i]
	name := bucket{x.call.account, x.call.region, limit.service, limit.calls}
	if limit.calls == each {
		name.calls = x.op.name
	}
	return !s.take(name, limit, x.call.now, 1)
}

// take removes n tokens from a bucket, and reports whether the bucket had them.
func (s *Server) take(name bucket, limit rateLimit, now time.Time, n int) bool {
	if s.buckets[name] == nil {
		s.buckets[name] = rate.NewLimiter(rate.Limit(limit.perSecond/s.cfg.Scale), limit.burst)
	}
	return s.buckets[name].AllowN(now, n)
}

// restAPILimit is that of all operations together, from "Amazon API Gateway quotas" in the developer guide.
var restAPILimit = rateLimit{service: "apigateway", calls: "of handlers", perSecond: 10, burst: 40}

const tooManyRequests = "Too Many Requests (Service: ApiGateway, Status Code: 429)"

// restAPICalls returns how many calls a handler needs at least to write a model. API Gateway has separate operations
// for a method, its integration, and each response of either.
func restAPICalls(model map[string]any) int {
	calls := 1 + len(several(model, "MethodResponses"))
	if integration := asObject(model["Integration"]); len(integration) > 0 {
		calls += 1 + len(several(integration, "IntegrationResponses"))
	}
	return calls
}

// overRestAPILimit takes a token for each call that a type's handler makes to API Gateway, and reports whether there
// were too few. The caller holds the lock.
func (s *Server) overRestAPILimit(c *call, typeName string, calls int) bool {
	if !s.cfg.LikeAWS || !strings.HasPrefix(typeName, "AWS::ApiGateway::") {
		return false
	}
	return !s.take(bucket{c.account, c.region, restAPILimit.service, restAPILimit.calls}, restAPILimit, c.now, calls)
}

// overOwnQuota takes a token from the quota of a request's own operation, and reports whether there was none. The caller
// holds the lock.
func (s *Server) overOwnQuota(c *call, r *ResourceRequest) bool {
	quota, isLimited := timing().quotas[quotaOf(r)]
	if !s.cfg.LikeAWS || !isLimited {
		return false
	}
	return !s.take(bucket{c.account, c.region, quota.service, quota.calls}, quota, c.now, 1)
}

// quotaOf returns the name of a request's quota in timing.txt, or "".
func quotaOf(r *ResourceRequest) string {
	switch r.Operation + " " + r.Type {
	case "CREATE AWS::ApiGateway::Resource":
		return "new-path"
	case "DELETE AWS::ApiGateway::RestApi":
		return "deleted-api"
	case "CREATE AWS::ApiGateway::RestApi":
		endpoints := several(asObject(r.Model["EndpointConfiguration"]), "Types")
		if len(endpoints) == 0 || endpoints[0] == "EDGE" {
			return "new-edge-api"
		}
		return "new-regional-api"
	}
	return ""
}
