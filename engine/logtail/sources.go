package logtail

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

const (
	functionType = "AWS::Lambda::Function"
	aliasType    = "AWS::Lambda::Alias"
	versionType  = "AWS::Lambda::Version"
	taskType     = "AWS::ECS::TaskDefinition"
	serviceType  = "AWS::ECS::Service"
	machineType  = "AWS::StepFunctions::StateMachine"
	groupType    = "AWS::Logs::LogGroup"

	restStageType  = "AWS::ApiGateway::Stage"
	deploymentType = "AWS::ApiGateway::Deployment" // with a StageName, it has a stage
	httpStageType  = "AWS::ApiGatewayV2::Stage"    // also of a WebSocket API
)

// A destination is where a resource logs.
type destination struct {
	group      string
	streamPart string // is in the name of each stream of the resource, after a "/" is put in front; "" if nothing is
}

// destinations has the types that write logs, and finds their log groups in a record's properties.
var destinations = map[string]func(r *record.Record, params value.Map) []destination{
	functionType: func(r *record.Record, params value.Map) []destination {
		own := params["LoggingConfig"].Fields().Text("LogGroup")
		return []destination{{cmp.Or(own, defaultGroupOf(r.Physical)), "/" + r.Physical + "["}}
	},
	taskType: func(r *record.Record, params value.Map) []destination {
		return lists.Map(params["ContainerDefinitions"].Items(), func(container value.Value) destination {
			return containerDestination(container.Fields(), r.Stack.Scope.Region)
		})
	},
	restStageType: func(_ *record.Record, params value.Map) []destination { return restStageDestinations(params, params) },
	deploymentType: func(_ *record.Record, params value.Map) []destination {
		return restStageDestinations(params, params["StageDescription"].Fields())
	},
	httpStageType: func(_ *record.Record, params value.Map) []destination {
		all := []destination{accessLogDestination(params["AccessLogSettings"])}
		routes := slices.Collect(maps.Values(params["RouteSettings"].Fields()))
		if slices.ContainsFunc(append(routes, params["DefaultRouteSettings"]), logsExecution) {
			all = append(all, destination{group: "/aws/apigateway/" + params.Text("ApiId") + "/" + params.Text("StageName")})
		}
		return all
	},
	machineType: func(r *record.Record, params value.Map) []destination {
		return lists.Map(params["LoggingConfiguration"].Get("Destinations").Items(), func(d value.Value) destination {
			arn := d.Get("CloudWatchLogsLogGroup").Fields().Text("LogGroupArn")
			return destination{nameIn(arn, "log-group"), "/states/" + nameIn(r.Physical, "stateMachine") + "/"}
		})
	},
	groupType: func(r *record.Record, _ value.Map) []destination { return []destination{{group: r.Physical}} },
}

// containerDestination returns where the awslogs driver, or FireLens with a CloudWatch output, sends a container's lines. The
// group is "" if it is in another Region, or if its name has a variable such as $(ecs_cluster).
func containerDestination(container value.Map, ownRegion string) destination {
	options := container["LogConfiguration"].Get("Options").Fields()
	d := destination{group: cmp.Or(options.Text("awslogs-group"), options.Text("log_group_name"))}
	region := cmp.Or(options.Text("awslogs-region"), options.Text("region"), ownRegion)
	if region != ownRegion || strings.Contains(d.group, "$(") {
		return destination{}
	}
	if prefix := options.Text("awslogs-stream-prefix"); prefix != "" {
		d.streamPart = "/" + prefix + "/" + container.Text("Name") + "/"
	}
	if prefix := options.Text("log_stream_prefix"); prefix != "" {
		d.streamPart = "/" + prefix + container.Text("Name") + "-firelens-"
	}
	return d
}

// restStageDestinations returns the access log and the execution log of a REST API's stage. params name the stage.
func restStageDestinations(params, settings value.Map) []destination {
	all := []destination{accessLogDestination(settings["AccessLogSetting"])}
	if logsExecution(value.OfMap(settings)) || slices.ContainsFunc(settings["MethodSettings"].Items(), logsExecution) {
		all = append(all, destination{group: "API-Gateway-Execution-Logs_" + params.Text("RestApiId") + "/" + params.Text("StageName")})
	}
	return all
}

// accessLogDestination returns a stage's access log. The group is "" if the stage sends that log to Firehose.
func accessLogDestination(setting value.Value) destination {
	arn := setting.Fields().Text("DestinationArn")
	if !strings.Contains(arn, ":log-group:") {
		return destination{}
	}
	return destination{group: nameIn(arn, "log-group")}
}

func logsExecution(settings value.Value) bool {
	return cmp.Or(settings.Fields().Text("LoggingLevel"), "OFF") != "OFF"
}

// RunsCode reports whether resources of a type run the user's code, or stand for a resource that does.
func RunsCode(typ string) bool {
	return slices.Contains([]string{functionType, aliasType, versionType, taskType, serviceType, machineType}, typ)
}

// HasLogs reports whether resources of a type can have logs.
func HasLogs(typ string) bool {
	return RunsCode(typ) || slices.Contains([]string{groupType, restStageType, httpStageType}, typ)
}

func defaultGroupOf(function string) string { return "/aws/lambda/" + function }

// nameIn returns the name that follows a kind in an ARN, such as "orders" in arn:…:function:orders:live. It returns a
// plain name unchanged.
func nameIn(arn, kind string) string {
	if _, rest, found := strings.Cut(arn, ":"+kind+":"); found {
		arn = rest
	}
	name, _, _ := strings.Cut(arn, ":")
	return name
}

// destinationsOf returns where a resource logs. During an update, that includes both the old and the new group.
func destinationsOf(r *record.Record) (all []destination) {
	find := destinations[r.Type]
	if find == nil || r.Physical == "" {
		return nil
	}
	for _, params := range []value.Map{r.Params, r.Pending} {
		if params != nil {
			all = append(all, find(r, params)...)
		}
	}
	if r.Params == nil && r.Pending == nil { // A log group needs no properties.
		all = find(r, nil)
	}
	return slices.DeleteFunc(lists.Unique(all), func(d destination) bool { return d.group == "" })
}

// standsFor reports whether r is an alias, a version or an ECS service whose logs are those of target.
func standsFor(r, target *record.Record) bool {
	if r.Stack.Scope != target.Stack.Scope {
		return false
	}
	switch r.Type {
	case aliasType, versionType:
		return target.Type == functionType && nameIn(r.Params.Text("FunctionName"), "function") == target.Physical
	case serviceType:
		// The property is an ARN, FAMILY:REVISION or FAMILY.
		task := r.Params.Text("TaskDefinition")
		isNamed := task == target.Physical || strings.Contains(target.Physical+":", "/"+task+":")
		return target.Type == taskType && isNamed
	}
	return false
}

// auditGroupsOf returns the groups that a flow log or a trail fills. They would drown a stack's own lines.
func auditGroupsOf(r *record.Record) []string {
	switch r.Type {
	case "AWS::EC2::FlowLog":
		return []string{r.Params.Text("LogGroupName"), nameIn(r.Params.Text("LogDestination"), "log-group")}
	case "AWS::CloudTrail::Trail":
		return []string{nameIn(r.Params.Text("CloudWatchLogsLogGroupArn"), "log-group")}
	}
	return nil
}

// A source is a resource that writes to a log group, or the log group's own resource.
type source struct {
	stack      record.StackID
	id, name   string
	streamPart string // see destination
	isGroup    bool
	isSelected bool
}

// A foundGroup is a log group in the store.
type foundGroup struct {
	groupID
	sources   []source
	changedAt time.Time // of its selected sources
}

// findGroups returns the log groups of the selected records. Each group also lists its other sources, whose streams must
// be told apart.
func (t *Tail) findGroups(selected []*record.Record) (found []*foundGroup) {
	byID := map[groupID]*foundGroup{}
	isSelected := map[*record.Record]bool{}
	for _, r := range selected {
		isSelected[r] = true
		for _, d := range destinationsOf(r) {
			id := groupID{r.Stack.Scope, d.group}
			if byID[id] == nil {
				byID[id] = &foundGroup{groupID: id}
				found = append(found, byID[id])
			}
			byID[id].changedAt = latest(byID[id].changedAt, r.TouchedAt)
		}
	}
	for _, r := range t.records() {
		for _, d := range destinationsOf(r) {
			if g := byID[groupID{r.Stack.Scope, d.group}]; g != nil {
				g.sources = append(g.sources, source{
					stack: r.Stack, id: r.ID, name: t.nameOf(r), streamPart: d.streamPart,
					isGroup: r.Type == groupType, isSelected: isSelected[r],
				})
			}
		}
	}
	return found
}

// nameOf returns a resource's display name, with its stack unless that is the only one of the request.
func (t *Tail) nameOf(r *record.Record) string {
	name := t.stacks[r.Stack].names.Of(r.ID)
	if len(t.request.Stacks) == 1 && r.Stack == t.request.Stacks[0] {
		return name
	}
	return r.Stack.Name + ":" + name
}
