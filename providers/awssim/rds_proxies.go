package awssim

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"reclaim/providers/awssim/models"
)

// RDS proxies and their target groups are created through Cloud Control. These operations read and change such a group.

const (
	proxyTargetGroupType = "AWS::RDS::DBProxyTargetGroup"
	proxyPool            = "ConnectionPoolConfigurationInfo"
	// registrationTime is how long a new target is registering. AWS takes minutes.
	registrationTime = 500 * time.Millisecond
)

// proxyTargetTypes has the type of the targets in each list of a target group.
var proxyTargetTypes = map[string]string{"DBClusterIdentifiers": "TRACKED_CLUSTER", "DBInstanceIdentifiers": "RDS_INSTANCE"}

func proxyOperations() []operation {
	proxy := []string{"DBProxyName"}
	return []operation{
		{"DescribeDBProxies", nil, (*Server).describeProxies},
		{"DescribeDBProxyTargetGroups", proxy, on((*Server).proxyTargetGroup, (*Server).describeProxyTargetGroups)},
		{"DescribeDBProxyTargets", proxy, on((*Server).proxyTargetGroup, (*Server).describeProxyTargets)},
		{"ModifyDBProxyTargetGroup", proxy, on((*Server).proxyTargetGroup, (*Server).modifyProxyTargetGroup)},
		{"RegisterDBProxyTargets", proxy, on((*Server).proxyTargetGroup, (*Server).registerProxyTargets)},
		{"DeregisterDBProxyTargets", proxy, on((*Server).proxyTargetGroup, (*Server).deregisterProxyTargets)},
	}
}

// describeProxies lists the proxies that target groups name. A template may name a proxy that the simulated cloud lacks.
func (s *Server) describeProxies(c *call) (any, *failure) {
	proxyOf := func(group *Resource) any { return tree{"DBProxyName": group.Model["DBProxyName"]} }
	return tree{"DBProxies": mapped(s.visible(c, proxyTargetGroupType), proxyOf)}, nil
}

// proxyTargetGroup finds the newest target group of the proxy that a call names.
func (s *Server) proxyTargetGroup(c *call) (*Resource, *failure) {
	for _, group := range slices.Backward(s.resources(c, proxyTargetGroupType)) {
		if strings.EqualFold(models.Text(group.Model, "DBProxyName"), c.str("DBProxyName")) {
			return group, nil
		}
	}
	return nil, notFound("DBProxyNotFoundFault", "DBProxy %s not found", c.str("DBProxyName"))
}

func (s *Server) describeProxyTargetGroups(_ *call, group *Resource) (any, *failure) {
	return tree{"TargetGroups": []any{tree{
		"DBProxyName":          group.Model["DBProxyName"],
		"TargetGroupName":      group.Model["TargetGroupName"],
		"TargetGroupArn":       group.ID,
		"ConnectionPoolConfig": group.Model[proxyPool],
	}}}, nil
}

// describeProxyTargets lists the registered databases, and also the instances of a registered cluster.
func (s *Server) describeProxyTargets(c *call, group *Resource) (any, *failure) {
	health := tree{"State": "AVAILABLE"}
	if group.pendingWork(c.now) != "" {
		health = tree{"State": "REGISTERING"}
	}
	var targets []any
	for _, list := range sortedKeys(proxyTargetTypes) {
		for _, id := range texts(group.Model[list]) {
			targets = append(targets, tree{"Type": proxyTargetTypes[list], "RdsResourceId": id, "TargetHealth": health})
		}
	}
	for _, instance := range s.resources(c, dbInstanceType) {
		cluster := models.Text(instance.Model, "DBClusterIdentifier")
		if slices.Contains(texts(group.Model["DBClusterIdentifiers"]), cluster) {
			targets = append(targets, tree{"Type": "RDS_INSTANCE", "RdsResourceId": instance.ID, "TrackedClusterId": cluster})
		}
	}
	return tree{"Targets": targets}, nil
}

// modifyProxyTargetGroup changes the pool settings that the request has, and keeps the others.
func (s *Server) modifyProxyTargetGroup(c *call, group *Resource) (any, *failure) {
	for name, setting := range asObject(c.params["ConnectionPoolConfig"]) {
		switch name {
		case "SessionPinningFilters":
			setting = anyList(texts(setting))
		case "ConnectionBorrowTimeout", "MaxConnectionsPercent", "MaxIdleConnectionsPercent":
			setting = json.Number(mustJSON(number(setting)))
		}
		models.Put(group.Model, proxyPool+"/"+name, setting)
	}
	return tree{}, nil
}

func (s *Server) registerProxyTargets(c *call, group *Resource) (any, *failure) {
	for list := range proxyTargetTypes {
		if len(texts(group.Model[list])) > 0 {
			return nil, reject("DBProxyTargetAlreadyRegisteredFault", "The proxy %s already has a database", c.str("DBProxyName"))
		}
	}
	for list := range proxyTargetTypes {
		group.Model[list] = anyList(texts(c.params[list]))
	}
	s.startWork(c, group, "registering", registrationTime)
	return tree{}, nil
}

func (s *Server) deregisterProxyTargets(c *call, group *Resource) (any, *failure) {
	for list := range proxyTargetTypes {
		stays := func(id string) bool { return !slices.Contains(texts(c.params[list]), id) }
		group.Model[list] = anyList(filter(texts(group.Model[list]), stays))
	}
	return tree{}, nil
}

// refuseProxyTargetRead fails Cloud Control's read of a target group in a used account, and so its update too.
// Source: cloudformation-coverage-roadmap#2132.
func (s *Server) refuseProxyTargetRead(typeName, handler string) *failure {
	reads := handler == "read" || handler == "update" || handler == "list"
	if typeName != proxyTargetGroupType || !reads || !s.cfg.used() {
		return nil
	}
	return reject("GeneralServiceException", "Value null at 'dBProxyName' failed to satisfy constraint: Member must not be null")
}
