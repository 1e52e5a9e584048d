schemaVersion: "2.2"
description: Finds or installs the security updates of the guest's distribution, with apt or dnf.
parameters:
  Operation: {type: String, default: Scan, allowedValues: [Scan, Install], description: Scan only reports the updates.}
  RebootOption:
    type: String
    default: RebootIfNeeded
    allowedValues: [RebootIfNeeded, NoReboot]
    description: RebootIfNeeded reboots the guest a minute after it has installed updates, and waits until it is up.
mainSteps:
  - name: PatchLinux
    action: mica:patch
    inputs: {operation: "{{ Operation }}", rebootOption: "{{ RebootOption }}", timeoutSeconds: 10800}
