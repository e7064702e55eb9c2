package cloudcontrol

import (
	"context"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/wire"
)

// LoadBalancing is the API of Elastic Load Balancing v2.
var LoadBalancing = api.Service{
	ID:     "Elastic Load Balancing v2",
	Host:   "elasticloadbalancing",
	Speaks: api.Query("2015-12-01"),
	Codes: map[string]resource.Kind{
		"CertificateNotFound":  resource.NotFound,
		"ListenerNotFound":     resource.NotFound,
		"LoadBalancerNotFound": resource.NotFound,
		"TargetGroupNotFound":  resource.NotFound,
	},
}

// attributesPerCall is the limit of ModifyLoadBalancerAttributes. A read has more attributes than that, and the handler sends them all.
const attributesPerCall = 20

// attributeUpdate sends only the changed attributes of a load balancer, a target group or a listener.
type attributeUpdate struct {
	noun     string            // as in the names of the param and the operation
	defaults map[string]string // see defaultOf
}

func (u attributeUpdate) param() string { return u.noun + "Attributes" }

func (u attributeUpdate) takes(_ *provider, _ resource.Change, param string) bool {
	return param == u.param()
}

func (u attributeUpdate) calls(p *provider, c resource.Change) (calls []resource.Call, _ error) {
	operation := "Modify" + u.param()
	if err := wire.Whole(operation, wire.Pick(c.Desired, c.Write)); err != nil {
		return nil, err
	}
	changed := u.changed(c)
	for keys := range slices.Chunk(slices.Sorted(maps.Keys(changed)), attributesPerCall) {
		sent := map[string]string{}
		for _, key := range keys {
			sent[key] = changed[key]
		}
		attributes := wire.TagList(sent)
		detail := strings.Join(keys, ", ")
		if c.Desired[u.param()].HasSensitive() { // The secret must reach neither the plan nor a trace.
			attributes = attributes.AsSensitive()
			detail = u.param()
		}
		members := value.Map{u.noun + "Arn": value.Of(p.schema.Physical(c.Key)), "Attributes": attributes}
		run := func(ctx context.Context) error {
			_, _, err := api.Open(p.session, LoadBalancing).Call(ctx, api.Request{Operation: operation, Members: members})
			return wire.Conceal(err, c.Desired)
		}
		calls = append(calls, resource.Call{Name: operation, Detail: detail, Params: c.Write, Run: run})
	}
	return calls, nil
}

// changed returns the attributes that must get another value. An attribute that has left the template gets its default.
func (u attributeUpdate) changed(c resource.Change) map[string]string {
	wanted := map[string]string{}
	for key := range attributesOf(c.Recorded[u.param()]) {
		if text, known := u.defaultOf(key, c.Observed.Params); known {
			wanted[key] = text
		}
	}
	maps.Copy(wanted, attributesOf(c.Desired[u.param()]))
	live := attributesOf(c.Observed.Params[u.param()])
	maps.DeleteFunc(wanted, func(key, text string) bool { return live[key] == text })
	return wanted
}

// attributesOf returns a list of Key and Value as a map. Templates also write the values as numbers and booleans.
func attributesOf(list value.Value) map[string]string {
	attributes := map[string]string{}
	for _, item := range list.Items() {
		attributes[item.Get("Key").Reveal()] = item.Get("Value").Reveal()
	}
	return attributes
}

// defaultOf returns the value that an attribute has until somebody sets it. The API cannot unset an attribute.
// If the default is not known, the attribute keeps its value, and the deploy says so.
func (u attributeUpdate) defaultOf(key string, live value.Map) (text string, known bool) {
	if key == crossZone && live.Text("Type") == "application" { // An Application Load Balancer cannot turn it off.
		return "true", true
	}
	// A log's bucket is empty by default too, but the API rejects that value. The bucket is unused once the log is off.
	emptyByDefault := []string{".prefix", ".header_name", ".header_value"}
	if slices.ContainsFunc(emptyByDefault, func(suffix string) bool { return strings.HasSuffix(key, suffix) }) {
		return "", true
	}
	text, known = u.defaults[key]
	return text, known
}

// These defaults are those of recorded reads and of the API model. The ones that depend on the protocol or the scheme are left out.
var (
	loadBalancerDefaults = map[string]string{
		"access_logs.s3.enabled":                                   "false",
		"client_keep_alive.seconds":                                "3600",
		"connection_logs.s3.enabled":                               "false",
		"deletion_protection.enabled":                              "false",
		"dns_record.client_routing_policy":                         "any_availability_zone",
		"health_check_logs.s3.enabled":                             "false",
		"idle_timeout.timeout_seconds":                             "60",
		"routing.http.desync_mitigation_mode":                      "defensive",
		"routing.http.drop_invalid_header_fields.enabled":          "false",
		"routing.http.preserve_host_header.enabled":                "false",
		"routing.http.x_amzn_tls_version_and_cipher_suite.enabled": "false",
		"routing.http.xff_client_port.enabled":                     "false",
		"routing.http.xff_header_processing.mode":                  "append",
		"routing.http2.enabled":                                    "true",
		"secondary_ips.auto_assigned.per_subnet":                   "0",
		"waf.fail_open.enabled":                                    "false",
		"zonal_shift.config.enabled":                               "false",
		crossZone:                                                  "false",
	}
	targetGroupDefaults = map[string]string{
		"deregistration_delay.timeout_seconds":                                           "300",
		"load_balancing.algorithm.anomaly_mitigation":                                    "off",
		"load_balancing.algorithm.type":                                                  "round_robin",
		crossZone:                                                                        "use_load_balancer_configuration",
		"lambda.multi_value_headers.enabled":                                             "false",
		"proxy_protocol_v2.enabled":                                                      "false",
		"slow_start.duration_seconds":                                                    "0",
		"stickiness.app_cookie.duration_seconds":                                         "86400",
		"stickiness.enabled":                                                             "false",
		"stickiness.lb_cookie.duration_seconds":                                          "86400",
		"target_group_health.dns_failover.minimum_healthy_targets.count":                 "1",
		"target_group_health.dns_failover.minimum_healthy_targets.percentage":            "off",
		"target_group_health.unhealthy_state_routing.minimum_healthy_targets.count":      "1",
		"target_group_health.unhealthy_state_routing.minimum_healthy_targets.percentage": "off",
		"target_health_state.unhealthy.connection_termination.enabled":                   "true",
		"target_health_state.unhealthy.draining_interval_seconds":                        "0",
	}
	listenerDefaults = map[string]string{
		"routing.http.response.server.enabled": "true",
		"tcp.idle_timeout.seconds":             "350",
	}
)

const crossZone = "load_balancing.cross_zone.enabled"
