package awssim

import (
	"slices"
	"strings"

	"reclaim/providers/awssim/models"
)

// describeMachineImages finds one public image for any search, because the simulator has no catalog of images. The same
// search always finds the same ID. The account owns no image, so a search among only its own images finds nothing.
func (s *Server) describeMachineImages(c *call) (any, *failure) {
	owners := texts(c.params["Owner"])
	isOtherOwner := func(owner string) bool { return owner != "self" && owner != c.account }
	if len(owners) > 0 && !slices.ContainsFunc(owners, isOtherOwner) {
		return tree{"imagesSet": list{"item", nil}}, nil
	}
	search := slices.Clone(owners)
	filters, _ := c.params["Filter"].([]any)
	for _, filter := range filters {
		search = append(search, models.Text(asObject(filter), "Name"))
		search = append(search, texts(asObject(filter)["Value"])...)
	}
	ids := texts(c.params["ImageId"])
	if len(ids) == 0 {
		ids = []string{stableID(c, "ami", strings.Join(search, " "))}
	}
	var images []any
	for _, id := range ids {
		images = append(images, tree{
			"imageId":      id,
			"imageState":   "available",
			"isPublic":     "true",
			"creationDate": "2026-01-01T00:00:00.000Z",
		})
	}
	return tree{"imagesSet": list{"item", images}}, nil
}
