package awssim

import "cmp"

const volumeSnapshotType = "AWS::EC2::Snapshot"

func volumeSnapshotOperations() []operation {
	return []operation{
		{"CreateSnapshot", []string{"VolumeId"}, (*Server).createVolumeSnapshot},
		{"DeleteVolume", []string{"VolumeId"}, (*Server).deleteVolume},
		{"DescribeSnapshots", nil, (*Server).describeVolumeSnapshots},
	}
}

func (s *Server) createVolumeSnapshot(c *call) (any, *failure) {
	volume := c.str("VolumeId")
	if s.resource(c, "AWS::EC2::Volume", volume) == nil {
		return nil, reject("InvalidVolume.NotFound", "The volume '%s' does not exist.", volume)
	}
	snapshot, _ := s.store(c, volumeSnapshotType, "snap-"+randomID("0123456789abcdef", 17), nil)
	snapshot.Model = properties{"VolumeId": volume, "Description": c.str("Description")}
	s.startWork(c, snapshot, "pending", snapshotTime)
	return showVolumeSnapshot(c, snapshot), nil
}

func (s *Server) deleteVolume(c *call) (any, *failure) {
	volume := s.resource(c, "AWS::EC2::Volume", c.str("VolumeId"))
	if volume == nil {
		return nil, reject("InvalidVolume.NotFound", "The volume '%s' does not exist.", c.str("VolumeId"))
	}
	if s.userOf(c, volume) != nil {
		return nil, reject("VolumeInUse", "Volume %s is currently attached", volume.ID)
	}
	return tree{"return": true}, s.dropResource(c, volume, c.now)
}

func showVolumeSnapshot(c *call, snapshot *Resource) tree {
	return tree{
		"snapshotId":  snapshot.ID,
		"volumeId":    snapshot.Model["VolumeId"],
		"description": snapshot.Model["Description"],
		"status":      cmp.Or(snapshot.pendingWork(c.now), "completed"),
		"startTime":   xmlTime(snapshot.CreatedAt),
		"ownerId":     c.account,
	}
}

func (s *Server) describeVolumeSnapshots(c *call) (any, *failure) {
	all := mapped(s.visible(c, volumeSnapshotType), func(r *Resource) tree { return showVolumeSnapshot(c, r) })
	filters := map[string]string{"volume-id": "volumeId", "description": "description", "status": "status"}
	found, f := selected(c, "SnapshotId", "snapshotId", "InvalidSnapshot.NotFound", filters, all)
	return tree{"snapshotSet": list{"item", found}}, f
}
