schemaVersion: "2.2"
description: Records the installed packages.
parameters:
  applications: {type: String, default: Enabled, allowedValues: [Enabled, Disabled], description: Collect the packages.}
  awsComponents: {type: String, default: Disabled, allowedValues: [Disabled], description: Not supported.}
  billingInfo: {type: String, default: Disabled, allowedValues: [Disabled], description: Not supported.}
  customInventory: {type: String, default: Disabled, allowedValues: [Disabled], description: Not supported.}
  instanceDetailedInformation: {type: String, default: Disabled, allowedValues: [Disabled], description: Not supported.}
  networkConfig: {type: String, default: Disabled, allowedValues: [Disabled], description: Not supported.}
  services: {type: String, default: Disabled, allowedValues: [Enabled, Disabled], description: Applies only to Windows.}
  windowsRoles: {type: String, default: Disabled, allowedValues: [Enabled, Disabled], description: Applies only to Windows.}
  windowsUpdates: {type: String, default: Disabled, allowedValues: [Enabled, Disabled], description: Applies only to Windows.}
mainSteps:
  - name: collectSoftwareInventoryItems
    action: aws:softwareInventory
    inputs: {applications: "{{ applications }}"}
