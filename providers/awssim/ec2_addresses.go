package awssim

import (
	"slices"

	"reclaim/providers/awssim/models"
)

const addressType = "AWS::EC2::EIP"

func addressOperations() []operation {
	target := []string{"AllocationId"}
	address := ec2Named(addressType, "AllocationId")
	return []operation{
		{"AllocateAddress", nil, (*Server).allocateAddress},
		{"AcceptAddressTransfer", []string{"Address"}, (*Server).acceptAddressTransfer},
		{"DescribeAddresses", nil, (*Server).describeAddresses},
		{"AssociateAddress", target, on(address, (*Server).associateAddress)},
		{"DisassociateAddress", []string{"AssociationId"}, (*Server).disassociateAddress},
		{"ReleaseAddress", target, on(address, (*Server).releaseAddress)},
	}
}

func (s *Server) allocateAddress(c *call) (any, *failure) {
	model := ec2Model(c, addressType, "Address", "IpamPoolId", "NetworkBorderGroup", "PublicIpv4Pool")
	if c.has("Address") {
		model["PublicIp"] = c.str("Address")
	}
	r, f := s.ec2Create(c, addressType, "elastic-ip", model)
	if f != nil {
		return nil, f
	}
	address := s.showAddress(c, r)
	delete(address, "tagSet")
	return address, nil
}

// acceptAddressTransfer takes any address as offered that the account does not have.
func (s *Server) acceptAddressTransfer(c *call) (any, *failure) {
	ip := c.need("Address", shape{min: 1})
	if f := c.violations(); f != nil {
		return nil, f
	}
	hasIP := func(r *Resource) bool { return r.Model["PublicIp"] == any(ip) }
	if slices.ContainsFunc(s.resources(c, addressType), hasIP) {
		return nil, reject("InvalidAddressTransfer.NotFound", "There is no pending transfer of %s.", ip)
	}
	if _, f := s.ec2Create(c, addressType, "elastic-ip", properties{"TransferAddress": ip, "PublicIp": ip}); f != nil {
		return nil, f
	}
	return tree{"addressTransfer": tree{"publicIp": ip, "addressTransferStatus": "accepted"}}, nil
}

func (s *Server) showAddress(c *call, r *Resource) tree {
	address, _ := s.ec2Show(c, r, "AllocationId", "PublicIp", "NetworkBorderGroup", "PublicIpv4Pool", "InstanceId")
	address["domain"] = "vpc" // also if "standard" was asked for, since EC2-Classic has ended
	if id := addressAssociation(c, r); id != "" {
		address["associationId"] = id
	}
	for _, use := range s.linked(c, models.Link{Type: "AWS::EC2::EIPAssociation", Property: "AllocationId"}, r) {
		address["associationId"] = use.ID
		address["instanceId"] = use.Model["InstanceId"]
	}
	return address
}

// addressAssociation returns the ID of what ties an address to its instance, or "" if it has none.
func addressAssociation(c *call, r *Resource) string {
	instance := models.Text(r.Model, "InstanceId")
	if instance == "" {
		return ""
	}
	return stableID(c, "eipassoc", r.ID+instance)
}

func (s *Server) describeAddresses(c *call) (any, *failure) {
	all := mapped(s.visible(c, addressType), func(r *Resource) tree { return s.showAddress(c, r) })
	found, f := selected(c, "AllocationId", "allocationId", ec2Missing[addressType], nil, all)
	if c.has("PublicIp") {
		found, f = selected(c, "PublicIp", "publicIp", "InvalidAddress.NotFound", nil, all)
	}
	return tree{"addressesSet": items(found)}, f
}

func (s *Server) associateAddress(c *call, r *Resource) (any, *failure) {
	if f := s.ec2Refer(c, "AWS::EC2::Instance", "InstanceId"); f != nil {
		return nil, f
	}
	elsewhere := addressAssociation(c, r) != "" && r.Model["InstanceId"] != c.params["InstanceId"]
	if elsewhere && c.str("AllowReassociation") == "false" {
		return nil, reject("Resource.AlreadyAssociated", "resource %s is already associated", c.str("AllocationId"))
	}
	r.Model["InstanceId"] = c.str("InstanceId")
	return tree{"associationId": addressAssociation(c, r)}, nil
}

func (s *Server) disassociateAddress(c *call) (any, *failure) {
	id := c.need("AssociationId", shape{min: 1})
	if f := c.violations(); f != nil {
		return nil, f
	}
	r := find(s.resources(c, addressType), func(r *Resource) bool { return addressAssociation(c, r) == id })
	if r == nil {
		return nil, reject("InvalidAssociationID.NotFound", "The association ID '%s' does not exist", id)
	}
	delete(r.Model, "InstanceId")
	return ec2Done, nil
}

func (s *Server) releaseAddress(c *call, r *Resource) (any, *failure) {
	if addressAssociation(c, r) != "" {
		return nil, reject("InvalidIPAddress.InUse", "Address %s is in use.", r.Model["PublicIp"])
	}
	if s.userOf(c, r) != nil { // a NAT gateway, whose network interface belongs to AWS
		return nil, reject("AuthFailure", "You do not have permission to access the specified resource.")
	}
	return s.ec2Delete(c, r)
}
