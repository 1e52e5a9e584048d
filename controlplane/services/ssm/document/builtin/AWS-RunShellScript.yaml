schemaVersion: "2.2"
description: Runs shell commands as root.
parameters:
  commands: {type: StringList, minItems: 1, description: The lines of the script.}
  workingDirectory: {type: String, default: "", maxChars: 4096, description: The directory in which the script starts.}
  executionTimeout: {type: String, default: "3600", description: The seconds after which the script is stopped.}
mainSteps:
  - name: aws:runShellScript
    action: aws:runShellScript
    inputs:
      runCommand: "{{ commands }}"
      workingDirectory: "{{ workingDirectory }}"
      timeoutSeconds: "{{ executionTimeout }}"
