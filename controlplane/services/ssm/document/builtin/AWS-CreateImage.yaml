schemaVersion: "0.3"
description: Creates an image of an instance.
assumeRole: "{{ AutomationAssumeRole }}"
parameters:
  InstanceId: {type: String, description: The ID of the instance.}
  NoReboot: {type: Boolean, default: false, description: Keeps the instance running.}
  AutomationAssumeRole: {type: String, default: "", description: The ARN of a role to use instead of your own permissions.}
mainSteps:
  - name: createImage
    action: aws:createImage
    inputs: {InstanceId: "{{ InstanceId }}", ImageName: "{{ InstanceId }}_{{ global:DATE_TIME }}", NoReboot: "{{ NoReboot }}"}
outputs: [createImage.ImageId]
