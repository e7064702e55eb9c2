package awssim

// refuseTwoDestinations refuses an action of a listener or rule whose ForwardConfig names other target groups than its TargetGroupArn.
// A read has both, so an update must change both. Source: Action in the API model of Elastic Load Balancing.
func (s *Server) refuseTwoDestinations(_ *call, model map[string]any) *failure {
	for _, item := range append(several(model, "DefaultActions"), several(model, "Actions")...) {
		action := asObject(item)
		for _, group := range several(action["ForwardConfig"], "TargetGroups") {
			if arn := action["TargetGroupArn"]; arn != nil && arn != asObject(group)["TargetGroupArn"] {
				return fail("InvalidRequest", 0, "You cannot specify different target groups in TargetGroupArn and ForwardConfig")
			}
		}
	}
	return nil
}
