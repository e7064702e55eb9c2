package awssim

import (
	"fmt"
	"strings"
	"time"

	"reclaim/providers/awssim/models"
)

// An instance runs with the groups and static parameters that it had when it last booted, and is "pending-reboot" while
// it has others. An update through Cloud Control ends with a reboot if the instance's own group is pending, unless
// ApplyImmediately is false. The group of its cluster starts none. Source: shouldReboot in the UpdateHandler of
// aws-cloudformation-resource-providers-rds.

const (
	dbParameterGroupType        = "AWS::RDS::DBParameterGroup"
	dbClusterParameterGroupType = "AWS::RDS::DBClusterParameterGroup"
)

var staticParameters = []string{"binlog_format", "max_connections", "rds.logical_replication", "shared_buffers", "shared_preload_libraries"}

// parameterGroupsOf returns an instance's own group and that of its cluster, by their types. Each may be nil.
func (s *Server) parameterGroupsOf(c *call, instance *Resource) map[string]*Resource {
	named := func(typ string, by *Resource, member string) *Resource {
		if by == nil {
			return nil
		}
		return find(s.resources(c, typ), func(r *Resource) bool { return strings.EqualFold(r.ID, models.Text(by.Model, member)) })
	}
	cluster := named(dbClusterType, instance, "DBClusterIdentifier")
	return map[string]*Resource{
		dbParameterGroupType:        named(dbParameterGroupType, instance, "DBParameterGroupName"),
		dbClusterParameterGroupType: named(dbClusterParameterGroupType, cluster, "DBClusterParameterGroupName"),
	}
}

// bootParametersOf returns what a boot takes from a group, which may be nil.
func bootParametersOf(group *Resource) string {
	if group == nil {
		return ""
	}
	return group.ID + string(mustJSON(copyOf(asObject(group.Model["Parameters"]), staticParameters...)))
}

func (s *Server) startInstance(c *call, instance *Resource) {
	s.startReplication(c, instance)
	s.boot(c, instance)
}

func (s *Server) boot(c *call, instance *Resource) {
	for typ, group := range s.parameterGroupsOf(c, instance) {
		instance.Parts = merged(instance.Parts, properties{typ: bootParametersOf(group)})
	}
}

// rebootIfPending is the last step of an instance's update.
func (s *Server) rebootIfPending(c *call, instance *Resource) {
	group := s.parameterGroupsOf(c, instance)[dbParameterGroupType]
	isPending := instance.Parts[dbParameterGroupType] != bootParametersOf(group)
	if isPending && fmt.Sprint(instance.Model["ApplyImmediately"]) != "false" {
		s.boot(c, instance)
	}
}

func (s *Server) applyParameters(c *call, group *Resource) {
	s.startWork(c, group, "applying", time.Second)
}

// parameterStatus returns the status of an instance's group of a type.
func (s *Server) parameterStatus(c *call, instance *Resource, typ string) string {
	group := s.parameterGroupsOf(c, instance)[typ]
	running, isKnown := instance.Parts[typ]
	switch {
	case group != nil && group.pendingWork(c.now) != "":
		return "applying"
	case isKnown && running != bootParametersOf(group):
		return "pending-reboot"
	}
	return "in-sync"
}

func (s *Server) rebootInstance(c *call, instance *Resource) (any, *failure) {
	s.boot(c, instance)
	return tree{"DBInstance": tree{"DBInstanceIdentifier": instance.ID, "DBInstanceStatus": "rebooting"}}, nil
}

// orOfRDS lets a Describe operation of DocumentDB also find the instances and clusters of RDS, which shares that API.
func orOfRDS(noun string, describe func(*Server, *call) (any, *failure)) func(*Server, *call) (any, *failure) {
	show := map[string]func(*Server, *call, *Resource) tree{"DBInstance": (*Server).showInstance, "DBCluster": (*Server).showCluster}[noun]
	return func(s *Server, c *call) (any, *failure) {
		r := s.seen(c, "AWS::RDS::"+noun, c.str(noun+"Identifier"))
		if r == nil || show == nil {
			return describe(s, c)
		}
		return tree{noun + "s": list{noun, []any{show(s, c, r)}}}, nil
	}
}

func (s *Server) showInstance(c *call, instance *Resource) tree {
	group := tree{"ParameterApplyStatus": s.parameterStatus(c, instance, dbParameterGroupType)}
	shown := tree{"DBInstanceIdentifier": instance.ID, "DBInstanceStatus": "available", "DBParameterGroups": list{"DBParameterGroup", []any{group}}}
	if cluster := models.Text(instance.Model, "DBClusterIdentifier"); cluster != "" {
		shown["DBClusterIdentifier"] = cluster
	}
	return shown
}

func (s *Server) showCluster(c *call, cluster *Resource) tree {
	var members []any
	for _, instance := range s.visible(c, dbInstanceType) {
		if strings.EqualFold(models.Text(instance.Model, "DBClusterIdentifier"), cluster.ID) {
			status := s.parameterStatus(c, instance, dbClusterParameterGroupType)
			members = append(members, tree{"DBInstanceIdentifier": instance.ID, "DBClusterParameterGroupStatus": status})
		}
	}
	return tree{"DBClusterIdentifier": cluster.ID, "Status": "available", "DBClusterMembers": list{"DBClusterMember", members}}
}
