package tui

import "testing"

func TestARowSaysWhatElseItsCallsChange(t *testing.T) {
	const group = "Firewall: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: web}}"
	const rule = "Mail: {Type: AWS::EC2::SecurityGroupEgress, " +
		"Properties: {GroupId: !GetAtt Firewall.GroupId, IpProtocol: tcp, FromPort: 25, ToPort: 25, CidrIp: 10.0.0.0/16}}"
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", group)
		w.write("shop.yaml", group, rule)
		w.open("shop.yaml").size(200, 50).on("Mail").sees("; also revokes the default rule", "This change also revokes the default rule")
	})
}
