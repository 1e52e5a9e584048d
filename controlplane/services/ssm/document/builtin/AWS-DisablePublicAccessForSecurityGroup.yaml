schemaVersion: "0.3"
description: Revokes the rules that open SSH or RDP to all addresses. It fails if a rule for a range of ports keeps them open.
assumeRole: "{{ AutomationAssumeRole }}"
parameters:
  GroupId: {type: String, description: The ID of the security group.}
  IpAddressToBlock: {type: String, default: "", description: Another source whose rules for these ports are revoked.}
  AutomationAssumeRole: {type: String, default: "", description: The ARN of a role to use instead of your own permissions.}
mainSteps:
  - name: closePorts
    action: mica:closePorts
    inputs: {GroupId: "{{ GroupId }}", Ports: [22, 3389], Sources: [0.0.0.0/0, "::/0", "{{ IpAddressToBlock }}"]}
