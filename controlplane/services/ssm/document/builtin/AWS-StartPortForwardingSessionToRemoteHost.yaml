schemaVersion: "1.0"
description: Forwards a local port through the instance to another host.
sessionType: Port
parameters:
  host: {type: String, description: The name or address of the destination.}
  portNumber: {type: String, default: "80", description: The destination port.}
  localPortNumber: {type: String, default: "0", description: The port on your computer. 0 selects a free port.}
properties:
  type: LocalPortForwarding
  host: "{{ host }}"
  portNumber: "{{ portNumber }}"
  localPortNumber: "{{ localPortNumber }}"
