package awssim

import (
	"path"

	"reclaim/providers/awssim/models"
)

func keyOperations() []operation {
	return []operation{
		{"ListAliases", nil, (*Server).listKeyAliases},
		{"ScheduleKeyDeletion", []string{"KeyId"}, (*Server).scheduleKeyDeletion},
	}
}

func (s *Server) listKeyAliases(c *call) (any, *failure) {
	limit := c.integer("Limit", 50, 1, 100)
	if f := c.violations(); f != nil {
		return nil, f
	}
	aliases, next, ok := page(s.visible(c, "AWS::KMS::Alias"), func(r *Resource) string { return r.ID }, c.str("Marker"), limit)
	if !ok {
		return nil, reject("InvalidMarkerException", "The marker is not valid.")
	}
	shown := mapped(aliases, func(r *Resource) map[string]any {
		return map[string]any{"AliasName": r.ID, "TargetKeyId": path.Base(models.Text(r.Model, "TargetKeyId"))}
	})
	return merged(listing("Aliases", shown, "NextMarker", next), map[string]any{"Truncated": next != ""}), nil
}

// scheduleKeyDeletion removes the key at once, since Cloud Control does not find one that waits for its deletion.
func (s *Server) scheduleKeyDeletion(c *call) (any, *failure) {
	id := c.need("KeyId", shape{min: 1, max: 2048})
	days := c.integer("PendingWindowInDays", 30, 7, 30)
	if f := c.violations(); f != nil {
		return nil, f
	}
	key := find(s.resources(c, "AWS::KMS::Key"), func(r *Resource) bool { return r.namedIn(id) })
	if key == nil {
		return nil, reject("NotFoundException", "Key '%s' does not exist", id)
	}
	out := map[string]any{
		"KeyId":               key.Model["Arn"],
		"KeyState":            "PendingDeletion",
		"PendingWindowInDays": days,
		"DeletionDate":        seconds(c.now.AddDate(0, 0, days)),
	}
	return out, s.dropResource(c, key, c.now)
}
