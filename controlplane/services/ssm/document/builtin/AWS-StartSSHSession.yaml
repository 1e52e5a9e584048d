schemaVersion: "1.0"
description: Connects standard input and output to a port of the instance, for the ProxyCommand of SSH.
sessionType: Port
parameters:
  portNumber: {type: String, default: "22", description: The port of the SSH server.}
properties:
  portNumber: "{{ portNumber }}"
