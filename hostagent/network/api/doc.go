// Package api connects guests to the cloud's API. In every VPC, the API's DNS name resolves to a port that the agent
// opens in the VPC's network namespace. The agent relays each connection to a control plane server over the host's own
// gRPC connection. It cannot read the traffic, because guests use TLS directly with the server.
package api
