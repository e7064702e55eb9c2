package awssim

import "reclaim/providers/awssim/models"

// nameDatabase calls a database what its input says, because CreateDatabase is sent nothing else.
func (s *Server) nameDatabase(c *call, model map[string]any) *failure {
	isUpdate := s.resource(c, "AWS::Glue::Database", models.Text(model, "DatabaseName")) != nil
	if name := models.Text(model, "DatabaseInput/Name"); name != "" && !isUpdate {
		model["DatabaseName"] = name
	}
	return nil
}
