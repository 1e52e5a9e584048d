schemaVersion: "1.0"
description: Runs a command with a terminal, as ssm-user.
sessionType: InteractiveCommands
parameters:
  command: {type: String, description: The command.}
properties:
  linux: {commands: "{{ command }}", runAsElevated: false}
