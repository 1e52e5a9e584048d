schemaVersion: "1.0"
description: Forwards a local port to the instance.
sessionType: Port
parameters:
  portNumber: {type: String, default: "80", description: The destination port.}
  localPortNumber: {type: String, default: "0", description: The port on your computer. 0 selects a free port.}
properties:
  type: LocalPortForwarding
  portNumber: "{{ portNumber }}"
  localPortNumber: "{{ localPortNumber }}"
