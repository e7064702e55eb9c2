package awssim

const mailTemplateType = "AWS::SES::Template"

func mailTemplateOperations() []operation {
	return []operation{{"DeleteTemplate", []string{"TemplateName"}, (*Server).deleteMailTemplate}}
}

// deleteMailTemplate also succeeds for a template that does not exist, because the API model lists no error.
func (s *Server) deleteMailTemplate(c *call) (any, *failure) {
	c.require("TemplateName")
	if f := c.violations(); f != nil {
		return nil, f
	}
	if template := s.resource(c, mailTemplateType, c.str("TemplateName")); template != nil {
		return tree{}, s.dropResource(c, template, c.now)
	}
	return tree{}, nil
}

// missMailTemplate makes Cloud Control's delete respond "not found" in a used account, and delete nothing.
// Source: cloudformation-coverage-roadmap#2133.
func (s *Server) missMailTemplate(*call, *Resource) *failure {
	if !s.cfg.used() {
		return nil
	}
	return fail("NotFound", 0, "Resource of type '%s' with identifier 'null' was not found.", mailTemplateType)
}
