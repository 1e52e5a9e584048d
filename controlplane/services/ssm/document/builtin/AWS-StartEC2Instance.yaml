schemaVersion: "0.3"
description: Starts instances.
assumeRole: "{{ AutomationAssumeRole }}"
parameters:
  InstanceId: {type: StringList, description: The IDs of the instances.}
  AutomationAssumeRole: {type: String, default: "", description: The ARN of a role to use instead of your own permissions.}
mainSteps:
  - name: startInstances
    action: aws:changeInstanceState
    inputs: {InstanceIds: "{{ InstanceId }}", DesiredState: running}
